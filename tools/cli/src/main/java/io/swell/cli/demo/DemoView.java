package io.swell.cli.demo;

import io.swell.shared.protocol.ClusterStatus;
import java.util.List;

/**
 * The values that the demo displays at one instant.
 *
 * @param status of the cluster
 * @param counts of all drivers together
 * @param handles of all processes together
 * @param events every change of a target so far
 * @param startMillis wall time at which the load began, milliseconds since 1970
 * @param elapsedMicros since then
 * @param totalMicros how long the load will last
 */
record DemoView(
        ClusterStatus status,
        OutcomeCounts counts,
        int handles,
        List<ScaleEvent> events,
        long startMillis,
        long elapsedMicros,
        long totalMicros) {

    DemoView {
        events = List.copyOf(events);
    }

    /** Whole seconds that have passed, at most the total. */
    long elapsedSeconds() {
        return Math.min(elapsedMicros, totalMicros) / 1_000_000;
    }

    long totalSeconds() {
        return totalMicros / 1_000_000;
    }
}
