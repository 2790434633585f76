package io.swell.controller.cycle.cluster;

import io.swell.controller.load.slots.CallUse;
import io.swell.shared.id.DeploymentId;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/** Warns, once for each deployment, of a fixed {@code max-ongoing-requests} that costs much. */
public final class SlotAdviceLog {

    private static final long INTERVAL_MICROS = 10_000_000;

    private final ControllerState state;
    private final Logger log;
    private final Set<DeploymentId> logged = new HashSet<>();
    private long dueMicros = Long.MIN_VALUE;

    public SlotAdviceLog(ControllerState state, Logger log) {
        this.state = state;
        this.log = log;
    }

    /** To be called after each cycle. */
    public void write(long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + INTERVAL_MICROS;
        for (DeploymentId deployment : CallUse.of(state.fleet().uses().values()).keySet()) {
            String advice = logged.contains(deployment) ? "" : state.status().slotAdvice(deployment);
            if (!advice.isEmpty()) {
                logged.add(deployment);
                log.warn(
                        "max-ongoing-requests does not suit a deployment's code. Logged once. deployment={} why={}",
                        deployment,
                        advice);
            }
        }
    }
}
