package io.swell.simulator;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.protocol.hosts.ActorUse;

/** The actor of a trace, under some configuration: how many requests it takes, and what its hosts would report. Without one, it changes nothing. */
public final class SimulatedActor {

    /** As in a host's mean. */
    private static final int REMEMBERED = 64;

    /** Stands for no limit, and can still be multiplied by a number of replicas. */
    private static final int ANY_NUMBER = 100_000;

    private final ActorUse recorded;
    private final boolean hasWindow;
    private int samples;
    private double meanSeconds;

    public SimulatedActor(DeploymentConfig config, Trace trace) {
        this.recorded = trace.actor();
        this.hasWindow = recorded.hasWindow() && (config.measuresSlots() || config.hasDefaultSlots());
    }

    public boolean hasWindow() {
        return hasWindow;
    }

    /** The requests that a replica with so many slots works on at a time. A window takes the place of the slots. */
    public int atATime(int slots) {
        int lanes = recorded.kind() == ActorUse.Kind.ONE_SO_FAR ? 1 : recorded.lanes();
        if (lanes > 0) {
            return hasWindow ? lanes : Math.min(slots, lanes);
        }
        if (!hasWindow) {
            return slots;
        }
        return recorded.slots() > 0 ? recorded.slots() : ANY_NUMBER;
    }

    public void served(double seconds) {
        samples = Math.min(REMEMBERED, samples + 1);
        meanSeconds += (seconds - meanSeconds) / samples;
    }

    /** No request waits inside a simulated actor, so its lanes are its slots. */
    public ActorUse use() {
        int lanes = recorded.lanes();
        return lanes > 0
                ? new ActorUse(recorded.kind(), lanes, meanSeconds / lanes, hasWindow, lanes)
                : new ActorUse(recorded.kind(), recorded.slots(), recorded.seconds(), hasWindow);
    }
}
