package io.swell.shared.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.swell.shared.codec.KnownClasses;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives records, and classes that have nothing but fields, the JSON of their fields. They hide nothing, and Jackson alone would find
 * no property in such a class, or take a helper method of a record for one.
 */
@SuppressWarnings("serial") // never serialized
final class DataClasses extends NopAnnotationIntrospector {

    private static final Set<String> METHODS_OF_ANY_VALUE =
            Set.of("equals", "hashCode", "toString", "compareTo", "canEqual");

    private static final Pattern GETTER = Pattern.compile("(get|is)\\p{Lu}.*");

    private DataClasses() {}

    static void addTo(SetupContext context) {
        context.appendAnnotationIntrospector(new DataClasses());
        context.addBeanSerializerModifier(new NeverEmpty());
    }

    @Override
    public VisibilityChecker<?> findAutoDetectVisibility(AnnotatedClass annotated, VisibilityChecker<?> usual) {
        return isData(annotated.getRawType())
                ? usual.withFieldVisibility(Visibility.ANY)
                        .withGetterVisibility(Visibility.NONE)
                        .withIsGetterVisibility(Visibility.NONE)
                : usual;
    }

    private static boolean isData(Class<?> type) {
        if (type.isRecord()) {
            return true;
        } else if (type.isInterface() || type.isArray() || !KnownClasses.isOfApplication(type)) {
            return false;
        }
        Set<String> fields = fieldsOf(type).map(Field::getName).collect(Collectors.toSet());
        List<Method> methods = Stream.concat(
                        ownClasses(type).flatMap(it -> Stream.of(it.getDeclaredMethods())),
                        Stream.of(type.getMethods()).filter(it -> it.getDeclaringClass() != Object.class))
                .filter(it -> !it.isSynthetic() && (it.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
                .filter(it -> !METHODS_OF_ANY_VALUE.contains(it.getName()))
                .toList();
        Set<String> accessors = methods.stream()
                .filter(it -> it.getParameterCount() == 0)
                .map(Method::getName)
                .collect(Collectors.toSet());
        boolean isLikeRecord = !fields.isEmpty()
                && accessors.containsAll(fields)
                && accessors.stream().filter(it -> !fields.contains(it)).noneMatch(GETTER.asMatchPredicate());
        return methods.isEmpty() || isLikeRecord;
    }

    /** Those of superclasses first, each in the order of their declaration. */
    static Stream<Field> fieldsOf(Class<?> type) {
        return type == Object.class || type.getSuperclass() == null
                ? Stream.empty()
                : Stream.concat(
                        fieldsOf(type.getSuperclass()),
                        Stream.of(type.getDeclaredFields())
                                .filter(it -> !it.isSynthetic()
                                        && (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0));
    }

    private static Stream<Class<?>> ownClasses(Class<?> type) {
        return Stream.iterate(type, it -> it != null && it != Object.class, Class::getSuperclass);
    }

    /** An object with fields but without a property fails, as in plain Jackson. One without fields is written as {@code {}}. */
    private static final class NeverEmpty extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription description, List<BeanPropertyWriter> properties) {
            Class<?> type = description.getBeanClass();
            if (properties.isEmpty()
                    && !Modifier.isAbstract(type.getModifiers())
                    && !description.hasKnownClassAnnotations()
                    && description.findAnyGetter() == null
                    && !isData(type)
                    && fieldsOf(type).anyMatch(field -> field.getAnnotations().length == 0)) {
                throw new IllegalArgumentException(type.getName()
                        + " has no getter and no public field; add getters, or annotate fields with @JsonProperty");
            }
            return properties;
        }
    }
}
