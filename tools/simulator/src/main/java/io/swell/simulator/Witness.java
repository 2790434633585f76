package io.swell.simulator;

import java.util.function.Supplier;

/** A listener that receives the events of a simulation, to show more than its {@link Outcome}. */
public interface Witness {

    /** Ignores everything. */
    Witness NOBODY = new Witness() {};

    /** The number of starting, running and draining replicas, perhaps unchanged. */
    default void provisioned(double now, int replicas) {}

    /**
     * A contender has changed its target, with a reason.
     *
     * @param reason in a sentence, formatted when needed
     */
    default void decided(double now, int from, int to, Supplier<String> reason) {}

    /** Swell has measured other slots for each replica. */
    default void resized(double now, int slots) {}

    /** Swell has found a bottleneck, or the one that it had found has ended. */
    default void diagnosed(double now, boolean hasBottleneck) {}

    /**
     * The last request has ended.
     *
     * @param waits of each request, in seconds, in order of arrival; must not be kept
     */
    default void ended(double now, double[] waits) {}
}
