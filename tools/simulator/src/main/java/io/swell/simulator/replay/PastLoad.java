package io.swell.simulator.replay;

import io.swell.simulator.MeasuredStarts;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.RealRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Load to replay, with what is known about the replicas that served it.
 *
 * @param draws gives the requests for a seed, with what was not recorded drawn at random
 * @param requests in each draw
 * @param periods in which replicas count, in order
 * @param coldStart of a replica; empty if none was seen starting
 * @param starts replace {@code coldStart} if there are any
 * @param handles that the requests came through; 1 if that is not known
 * @param ran empty for load that Swell did not record
 */
public record PastLoad(
        IntFunction<Trace> draws,
        long requests,
        List<Period> periods,
        Optional<Duration> coldStart,
        MeasuredStarts starts,
        int handles,
        Optional<RealRun> ran) {

    /**
     * A part of the time.
     *
     * @param from in seconds from the start of the trace
     * @param watched seconds of it in which load was measured
     */
    public record Period(double from, double to, double watched) {}

    /** Seconds in which load was measured. */
    public double seconds() {
        return periods.stream().mapToDouble(Period::watched).sum();
    }

    double end() {
        return periods.isEmpty() ? 0 : periods.getLast().to();
    }
}
