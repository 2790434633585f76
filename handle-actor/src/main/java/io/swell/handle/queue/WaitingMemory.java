package io.swell.handle.queue;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.Baggage;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes of the calls that wait in one JVM. A deployment may take three quarters of what the others leave, so there
 * is always room for one more (Choudhury and Hahne, "Dynamic queue length thresholds", 1998). Its calls of a lower priority count
 * as others. Thread-safe.
 */
public final class WaitingMemory {

    public static final String NO_MEMORY =
            "the requests that wait for it in this process have reached the limit for its memory";

    /**
     * The size of a request.
     *
     * @param bytes without the large parts
     * @param largeParts count once, however many requests contain them
     */
    public record Size(long bytes, List<Part> largeParts) {}

    /** An object in a request, with what only it refers to. One without bytes marks an object that is counted elsewhere. */
    public record Part(Object object, long bytes) {}

    /** What a call needs beside its request: its future, timer, context and attempt. */
    static final long BYTES_PER_CALL = 1_024;

    /** A {@link RoutedMessage} and its place in the backlog. With a context of its own, it counts as half a call. */
    private static final long BYTES_PER_MESSAGE = 64;

    /** A message's place in the {@link KeyLines}. */
    private static final long BYTES_PER_KEY = 80;

    /** The headers of two strings and their arrays, and their places in the map of the baggage. */
    private static final long BYTES_PER_ENTRY = 96;

    private static final int TIMES_THE_FREE_ROOM = 3;

    /** The priority of an account, between 0 for low and 2 for high. */
    private static final int NORMAL = 1;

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

    /** Why a request has found no room. */
    public static RequestOutcome.Rejected refusal(DeploymentId deployment) {
        return new RequestOutcome.Rejected(deployment, -1, NO_MEMORY);
    }

    public Size sizeOfRequest(Object request) {
        return sizes.apply(request);
    }

    public Size sizeOf(Call call) {
        return sizeOf(call.content(), call.context().baggage());
    }

    private Size sizeOf(Object content, Map<String, String> baggage) {
        Size request = sizes.apply(content);
        return baggage.isEmpty()
                ? request
                : new Size(
                        request.bytes() + Baggage.bytesOf(baggage) + BYTES_PER_ENTRY * baggage.size(),
                        request.largeParts());
    }

    /** Counts the call until it is answered; false if there is no room. */
    public boolean hold(DeploymentId deployment, Call call, Size size) {
        Account account =
                new Account(deployment, NORMAL + Integer.signum(call.chain().priority()));
        long ownBytes = BYTES_PER_CALL + size.bytes();
        if (!hold(account, ownBytes, size)) {
            return false;
        }
        call.whenAnswered(() -> release(account, ownBytes, size.largeParts()));
        return true;
    }

    /** Counts the message until it is released; false if there is no room. */
    public boolean hold(DeploymentId deployment, RoutedMessage message) {

        Size size = sizeOf(message.content(), message.ownContext().baggage());
        int ownBytes = (int) Math.min(
                Integer.MAX_VALUE,
                (message.own == null ? BYTES_PER_MESSAGE : BYTES_PER_CALL / 2)
                        + (message.hasOrderKey() ? BYTES_PER_KEY : 0)
                        + size.bytes());
        if (!hold(new Account(deployment, NORMAL), ownBytes, size)) {
            return false;
        }
        message.heldBytes = ownBytes;
        if (!size.largeParts().isEmpty()) {
            message.heldParts = size.largeParts();
        }
        return true;
    }

    /** Counts so many requests of this size. Returns what releases them, to be run once; null if there is no room. */
    public @Nullable Runnable hold(DeploymentId deployment, Size size, int requests) {
        Account account = new Account(deployment, NORMAL);
        long ownBytes = requests * (BYTES_PER_MESSAGE + size.bytes());
        return hold(account, ownBytes, size) ? () -> release(account, ownBytes, size.largeParts()) : null;
    }

    private synchronized boolean hold(Account account, long ownBytes, Size size) {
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

        return true;
    }

    /** Whether the object is a part of a request that waits, and so is counted already. */
    public synchronized boolean holds(Object part) {
        return parts.containsKey(part);
    }

    public synchronized long used() {
        return used;
    }

    public void release(DeploymentId deployment, List<RoutedMessage> messages) {
        Account account = new Account(deployment, NORMAL);
        long bytes = 0;
        for (RoutedMessage message : messages) {
            bytes += message.heldBytes;
            if (!message.heldParts.isEmpty()) {
                release(account, 0, message.heldParts);
            }
        }
        if (bytes > 0) {
            release(account, bytes, List.of());
        }
    }

    private synchronized void release(Account account, long ownBytes, List<Part> largeParts) {
        add(account, -ownBytes);
        for (Part part : largeParts) {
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
