package io.swell.controller.load.bottleneck;

/** The most replicas that {@code stop-at-bottleneck} allows now, and why. */
public record Limit(int replicas, Phase phase) {

    /** What an {@link Experiment} does. */
    public enum Phase {
        /** Tries whether fewer replicas give as many answers. */
        FEWER,
        /** Keeps the replicas that give all answers. */
        HOLD,
        /** Tries whether more replicas give more answers. */
        MORE
    }
}
