package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A look at an object that is in use in this process, which has no effect on it. It reads fields, arrays and the JDK's plain collections,
 * up to a limit. It creates no copy, whose finalizer might free what the original holds. It runs no conversion, serializer or iterator of
 * the application, which might consume a stream or load a lazy value; of such a part it notes only the identity.
 */
public final class Inspection {

    /** Of what is read, in bytes. It bounds time and memory, however large the value is. */
    static final int MOST_BYTES = 64 * 1_024;

    /** A longer text or array of numbers is passed over, so that the fields behind it are still seen. */
    private static final int LONGEST_PART = 8 * 1_024;

    /** They hold their elements themselves and take no lock. A wrapper may stand for anything. */
    private static final Set<Class<?>> PLAIN_COLLECTIONS = Set.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class,
            EnumMap.class,
            ConcurrentHashMap.class,
            Arrays.asList().getClass());

    private static final Class<?> IMMUTABLE_COLLECTIONS = List.of().getClass().getNestHost();

    private static final Set<Class<?>> SMALL_VALUES = Set.of(Optional.class, UUID.class, BigDecimal.class, Date.class);

    private final byte[] seen;
    private final @Nullable ValueRefusal refusal;

    private Inspection(byte[] seen, @Nullable ValueRefusal refusal) {
        this.seen = seen;
        this.refusal = refusal;
    }

    static Inspection of(@Nullable Object value, TypeCodec codec, ValueCodecs codecs) {
        ValueWriter out = ValueWriter.inspecting(codecs);
        ValueRefusal refusal = null;
        try {
            codec.write(value, out);
        } catch (ValueRefusal e) {
            if (e.getCause()
                    == null) { // otherwise it has reached the limit, or another thread has changed a collection
                refusal = e;
            }
        }
        try {
            return new Inspection(out.wire().finish(), refusal);
        } catch (IOException hasTooManyClasses) {
            return new Inspection(new byte[0], refusal);
        }
    }

    /** Why a process with the same code would not get the value, as a sentence that begins with its name. */
    public Optional<String> problem(String name) {
        return Optional.ofNullable(refusal).map(it -> it.describe(name));
    }

    /** Whether the value has changed between the two. */
    public boolean differsFrom(Inspection earlier) {
        return !Arrays.equals(seen, earlier.seen);
    }

    static boolean isPlainCollection(Object value) {
        return PLAIN_COLLECTIONS.contains(value.getClass())
                || value instanceof EnumSet
                || value.getClass().getNestHost() == IMMUTABLE_COLLECTIONS;
    }

    static boolean isShort(Object scalar) {
        return lengthOf(scalar) <= LONGEST_PART;
    }

    /** Of a text or an array; otherwise 0. */
    static int lengthOf(Object scalar) {
        if (scalar instanceof String text) {
            return text.length();
        }
        return scalar.getClass().isArray() ? Array.getLength(scalar) : 0;
    }

    /** Whether its conversion only reads a little data. */
    static boolean mayConvert(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof JsonNode node) {
            return type.getPackage().equals(BinaryNode.class.getPackage()) && node.size() <= LONGEST_PART;
        }
        return type.isArray()
                ? isShort(value)
                : SMALL_VALUES.contains(type) || type.getPackageName().equals("java.time");
    }
}
