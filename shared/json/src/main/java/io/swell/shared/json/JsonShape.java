package io.swell.shared.json;

import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonArrayFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonMapFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import com.fasterxml.jackson.databind.ser.impl.BeanAsArraySerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON structure that Jackson's serializer reports for a type, one level deep. So annotations and the mapper's settings count as
 * they do in calls.
 */
final class JsonShape extends JsonFormatVisitorWrapper.Base {

    enum Kind {
        ANY,
        ARRAY,
        BOOLEAN,
        INTEGER,
        MAP,
        NUMBER,
        OBJECT,
        STRING
    }

    Kind kind = Kind.ANY;

    /** The type that is written, which differs from the declared one for a {@code JsonValue}. */
    JavaType written;

    @Nullable
    NumberType number;

    final List<BeanProperty> fields = new ArrayList<>();

    private JsonShape(SerializerProvider provider, JavaType type) {
        super(provider);
        this.written = type;
    }

    static JsonShape of(JsonSerializer<?> serializer, JavaType type, SerializerProvider provider)
            throws JsonMappingException {
        JsonShape shape = new JsonShape(provider, type);
        if (serializer instanceof BeanAsArraySerializer) {
            shape.kind = Kind.ARRAY; // it would say that it writes an object
        } else {
            serializer.acceptJsonFormatVisitor(shape, type);
        }
        return shape;
    }

    /** Guava's multimap has an array for each key, although its content type is that of one value. */
    static boolean isMultimap(JavaType type) {
        return ClassUtil.findRawSuperTypes(type.getRawClass(), null, true).stream()
                .anyMatch(it -> it.getName().equals("com.google.common.collect.Multimap"));
    }

    private void is(Kind found, @Nullable JavaType type) {
        kind = found;
        written = type == null ? written : type;
    }

    @Override
    public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
        is(Kind.OBJECT, type);
        return new JsonObjectFormatVisitor.Base(getProvider()) {
            @Override
            public void property(BeanProperty field) {
                fields.add(field);
            }

            @Override
            public void optionalProperty(BeanProperty field) {
                fields.add(field);
            }
        };
    }

    @Override
    public JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
        is(Kind.INTEGER, type);
        return new JsonIntegerFormatVisitor.Base() {
            @Override
            public void numberType(NumberType found) {
                number = found;
            }
        };
    }

    @Override
    public JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
        is(Kind.NUMBER, type);
        return new JsonNumberFormatVisitor.Base() {
            @Override
            public void numberType(NumberType found) {
                number = found;
            }
        };
    }

    @Override
    public @Nullable JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
        is(Kind.ARRAY, type);
        return null;
    }

    @Override
    public @Nullable JsonMapFormatVisitor expectMapFormat(JavaType type) {
        is(Kind.MAP, type);
        return null;
    }

    @Override
    public @Nullable JsonStringFormatVisitor expectStringFormat(JavaType type) {
        is(Kind.STRING, type);
        return null;
    }

    @Override
    public @Nullable JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
        is(Kind.BOOLEAN, type);
        return null;
    }
}
