package io.swell.simulator.swell;

import io.swell.shared.measure.WarmUp;

/**
 * One deployment's code on a simulated node. A real {@link WarmUp} judges it by the times of its calls and by the JIT compiler, which is
 * taken to work for as long as the code is cold. So the node may report a shorter or longer warm-up than the true one.
 */
final class PlayedCode {

    final WarmUp warmUp;
    private double checkAt;

    PlayedCode(WarmUp warmUp) {
        this.warmUp = warmUp;
    }

    /** To be called while one of its replicas runs; it measures once a second, as a host does. Times are in seconds. */
    void check(double now, double warmAt, int busyReplicas) {
        if (now >= checkAt) {
            checkAt = now + 0.999;
            warmUp.check(
                    new WarmUp.Reading(SimulatedPusher.nanos(now), SimulatedPusher.nanos(Math.min(now, warmAt))),
                    busyReplicas);
        }
    }
}
