package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import java.util.List;

/**
 * The slowest and the failed requests of a deployment that callers in one process saw, and how long all requests waited.
 *
 * @param slowest that were answered, slowest first
 * @param failed latest first
 * @param waits of the last hour, oldest first; without steps in which no request ended
 * @param counts of the last minutes, without zeros
 */
@InternalApi
public record NotableRequests(
        List<Notable> slowest,
        List<Notable> failed,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Waits> waits,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Count> counts)
        implements WireMessage {

    public static final NotableRequests NONE = new NotableRequests(List.of(), List.of(), List.of(), List.of());

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public NotableRequests {}

    /**
     * How often something happened for one reason.
     *
     * @param kind {@code retries}, {@code hedges}, {@code refusals}, {@code outliers} or {@code keys}
     */
    public record Count(String kind, String reason, long count) {}

    /**
     * One request.
     *
     * @param traceId of W3C Trace Context; empty for none
     * @param at when its caller was answered, in epoch milliseconds
     * @param waitedMicros for a replica
     * @param tookMicros until its caller was answered, the waiting included
     * @param failure how it failed, in one word; empty if it did not
     * @param error why, in a sentence
     */
    public record Notable(
            String requestId,
            String traceId,
            long at,
            long waitedMicros,
            long tookMicros,
            String failure,
            String error,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String method) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Notable {}
    }

    /**
     * The waits of the requests that ended in one step of time.
     *
     * @param startMillis since 1970; a multiple of the length
     * @param counts for the first buckets of {@link io.swell.shared.load.WaitHistogram}; those after them are 0
     */
    public record Waits(long startMillis, int stepMillis, int[] counts) {}
}
