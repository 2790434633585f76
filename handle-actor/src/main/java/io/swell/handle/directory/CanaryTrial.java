package io.swell.handle.directory;

import io.swell.handle.statistics.CallCounts;
import io.swell.handle.statistics.CallShare;
import io.swell.shared.protocol.ControllerCommand.Calls;

/**
 * A configuration of a deployment that is tried with a share of the calls.
 *
 * <p>An attempt counts as failed also if a hedge answered first.
 *
 * @param version of the change that is tried
 * @param tried counts of calls to its replicas
 * @param others counts of calls to all other replicas during the trial
 */
record CanaryTrial(long version, CallShare share, CallCounts tried, CallCounts others) {

    static Calls calls(CallCounts counts) {
        long ended = counts.ended();
        return new Calls(ended, Math.min(ended, counts.failed())); // a failed stream may have begun before the trial
    }
}
