package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the parts of a type that no other process could read, before a value of it exists. For one use. */
final class SendableTypes {

    /** Ends the walk through a generic type that contains a larger form of itself. */
    private static final int DEEPEST = 64;

    private final ObjectMapper mapper;
    private final Set<JavaType> seen = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    SendableTypes(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** @param name begins each sentence, followed by the fields that lead to the problem */
    List<String> problemsOf(JavaType type, String name) {
        visit(type, name, 0);
        return problems;
    }

    private void visit(JavaType type, String path, int depth) {
        if (type.isPrimitive() || type.isJavaLangObject() || depth > DEEPEST || !seen.add(type)) {
            return;
        }
        Class<?> raw = type.getRawClass();
        if (raw == Class.class || JavaType.class.isAssignableFrom(raw)) {
            refuse(path, raw, "a message would load a class; send a name or an enum");
            return;
        }
        int before = problems.size();
        if (type.hasContentType()) {
            Stream.ofNullable(type.getKeyType()).forEach(key -> visit(key, path, depth + 1));
            visit(type.getContentType(), path + (type.isReferenceType() ? "" : "[]"), depth + 1);
        }
        try {
            JsonDeserializer<?> reader = readerOf(type);
            if (reader instanceof AbstractDeserializer || reader instanceof BeanDeserializerBase) {
                visitParts(type, path, depth);
            }
        } catch (JsonMappingException | IllegalArgumentException e) {
            if (!type.hasContentType()) {
                visitParts(type, path, depth); // a part is the better explanation
            }
            if (problems.size() == before) {
                refuse(path, raw, e instanceof JsonMappingException it ? it.getOriginalMessage() : e.toString());
            }
        }
    }

    private JsonDeserializer<?> readerOf(JavaType type) throws JsonMappingException {
        return ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig())
                .findContextualValueDeserializer(type, null);
    }

    private void visitParts(JavaType type, String path, int depth) {
        Class<?> raw = type.getRawClass();
        if (raw.getName().startsWith("java.") || raw.getName().startsWith("javax.")) {
            refuse(path, raw, "it has no meaning in another process");
        } else if (raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers())) {
            refuse(path, raw, "it is an inner class; make it static");
        } else if (type.isAbstract()) {
            List<Class<?>> subtypes = subtypesOf(type);
            if (subtypes.isEmpty()) {
                refuse(path, raw, "its classes are not known; make it sealed, or list them with @JsonSubTypes");
            }
            subtypes.forEach(subtype -> specialized(type, subtype).ifPresent(it -> visit(it, path, depth + 1)));
        } else {
            for (BeanPropertyDefinition field :
                    mapper.getSerializationConfig().introspect(type).findProperties()) {
                if (!hasOwnReader(field)) {
                    visit(field.getPrimaryType(), path + "." + field.getName(), depth + 1);
                }
            }
        }
    }

    private List<Class<?>> subtypesOf(JavaType type) {
        if (type.getRawClass().isSealed()) {
            return List.of(type.getRawClass().getPermittedSubclasses());
        }
        List<NamedType> listed = annotations()
                .findSubtypes(mapper.getSerializationConfig()
                        .introspectClassAnnotations(type)
                        .getClassInfo());
        return listed == null
                ? List.of()
                : listed.stream()
                        .<Class<?>>map(NamedType::getType)
                        .filter(subtype -> subtype != type.getRawClass())
                        .toList();
    }

    /** Empty for a subclass that other type arguments exclude, as {@code Text implements Value<String>} for {@code Value<Long>}. */
    private Optional<JavaType> specialized(JavaType type, Class<?> subtype) {
        try {
            return Optional.of(mapper.getTypeFactory().constructSpecializedType(type, subtype));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private boolean hasOwnReader(BeanPropertyDefinition field) {
        AnnotatedMember member = field.getPrimaryMember();
        return member != null
                && (annotations().findDeserializer(member) != null
                        || annotations().findContentDeserializer(member) != null
                        || annotations().findKeyDeserializer(member) != null
                        || annotations().findDeserializationConverter(member) != null
                        || annotations().findSubtypes(member) != null);
    }

    private AnnotationIntrospector annotations() {
        return mapper.getDeserializationConfig().getAnnotationIntrospector();
    }

    private void refuse(String path, Class<?> type, String why) {
        problems.add(path + " is a " + type.getTypeName() + ", which cannot be sent: " + why);
    }
}
