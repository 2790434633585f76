package io.swell.shared.codec;

import io.swell.shared.codec.Creators.Creator;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an object whose copy would differ in a field that is not sent: a transient one, or one that JSON ignores. It compares the object
 * with a sample that is created as the receiver would create the copy. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class UnsentFields {

    private final SentFields fields;
    private final ValueCodecs codecs;
    private final List<Field> transients;
    private final @Nullable Constructor<?> empty;
    private final @Nullable Creator creator;

    /** A sample's finalizer might free what the original holds. */
    private final boolean hasFinalizer;

    private volatile @Nullable Object emptySample;

    /** The receiver calls {@code empty}, or else the creator. */
    UnsentFields(
            Class<?> type,
            SentFields fields,
            @Nullable Constructor<?> empty,
            @Nullable Creator creator,
            ValueCodecs codecs) {
        this.fields = fields;
        this.codecs = codecs;
        this.empty = empty;
        this.creator = creator;
        this.transients = SerialHooks.of(type).setsTransientFields()
                ? List.of()
                : SentField.instanceFields(type)
                        .filter(it -> Modifier.isTransient(it.getModifiers()) && !it.isSynthetic())
                        .filter(it -> !Caches.isOne(it) && it.trySetAccessible())
                        .toList();
        this.hasFinalizer = SentField.ownClasses(type)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .anyMatch(it -> it.getName().equals("finalize") && it.getParameterCount() == 0);
    }

    /** @param leftOut the ignored fields that hold something and were not written */
    void requireSame(Object value, List<SentField> leftOut) throws IOException {
        if (transients.isEmpty() && leftOut.isEmpty()) {
            return;
        }
        Object sample = sampleOf(value, leftOut);
        for (Field field : transients) {
            Object held = valueOf(field, value);
            if ((sample == null || !isSame(held, valueOf(field, sample)))
                    && !Caches.holdsHashCode(field, held, value)) {
                throw new ValueRefusal("is transient, so the receiver would get another value; send it as an ordinary"
                                + " field, or let the constructor set it")
                        .in("." + field.getName());
            }
        }
        for (SentField field : leftOut) {
            if (sample == null || !isSame(field.get(value), field.get(sample))) {
                throw field.refusal(
                        "would be left out, since JSON ignores it and its value cannot be sent; " + Cures.CONVERT);
            }
        }
    }

    /** Null if none may be created. A creator gets copies, since it may change its arguments. */
    private @Nullable Object sampleOf(Object value, List<SentField> leftOut) throws IOException {
        if (empty != null) {
            Object known = emptySample;
            if (known == null) {
                known = Creators.createEmpty(empty);
                emptySample = known;
            }
            return known;
        } else if (creator == null || hasFinalizer) {
            return null;
        }
        @Nullable Object[] values = fields.newValues();
        for (int place : creator.places()) {
            SentField field = fields.all().get(place);
            if (!leftOut.contains(field)) {
                values[place] = field.copyFrom(value);
            }
        }
        return creator.create(values);
    }

    private boolean isSame(@Nullable Object held, @Nullable Object initial) throws IOException {
        if (held == initial) {
            return true;
        } else if (held == null || initial == null || SharedObjects.isOne(held.getClass())) {
            return false;
        }
        Class<?> type = held.getClass();
        if (type == initial.getClass() && KnownClasses.isOfJava(type) && codecs.converts(type)) {
            TypeCodec codec = codecs.of(type); // some have no equals, as a pattern
            return Arrays.equals(codec.toBytes(held, false), codec.toBytes(initial, false));
        }
        boolean areLocks = type == Object.class && initial.getClass() == Object.class;
        return areLocks || Objects.deepEquals(held, initial);
    }

    private static @Nullable Object valueOf(Field accessible, Object owner) {
        try {
            return accessible.get(owner);
        } catch (IllegalAccessException e) {
            throw ValueRefusal.because(e, "written");
        }
    }
}
