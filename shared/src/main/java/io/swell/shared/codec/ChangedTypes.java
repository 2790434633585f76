package io.swell.shared.codec;

import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a value whose sender declares another type, as during an update, if it keeps its meaning as the receiver's type. */
final class ChangedTypes {

    private ChangedTypes() {}

    /** Begins at the value's kind. */
    static @Nullable Object read(Kind kind, KnownClasses classes, TypeCodec declared, ValueReader in)
            throws IOException {
        Class<?> sent = classes.named(kind.name());
        Codec own = declared.implied();
        boolean isAbstract = own instanceof Codec.Refusing;
        if (sent == null && (isAbstract || !kind.isImplied())) {
            throw KnownClasses.unknown(kind.name());
        } else if (!isAbstract && (kind.shape() == Shape.PLAIN || kind.shape() == Shape.TRANSPARENT)) {
            return in.next(declared);
        }
        boolean fits = switch (own.shape()) {
            case TRANSPARENT -> true; // its form decides
            case LIST, MAP -> kind.shape() == own.shape();
            case FIELDS -> kind.shape() == Shape.FIELDS && isRenamed(kind, sent, declared.boxed(), own.fieldNames());
            default -> false;
        };
        if (!fits) {
            throw new ValueRefusal("is a " + (sent == null ? KnownClasses.printable(kind.name()) : sent.getTypeName())
                    + " at the sender, and " + in.mismatch(declared.boxed()).getMessage());
        }
        return own.read(in);
    }

    /** A class that has moved needs a field in common. Of two with different names, one must have all fields of the other. */
    private static boolean isRenamed(Kind kind, @Nullable Class<?> sent, Class<?> declared, List<String> fields) {
        if (!kind.isImplied()
                || !KnownClasses.isOfApplication(declared)
                || (sent != null && sent.isAssignableFrom(declared))) {
            return false;
        } else if (Collections.disjoint(fields, kind.fields())) {
            return fields.equals(kind.fields());
        }
        String name = kind.name();
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1)
                        .equals(declared.getSimpleName())
                || fields.containsAll(kind.fields())
                || kind.fields().containsAll(fields);
    }
}
