package io.swell.spring.settings;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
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

/**
 * One of Spring's properties that concerns the node.
 *
 * @param words the parts of its name; an index keeps its brackets
 * @param value as written, with placeholders
 * @param isVariable whether it is an environment variable, in whose name a key may take several words
 */
record Property(List<String> words, Object value, ConfigOrigin origin, boolean isVariable) {

    /** The settings of the other toolkit are read too, so that the node can refuse them. */
    private static final Set<String> ROOTS = Set.of("swell", "akka", "pekko");

    private static final Pattern WORD = Pattern.compile("\\[\\d{1,6}]|\\[([^]]+)]|[^.\\[]+");
    private static final Pattern WORD_OF_VARIABLE = Pattern.compile("[^._]+");

    /** Kubernetes sets these for each Service, such as SWELL_HTTP_PORT=tcp://10.0.0.1:8000 for one that is named swell-http. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+(_SERVICE_(HOST|PORT\\w*)=.*|_PORT_\\d+_(TCP|UDP)\\w*=.*|_PORT=(tcp|udp)://.*)");

    static List<Property> allOf(PropertySource<?> source) {
        List<Property> all = new ArrayList<>();
        if (source instanceof EnumerablePropertySource<?> listed) {
            boolean isVariable = source instanceof SystemEnvironmentPropertySource;
            for (String name : listed.getPropertyNames()) {
                List<String> words = isVariable ? wordsOfVariable(name) : words(name);
                if (words.size() > 1 && ROOTS.contains(words.get(0).toLowerCase(Locale.ROOT))) {
                    Object value = Objects.requireNonNullElse(source.getProperty(name), "");
                    if (!SERVICE_LINK.matcher(name + "=" + value).matches()) {
                        all.add(new Property(words, value, origin(source, name), isVariable));
                    }
                }
            }
        }
        return all;
    }

    private static List<String> words(String name) {
        return WORD.matcher(name)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    private static List<String> wordsOfVariable(String name) {
        return WORD_OF_VARIABLE
                .matcher(name.toLowerCase(Locale.ROOT))
                .results()
                .map(word -> word.group())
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
