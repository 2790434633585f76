package io.swell.simulator.trace;

import io.swell.simulator.Trace;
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

    /** A summary such as "47,875 requests in 3,600 s; counts per 60 s, spread evenly". */
    public String summary() {
        return String.format(
                Locale.ROOT, "%,d requests in %,.0f s; %s", trace.size(), trace.arrival(trace.size() - 1), reading);
    }
}
