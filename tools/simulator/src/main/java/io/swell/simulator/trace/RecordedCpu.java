package io.swell.simulator.trace;

import io.swell.simulator.Trace;

/**
 * What hosts have measured of a deployment's requests, in seconds of all of them together.
 *
 * @param inSlots their time at replicas
 * @param computing of that, on a CPU
 * @param waiting of that, waiting for one
 * @param peak most processors that were in use
 */
public record RecordedCpu(double inSlots, double computing, double waiting, double peak) {

    public static final RecordedCpu NONE = new RecordedCpu(0, 0, 0, 0);

    /** Together with another host's. */
    public RecordedCpu plus(RecordedCpu other) {
        return new RecordedCpu(
                inSlots + other.inSlots, computing + other.computing, waiting + other.waiting, peak + other.peak);
    }

    /** For requests that were worked on for at most so long in all, and otherwise waited in their actor. */
    RecordedCpu within(double seconds) {
        return new RecordedCpu(Math.min(inSlots, seconds), computing, waiting, peak);
    }

    /** The share of a recorded service time that is no wait for a CPU. The simulation adds that wait by itself. */
    double ownShare() {
        return computing == 0 || inSlots == 0 ? 1 : Math.min(1, Math.max(computing, inSlots - waiting) / inSlots);
    }

    /** Adds CPU times, if any were measured. */
    Trace addTo(Trace trace) {
        if (computing == 0 || inSlots == 0) {
            return trace;
        }
        double share = computing / (ownShare() * inSlots);
        return trace.computing(request -> share * trace.service(request), peak);
    }
}
