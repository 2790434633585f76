package io.swell.spring.settings;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import io.swell.shared.config.properties.Property;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginTrackedResource;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;

/** Finds the node's properties in one of Spring's sources, each with its file and line. */
final class SourceProperties {

    private SourceProperties() {}

    static List<Property> of(PropertySource<?> source) {
        if (!(source instanceof EnumerablePropertySource<?> listed)) {
            return List.of();
        }
        boolean isVariable = source instanceof SystemEnvironmentPropertySource;
        return Stream.of(listed.getPropertyNames())
                .map(name -> Property.of(
                        name,
                        isVariable,
                        () -> Objects.requireNonNullElse(source.getProperty(name), ""),
                        () -> origin(source, name)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static ConfigOrigin origin(PropertySource<?> source, String name) {
        if (source instanceof SystemEnvironmentPropertySource) {
            return ConfigOriginFactory.newSimple("environment variable " + name);
        }
        Origin origin = OriginLookup.getOrigin(source, name);
        if (origin instanceof TextResourceOrigin text && text.getResource() != null && text.getLocation() != null) {
            return ConfigOriginFactory.newSimple(fileOf(text.getResource()))
                    .withLineNumber(text.getLocation().getLine() + 1);
        }
        return ConfigOriginFactory.newSimple(source.getName());
    }

    /** The path of a file outside the jar tells it from one of the same name inside. */
    private static String fileOf(Resource resource) {
        Resource file = resource instanceof OriginTrackedResource tracked ? tracked.getResource() : resource;
        if (file instanceof ClassPathResource inside) {
            return inside.getPath();
        }
        return file instanceof FileSystemResource outside ? outside.getPath() : file.getDescription();
    }
}
