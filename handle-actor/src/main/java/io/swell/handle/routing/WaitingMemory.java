package io.swell.handle.routing;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.trace.Baggage;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Limits the bytes of the calls that wait in one JVM. A deployment may take three quarters of what the others leave, so there
 * is always room for one more (Choudhury and Hahne, "Dynamic queue length thresholds", 1998). Its calls of a lower priority count
 * as others. Thread-safe.
 */
public final class WaitingMemory {

    /**
     * The size of a request.
     *
     * @param bytes without the large parts
     * @param largeParts count once, however many requests contain them
     */
    public record Size(long bytes, List<Part> largeParts) {}

    /** An object in a request, with what only it refers to. */
    public record Part(Object object, long bytes) {}

    /** What a call needs beside its request: its future, timer, context and attempt. */
    static final long BYTES_PER_CALL = 1_024;

    /** A router's message has no ask and no timer. */
    private static final long BYTES_PER_MESSAGE = 512;

    /** The headers of two strings and their arrays, and their places in the map of the baggage. */
    private static final long BYTES_PER_ENTRY = 96;

    private static final int TIMES_THE_FREE_ROOM = 3;

    private record Account(DeploymentId deployment, int priority) {}

    /** A large part, and the account that was first to hold it. */
    private static final class Held {
        private final Account account;
        private final long bytes;
        private int calls;

        Held(Account account, long bytes) {
            this.account = account;
            this.bytes = bytes;
        }
    }

    private final long limit;
    private final Function<Object, Size> sizes;
    private final Map<DeploymentId, long[]> bytesByPriority = new HashMap<>();
    private final IdentityHashMap<Object, Held> parts = new IdentityHashMap<>();
    private long used;

    public WaitingMemory(long limitBytes, Function<Object, Size> sizes) {
        this.limit = limitBytes;
        this.sizes = sizes;
    }

    Size sizeOf(Call call) {
        Size request = sizes.apply(call.content());
        Map<String, String> baggage = call.context().baggage();
        return baggage.isEmpty()
                ? request
                : new Size(
                        request.bytes() + Baggage.bytesOf(baggage) + BYTES_PER_ENTRY * baggage.size(),
                        request.largeParts());
    }

    /** Counts the call until it is answered; false if there is no room. */
    synchronized boolean hold(DeploymentId deployment, Call call, Size size) {
        Account account =
                new Account(deployment, 1 + Integer.signum(call.chain().priority()));
        long ownBytes = (call.isMessage() ? BYTES_PER_MESSAGE : BYTES_PER_CALL) + size.bytes();
        long more = ownBytes;
        for (Part part : size.largeParts()) {
            more += parts.containsKey(part.object()) ? 0 : part.bytes();
        }
        long own = usedFrom(account);
        // The first call wakes its deployment, and may be larger than any share.
        boolean isFirst = own == 0 && (used < limit || size.largeParts().isEmpty());
        if (!isFirst && (own + more) / TIMES_THE_FREE_ROOM > limit - used - more) {
            return false;
        }
        add(account, ownBytes);
        for (Part part : size.largeParts()) {
            Held held = parts.computeIfAbsent(part.object(), object -> new Held(account, part.bytes()));
            if (held.calls++ == 0) {
                add(account, held.bytes);
            }
        }
        call.whenAnswered(() -> release(account, ownBytes, size));
        return true;
    }

    synchronized long used() {
        return used;
    }

    private synchronized void release(Account account, long ownBytes, Size size) {
        add(account, -ownBytes);
        for (Part part : size.largeParts()) {
            Held held = Objects.requireNonNull(parts.get(part.object()));
            if (--held.calls == 0) {
                parts.remove(part.object());
                add(held.account, -held.bytes);
            }
        }
    }

    /** The bytes of the deployment's calls of this priority or a higher one. */
    private long usedFrom(Account account) {
        long[] bytes = bytesByPriority.get(account.deployment());
        long sum = 0;
        for (int priority = account.priority(); bytes != null && priority < bytes.length; priority++) {
            sum += bytes[priority];
        }
        return sum;
    }

    private void add(Account account, long more) {
        long[] bytes = bytesByPriority.computeIfAbsent(account.deployment(), deployment -> new long[3]);
        bytes[account.priority()] += more;
        used += more;
        if (bytes[0] + bytes[1] + bytes[2] == 0) {
            bytesByPriority.remove(account.deployment());
        }
    }
}
