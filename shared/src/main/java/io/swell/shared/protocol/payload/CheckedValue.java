package io.swell.shared.protocol.payload;

import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat.Receiver;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A value of a call within this process that has also been serialized, as a test of whether another process could receive it. */
public final class CheckedValue {

    private final @Nullable Object value;
    private final DeclaredType type;
    private final Encoded before;

    private CheckedValue(@Nullable Object value, DeclaredType type) throws NotSerializableException {
        this.value = value;
        this.type = type;
        this.before = type.encode(value, Receiver.SAME_CODE);
        type.decode(before);
    }

    /**
     * Copies the users' values in a request or response.
     *
     * @param name of the message, if it is a value itself
     * @throws NotSerializableException if another process would not get them whole
     */
    public static List<CheckedValue> allIn(Object message, String name, PayloadFormat format)
            throws NotSerializableException {
        if (!(message instanceof TypedValue.Holder holder)) {
            return format.isOwn(message)
                    ? List.of()
                    : List.of(new CheckedValue(message, format.declared(Object.class, name)));
        }
        List<CheckedValue> all = new ArrayList<>();
        for (TypedValue typed : holder.typedValues()) {
            DeclaredType type = typed.type();
            if (type != null) {
                all.add(new CheckedValue(typed.local(), type));
            }
        }
        return all;
    }

    public String name() {
        return type.name();
    }

    public int bytes() {
        return before.bytes().length;
    }

    /** Whether it is no longer as it was copied. */
    public boolean hasChanged() {
        try {
            return !Arrays.equals(
                    before.bytes(), type.encode(value, Receiver.SAME_CODE).bytes());
        } catch (NotSerializableException e) {
            return true;
        }
    }
}
