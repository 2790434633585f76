package io.swell.shared.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the components of records required and not null, unless their type or an annotation says otherwise. Fields of other
 * classes stay optional, since they may have initial values.
 */
final class RequiredFields extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    /** Simple names of annotations by which a field may be absent; many libraries have a {@code Nullable}. */
    private static final Set<String> MAY_BE_ABSENT = Set.of(
            "Nullable",
            "CheckForNull",
            "JacksonInject",
            "JsonAnySetter",
            "JsonBackReference",
            "JsonIgnore",
            "JsonUnwrapped");

    @Override
    public @Nullable Boolean hasRequiredMarker(AnnotatedMember member) {
        return (member instanceof AnnotatedParameter && isRequired(member)) ? true : null;
    }

    @Override
    public JsonSetter.Value findSetterInfo(Annotated member) {
        return (member instanceof AnnotatedParameter && isRequired(member))
                ? JsonSetter.Value.forValueNulls(Nulls.FAIL)
                : JsonSetter.Value.empty();
    }

    /** For a parameter of a record's canonical constructor, or the field or accessor of a component. */
    static boolean isRequired(@Nullable Annotated annotated) {
        if (!(annotated instanceof AnnotatedMember member
                && member.getDeclaringClass().isRecord())) {
            return false;
        }
        RecordComponent[] components = member.getDeclaringClass().getRecordComponents();
        Constructor<?> canonical = canonicalOf(member.getDeclaringClass());
        return IntStream.range(0, components.length)
                .filter(index -> member instanceof AnnotatedParameter parameter
                        ? parameter.getIndex() == index && canonical.equals(parameter.getMember())
                        : member.getName().equals(components[index].getName()))
                .anyMatch(index -> !mayBeAbsent(components[index], canonical.getParameters()[index]));
    }

    /** Whether it is only in requests. */
    static boolean isWriteOnly(@Nullable Annotated member) {
        JsonProperty property = member == null ? null : member.getAnnotation(JsonProperty.class);
        return property != null && property.access() == JsonProperty.Access.WRITE_ONLY;
    }

    private static Constructor<?> canonicalOf(Class<?> record) {
        try {
            return record.getDeclaredConstructor(Arrays.stream(record.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each record has one", e);
        }
    }

    private static boolean mayBeAbsent(RecordComponent component, Parameter parameter) {
        Class<?> type = component.getType();
        JsonIgnoreProperties ignored = component.getDeclaringRecord().getAnnotation(JsonIgnoreProperties.class);
        return type.getName().startsWith("java.util.Optional")
                || type.getName().equals("scala.Option")
                || type == JsonNode.class
                || (ignored != null && List.of(ignored.value()).contains(component.getName()))
                || Stream.of(
                                component.getAccessor().getAnnotations(),
                                component.getAnnotatedType().getAnnotations(),
                                component.getDeclaringRecord().getAnnotationsByType(JsonInclude.class),
                                parameter.getAnnotations())
                        .<Annotation>flatMap(Arrays::stream)
                        .anyMatch(RequiredFields::allowsAbsence);
    }

    private static boolean allowsAbsence(Annotation annotation) {
        if (annotation instanceof JsonProperty property) {
            return !property.defaultValue().isEmpty()
                    || property.access() == JsonProperty.Access.READ_ONLY
                    || property.access() == JsonProperty.Access.WRITE_ONLY;
        } else if (annotation instanceof JsonInclude include) {
            return include.value() != JsonInclude.Include.ALWAYS;
        } else if (annotation instanceof JsonSetter setter) {
            return setter.nulls() != Nulls.DEFAULT && setter.nulls() != Nulls.FAIL;
        }
        return MAY_BE_ABSENT.contains(annotation.annotationType().getSimpleName());
    }
}
