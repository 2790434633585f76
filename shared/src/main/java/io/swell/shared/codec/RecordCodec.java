package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serializes records. Only their constructor can set their fields, so the reader verifies that it has not changed a value. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class RecordCodec implements Codec, Contents {

    private final Class<?> type;
    private final SentFields fields;
    private final Constructor<?> canonical;
    private final int[] places;
    private final SerialHooks hooks;
    private final UnsentFields unsent;

    RecordCodec(JavaType type, ValueCodecs codecs) throws NoSuchMethodException {
        RecordComponent[] components = type.getRawClass().getRecordComponents();
        this.type = type.getRawClass();
        this.hooks = SerialHooks.of(this.type);
        this.fields = new SentFields(type, codecs);
        this.places = Arrays.stream(components)
                .mapToInt(it -> fields.placeOf(it.getName()))
                .toArray();
        this.canonical = this.type.getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        canonical.setAccessible(true);
        this.unsent =
                new UnsentFields(this.type, fields, null, new Creators.Creator(canonical, fields, places), codecs);
    }

    @Override
    public Shape shape() {
        return Shape.FIELDS;
    }

    @Override
    public List<String> fieldNames() {
        return fields.names();
    }

    @Override
    public List<Part> parts() {
        return fields.parts();
    }

    @Override
    public void write(Object value, ValueWriter out) throws IOException {
        out.enter(value, ValueWriter.Created.FROM_PARTS);
        List<SentField> leftOut = fields.write(value, out);
        if (out.onlyWhole()) {
            unsent.requireSame(value, leftOut);
        }
        out.leave();
    }

    @Override
    public void inspect(Object value, ValueWriter out) throws IOException {
        write(value, out);
    }

    @Override
    public Object read(ValueReader in) throws IOException {
        in.expect(Token.FIELDS, type);
        int mark = in.fillings();
        @Nullable Object[] values = fields.newValues();
        if (fields.read(in, values, constant -> {})) {
            throw in.mismatch(type);
        }
        in.fillFrom(mark);
        @Nullable Object[] completed = fields.withDefaults(values);
        @Nullable Object[] arguments = new Object[places.length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = fields.argument(completed, places[i]);
        }
        try {
            Object created = canonical.newInstance(arguments);
            for (int place = 0; place < values.length; place++) {
                requireKept(fields.all().get(place), created, values[place]);
            }
            return hooks.resolve(created);
        } catch (ReflectiveOperationException e) {
            throw fields.notCreated(e, completed);
        }
    }

    @Override
    public List<SentField> fields() {
        return fields.all();
    }

    @Override
    public @Nullable Object[] of(Object value) {
        return fields.contentOf(value);
    }

    @Override
    public Object with(Object copy, @Nullable Object[] content) {
        try {
            return canonical.newInstance(
                    Arrays.stream(places).mapToObj(place -> content[place]).toArray());
        } catch (ReflectiveOperationException e) {
            throw fields.notCreated(e, content);
        }
    }

    /** A defensive copy of something without {@code equals} is recognized by its bytes. */
    private void requireKept(SentField field, Object created, @Nullable Object arrived) throws IOException {
        Object kept = field.get(created);
        if (arrived != SentFields.ABSENT
                && !Objects.deepEquals(arrived, kept)
                && !Arrays.equals(
                        field.codec().toBytes(arrived, false), field.codec().toBytes(kept, false))) {
            throw field.refusal("would arrive changed, since the constructor of " + type.getSimpleName()
                    + " changes it again; move that change to a static method that creates the record");
        }
    }
}
