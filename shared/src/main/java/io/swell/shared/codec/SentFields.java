package io.swell.shared.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a class or record that are serialized. They are sent with their names, so that two versions of a class may have
 * different ones.
 */
final class SentFields {

    /** In place of the value of a field that was not sent. */
    static final Object ABSENT = new Object();

    private final List<SentField> fields = new ArrayList<>();
    private final Map<String, Integer> places = new HashMap<>();

    SentFields(JavaType type, ValueCodecs codecs) {
        for (Field field : SentField.fieldsOf(type.getRawClass())) {
            field.setAccessible(true);
            String name = places.containsKey(field.getName())
                    ? field.getDeclaringClass().getName() + "." + field.getName()
                    : field.getName();
            places.put(name, fields.size());
            fields.add(new SentField(field, name, type, codecs));
        }
        for (int i = 0; i < fields.size(); i++) {
            int place = i;
            fields.get(i).otherNames().forEach(name -> places.putIfAbsent(name, place));
        }
    }

    List<SentField> all() {
        return fields;
    }

    /** -1 if there is no such field. */
    int placeOf(String name) {
        return places.getOrDefault(name, -1);
    }

    List<Codec.Part> parts() {
        return fields.stream().flatMap(field -> field.asPart().stream()).toList();
    }

    void write(Object of, ValueWriter out) {
        for (SentField field : fields) {
            field.write(of, out);
        }
    }

    /**
     * Reads to the end of the object, from the current token if that is a field's name or the end, and otherwise from the next one.
     *
     * @param stop the name of a field at which to stop earlier
     * @return by place; {@link #ABSENT} for those that were not sent
     */
    @Nullable
    Object[] read(ValueReader in, String stop) throws IOException {
        @Nullable Object[] values = new Object[fields.size()];
        int inOrder = 0;
        CBORParser cbor = in.cbor();
        if (cbor.currentToken() != JsonToken.FIELD_NAME && cbor.currentToken() != JsonToken.END_OBJECT) {
            // The same version of the class sends its fields in this order, which saves looking up their names.
            while (inOrder < values.length
                    && cbor.nextFieldName(fields.get(inOrder).encodedName())) {
                values[inOrder] = fields.get(inOrder).read(in);
                inOrder++;
            }
            if (inOrder == values.length) {
                cbor.nextToken();
            }
        }
        Arrays.fill(values, inOrder, values.length, ABSENT);
        while (in.cbor().currentToken() == JsonToken.FIELD_NAME
                && !in.cbor().currentName().equals(stop)) {
            int place = placeOf(in.cbor().currentName());
            if (place >= 0) {
                values[place] = fields.get(place).read(in);
            } else {
                in.cbor().nextToken();
                in.cbor().skipChildren();
            }
            in.cbor().nextToken();
        }
        return values;
    }

    static boolean lacksOne(@Nullable Object[] values) {
        for (Object value : values) {
            if (value == ABSENT) {
                return true;
            }
        }
        return false;
    }

    /** The value for a constructor's parameter. */
    @Nullable
    Object argument(@Nullable Object[] values, int place) {
        return values[place] == ABSENT ? fields.get(place).absent() : values[place];
    }
}
