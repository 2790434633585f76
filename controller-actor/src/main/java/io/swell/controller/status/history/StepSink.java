package io.swell.controller.status.history;

import io.swell.controller.status.history.DeploymentSample.Levels;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;

/** Adds up amounts in steps of equal length. */
interface StepSink {

    /** The end of the step that contains an instant. */
    long stepEnd(long atMillis);

    /** Adds an amount to the step that contains an instant; ignored if there is none. */
    void add(Measure measure, long atMillis, double amount);

    /** Adds requests that arrived between two instants, spread evenly over that time. */
    default void spread(Measure measure, long fromMillis, long toMillis, double count) {
        for (long at = fromMillis; at < toMillis; ) {
            long end = Math.min(toMillis, stepEnd(at));
            add(measure, at, count * (end - at) / (toMillis - fromMillis));
            at = end;
        }
    }

    /** Adds levels that held from one instant to another, weighted by seconds. */
    default void hold(long fromMillis, long toMillis, Levels levels) {
        hold(fromMillis, toMillis, levels.ongoing(), levels, levels);
    }

    /**
     * The same for levels that changed at an unknown instant in between: both count half.
     *
     * @param ongoing requests waiting or running on average, which is known
     */
    default void hold(long fromMillis, long toMillis, double ongoing, Levels before, Levels after) {
        // A queue that formed just before the end would otherwise count for more than all requests.
        double working = (before.ongoing() - before.queued() + after.ongoing() - after.queued()) / 2.0;
        double queued = Math.min((before.queued() + after.queued()) / 2.0, Math.max(0, ongoing - working));
        for (long at = fromMillis; at < toMillis; ) {
            long end = Math.min(toMillis, stepEnd(at));
            double seconds = (end - at) / 1e3;
            add(Measure.WATCHED, at, seconds);
            add(Measure.ONGOING, at, seconds * ongoing);
            add(Measure.QUEUED, at, seconds * queued);
            add(Measure.TARGET, at, seconds * (before.target() + after.target()) / 2);
            add(Measure.RUNNING, at, seconds * (before.running() + after.running()) / 2);
            add(Measure.STARTING, at, seconds * (before.starting() + after.starting()) / 2);
            add(Measure.DRAINING, at, seconds * (before.draining() + after.draining()) / 2);
            add(Measure.SLOTS, at, seconds * Math.max(before.slots(), after.slots()));
            add(Measure.CPU, at, seconds * (before.use().cpu() + after.use().cpu()) / 2);
            add(
                    Measure.CPU_WAIT,
                    at,
                    seconds * (before.use().waitingForCpu() + after.use().waitingForCpu()) / 2);
            at = end;
        }
    }
}
