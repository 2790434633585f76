package io.swell.shared.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives sealed types a type name in JSON, as if they had {@link JsonTypeInfo} and {@code JsonSubTypes} with the simple names of their
 * classes.
 */
final class SealedTypes extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    private static final String TYPE_FIELD = "@type";

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass annotated, JavaType type) {
        if (type.isEnumType() || !isInSealedHierarchy(type.getRawClass())) {
            return null;
        }
        StdTypeResolverBuilder byName = new StdTypeResolverBuilder()
                .init(JsonTypeInfo.Id.NAME, null)
                .inclusion(JsonTypeInfo.As.PROPERTY)
                .typeProperty(TYPE_FIELD);
        return type.isAbstract() ? byName : byName.defaultImpl(type.getRawClass());
    }

    @Override
    public List<NamedType> findSubtypes(Annotated annotated) {
        return annotated instanceof AnnotatedClass && annotated.getRawType().isSealed()
                ? Arrays.stream(annotated.getRawType().getPermittedSubclasses())
                        .map(NamedType::new)
                        .toList()
                : List.of();
    }

    @Override
    public @Nullable String findTypeName(AnnotatedClass annotated) {
        Class<?> type = annotated.getRawType();
        if (!isInSealedHierarchy(type)) {
            return null;
        }
        List<Class<?>> others = sealedParents(type)
                .flatMap(SealedTypes::withPermitted)
                .filter(it -> it != type && !Modifier.isAbstract(it.getModifiers()))
                .toList();
        return IntStream.rangeClosed(1, nameParts(type).size())
                .filter(parts -> others.stream().noneMatch(it -> name(it, parts).equals(name(type, parts))))
                .mapToObj(parts -> name(type, parts))
                .findFirst()
                .orElse(type.getName());
    }

    /** The last parts of its name: classes that share a simple name need two or more, as in {@code OfDraft.Delete}. */
    private static String name(Class<?> type, int parts) {
        List<String> all = nameParts(type);
        return String.join(".", all.subList(Math.max(0, all.size() - parts), all.size()));
    }

    private static List<String> nameParts(Class<?> type) {
        return List.of(Objects.requireNonNullElse(type.getCanonicalName(), type.getSimpleName())
                .split("\\.", -1));
    }

    private static Stream<Class<?>> sealedParents(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(SealedTypes::isInSealedHierarchy)
                .flatMap(parent -> Stream.concat(Stream.of(parent), sealedParents(parent)));
    }

    private static Stream<Class<?>> withPermitted(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.ofNullable(type.getPermittedSubclasses())
                        .flatMap(Arrays::stream)
                        .flatMap(SealedTypes::withPermitted));
    }

    /** Not for types of the JDK, where even {@code String} has a sealed interface. */
    private static boolean isInSealedHierarchy(@Nullable Class<?> type) {
        return type != null
                && !type.getName().startsWith("java.")
                && (type.isSealed()
                        || isInSealedHierarchy(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(SealedTypes::isInSealedHierarchy));
    }
}
