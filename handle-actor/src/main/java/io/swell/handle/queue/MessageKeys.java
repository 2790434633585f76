package io.swell.handle.queue;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys of messages, as numbers: a hash, and what it is for. So a handle runs no user code and keeps no object for a key, and another
 * node needs no class for it. Two keys with the same hash count as one, which costs some parallelism and breaks no promise.
 */
public final class MessageKeys {

    public static final long NONE = 0;

    private static final long FOR_ORDER = 1L << Integer.SIZE;

    private static final long FOR_ACTOR = FOR_ORDER << 1;

    private MessageKeys() {}

    /** For a key whose messages all go to the same actor. All JVMs must compute the same hash. */
    public static long forActor(int hash) {
        return FOR_ACTOR | Integer.toUnsignedLong(hash);
    }

    public static boolean isForActor(long key) {
        return (key & FOR_ACTOR) != 0;
    }

    /** For a key whose messages run one after the other, on any actor. Arrays count by their content. */
    public static long forOrder(@Nullable Object key) {
        return key == null ? NONE : FOR_ORDER | Integer.toUnsignedLong(Arrays.deepHashCode(new Object[] {key}));
    }

    static boolean isForOrder(long key) {
        return (key & FOR_ORDER) != 0;
    }
}
