package io.swell.http;

import io.swell.shared.config.HttpSettings;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the bytes of all requests that are not answered, and of all responses that are not read. Thread-safe. */
final class BodyMemory {

    /** A body is copied several times on its way to a handler. */
    private static final int SHARE_OF_HEAP = 16;

    /** A quarter of the memory is kept for requests up to this size, so that large ones cannot lock out everybody. */
    private static final int SMALL_BYTES = 16 * 1_024;

    /** A response has cost work already, so responses may take this many times the limit before one is dropped. */
    private static final int RESPONSE_FACTOR = 3;

    private final long limit;
    private final long forLarge;
    private final long maxRequestSize;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong responses = new AtomicLong();

    BodyMemory(HttpSettings settings, long heapBytes) {
        this.limit = settings.maxBufferedSize().orElse(heapBytes / SHARE_OF_HEAP);
        this.forLarge = limit - limit / 4;
        this.maxRequestSize = settings.maxRequestSize();
    }

    /** @throws Problem if no request may have this many bytes */
    void checkSize(long size) {
        if (size > maxRequestSize) {
            throw Problem.refusal(
                    413, "the body must have at most " + maxRequestSize + " bytes (swell.http.max-request-size)");
        }
        if (size > forLarge) {
            throw Problem.refusal(
                    413,
                    "the body must have at most " + forLarge + " bytes (swell.http.max-buffered-size, or the heap)");
        }
    }

    /**
     * Takes more bytes for a request.
     *
     * @param size of its body, as far as it is known
     * @throws Problem if they are not free
     */
    void takeForRequest(int more, long size) {
        checkSize(size);
        if (requests.addAndGet(more) > (size <= SMALL_BYTES ? limit : forLarge)) {
            requests.addAndGet(-more);
            throw Problem.refusal(
                    503, "other requests take this node's memory for bodies (swell.http.max-buffered-size)");
        }
    }

    void releaseRequest(long bytes) {
        requests.addAndGet(-bytes);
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

    /** Whether clients that do not read their responses must make room. */
    boolean isShortForResponses() {
        return responses.get() > limit;
    }

    long used() {
        return requests.get() + responses.get();
    }
}
