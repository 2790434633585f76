package io.swell.http;

import io.swell.shared.config.HttpSettings;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of all requests that are not answered, and of all responses that are not read. Thread-safe.
 *
 * <p>A request takes memory as its bytes arrive, and waits if there is none. It gets bytes only while all that it may still need is
 * free, so half-received bodies never block each other for good (the banker's algorithm). Requests begin in the order of their
 * arrival, and only when the announced rest of those under way fits beside them: otherwise many halves would fill the memory.
 * Bodies of unknown size announce nothing, so all of them share the free memory in which one could grow to the largest size.
 *
 * <p>G1 allocates an array of half a region or more as a humongous object. With a heap of up to 2 GiB a region has 1
 * MiB, so that applies to every body from 512 KiB.
 */
final class BodyMemory {

    /** A body is copied several times on its way to a handler. */
    private static final int SHARE_OF_HEAP = 16;

    /** A quarter of the memory is kept for requests up to this size, so that they do not wait behind large ones. */
    private static final int SMALL_BYTES = 16 * 1_024;

    /** A body is modest if this many fit into that quarter. */
    private static final int MODEST_BODIES = 16;

    /** A response has cost work already, so responses may take this many times the limit before one is dropped. */
    private static final int RESPONSE_FACTOR = 3;

    private final long limit;
    private final long forLarge;
    private final long maxRequestSize;
    private final AtomicLong responses = new AtomicLong();
    private final Set<Claim> waiting = new LinkedHashSet<>();
    private long small;
    private long large;
    private long expected;

    BodyMemory(HttpSettings settings, long heapBytes) {
        this.limit = settings.maxBufferedSize().orElse(heapBytes / SHARE_OF_HEAP);
        this.forLarge = limit - limit / 4;
        this.maxRequestSize = settings.maxRequestSize();
    }

    /** The most bytes that a body may have. */
    long largestBody() {
        return Math.min(maxRequestSize, forLarge);
    }

    /** @throws Problem if no request may have this many bytes */
    void checkSize(long size) {
        if (size > largestBody()) {
            String key = size > maxRequestSize ? "max-request-size" : "max-buffered-size, or the heap";
            long most = size > maxRequestSize ? maxRequestSize : forLarge;
            throw Problem.refusal(413, "the body must have at most " + most + " bytes (swell.http." + key + ")");
        }
    }

    /** The memory of one request. */
    final class Claim {

        private final long most;
        private final Runnable wake;
        private long ownSmall;
        private long ownLarge;

        /** The bytes that are kept free for it. */
        private long ownExpected;

        /**
         * Takes nothing yet.
         *
         * @param most bytes that it may come to
         * @param wake runs on any thread when a refused {@link #take} may succeed; must not block
         */
        Claim(long most, Runnable wake) {
            this.most = most;
            this.wake = wake;
        }

        /**
         * Takes more bytes; false if it must wait for them.
         *
         * @param size of the body, as far as it is known
         */
        boolean take(long more, long size) {
            synchronized (BodyMemory.this) {
                if (small + more <= shareOfSmall(size)) {
                    small += more;
                    ownSmall += more;
                } else if (mayTake()) {
                    expect(ownLarge == 0 ? size - ownSmall - more : ownExpected - more);
                    large += more;
                    ownLarge += more;
                } else {
                    waiting.add(this);
                    return false;
                }
                if (waiting.remove(this)) {
                    wakeWaiting();
                }
                return true;
            }
        }

        /** Modest bodies, and the beginnings of those of unknown size, pass large ones too, but leave memory for small ones. */
        private long shareOfSmall(long size) {
            long all = limit - forLarge;
            if (most <= SMALL_BYTES) {
                return all;
            } else if (most <= all / MODEST_BODIES) {
                return all * 3 / 4;
            }
            return size <= SMALL_BYTES ? all / 2 : 0;
        }

        private boolean mayTake() {
            return ownLarge > 0
                    ? large + missing() <= forLarge
                    : large + expected + missing() <= forLarge
                            && (waiting.isEmpty() || waiting.iterator().next() == this);
        }

        private long missing() {
            return most - ownSmall - ownLarge;
        }

        /** Keeps no more than this free for it, so that a slow or stalled client does not hold up others. */
        void expectAtMost(long bytes) {
            synchronized (BodyMemory.this) {
                if (bytes < ownExpected) {
                    expect(bytes);
                    wakeWaiting();
                }
            }
        }

        private void expect(long bytes) {
            expected += Math.max(0, bytes) - ownExpected;
            ownExpected = Math.max(0, bytes);
        }

        /** Gives back all but this many bytes, and takes no more. */
        void keep(long bytes) {
            synchronized (BodyMemory.this) {
                long keptSmall = Math.min(ownSmall, bytes);
                long keptLarge = Math.min(ownLarge, bytes - keptSmall);
                boolean helpsOthers = waiting.remove(this) || keptLarge < ownLarge || ownExpected > 0;
                small -= ownSmall - keptSmall;
                large -= ownLarge - keptLarge;
                ownSmall = keptSmall;
                ownLarge = keptLarge;
                expect(0);
                if (helpsOthers) {
                    wakeWaiting();
                }
            }
        }
    }

    private void wakeWaiting() {
        waiting.stream().filter(Claim::mayTake).forEach(claim -> claim.wake.run());
    }

    /** Whether the bytes were free. A single response may have any size. */
    boolean takeForResponse(int bytes) {
        long before = responses.getAndAdd(bytes);
        if (before > 0 && before + bytes > RESPONSE_FACTOR * limit) {
            responses.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void releaseResponse(int bytes) {
        responses.addAndGet(-bytes);
    }

    synchronized long used() {
        return small + large + responses.get();
    }

    /** The number of requests that wait for memory. */
    synchronized int waiting() {
        return waiting.size();
    }
}
