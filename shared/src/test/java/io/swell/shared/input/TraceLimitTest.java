package io.swell.shared.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TraceLimitTest {

    private static final long INTERVAL = TraceLimit.INTERVAL.toNanos();

    private final TraceLimit traces = new TraceLimit();

    @Test
    void allowsOneTracePerIntervalAndCountsTheOthers() {
        long start = Long.MAX_VALUE - 1; // nanoTime may overflow

        assertThat(traces.next(start)).hasValue(0);
        assertThat(traces.next(start)).isEmpty();
        assertThat(traces.next(start + INTERVAL - 1)).isEmpty();
        assertThat(traces.next(start + INTERVAL)).hasValue(2);
        assertThat(traces.next(start + INTERVAL + 1)).isEmpty();
        assertThat(traces.next(start + 3 * INTERVAL)).hasValue(1);
    }
}
