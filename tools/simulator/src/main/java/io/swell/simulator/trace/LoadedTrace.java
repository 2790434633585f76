package io.swell.simulator.trace;

import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.simulator.Trace;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A trace from a file.
 *
 * @param reading how the file was read, as in "counts per 60 s, spread evenly"
 * @param hasService whether the file has service times; otherwise they are random
 * @param counts of which the trace is one draw, for a recording
 * @param ran for a recording that has it
 */
public record LoadedTrace(
        Trace trace, String reading, boolean hasService, Optional<RecordedLoad> counts, Optional<RealRun> ran) {

    /** A trace from a table or a log. */
    public LoadedTrace(Trace trace, String reading, boolean hasService) {
        this(trace, reading, hasService, Optional.empty(), Optional.empty());
    }

    /**
     * The same with a mean CPU time.
     *
     * @throws BadInput if that is clearly longer than the service times, of which it is a part
     */
    public LoadedTrace computing(Duration mean) {
        double seconds = mean.toNanos() / 1e9;
        double service = trace.work() / trace.size();
        if (seconds > 1.25 * service) { // drawn times miss their mean a little
            throw BadInput.of(
                    "--cpu",
                    String.format(Locale.ROOT, "must be at most the mean service time, %.3g s", service),
                    DurationText.of(mean));
        }
        return new LoadedTrace(trace.computing(seconds), reading, hasService, counts, ran);
    }

    /** A summary such as "47,875 requests in 3,600 s; counts per 60 s, spread evenly". */
    public String summary() {
        return String.format(
                Locale.ROOT, "%,d requests in %,.0f s; %s", trace.size(), trace.arrival(trace.size() - 1), reading);
    }
}
