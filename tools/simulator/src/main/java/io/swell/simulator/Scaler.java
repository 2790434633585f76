package io.swell.simulator;

/**
 * Decides the number of replicas in virtual time. It observes a deployment through its own metrics path and at its own
 * times: it says when its next evaluation is due, and may bring that forward after an event, as an urgent report does.
 *
 * <p>At one instant, departures come first, then replicas that become ready, then arrivals, then the evaluation.
 *
 * <p>It is created at time 0, when the warm replicas run and no request has arrived.
 */
public interface Scaler {

    /** When its next evaluation is due, not before now; {@link Double#POSITIVE_INFINITY} for never. */
    double dueAt();

    /**
     * Evaluates the deployment, and returns the number of replicas from now on. The simulation applies the bounds.
     *
     * @param now the result of {@link #dueAt}
     */
    int decide(double now);

    /** A request has arrived and waits. */
    default void arrived(double now) {}

    /** The request that has just arrived found no free slot. */
    default void mustWait(double now) {}

    /** The request that waited longest has got a slot. */
    default void started(double now, double waited) {}

    /** A request that is about to end has waited for a CPU, in its slot. Waits are in seconds. */
    default void waitedForCpu(double now, double forSlot, double forCpu) {}

    /** A request that is about to end took so long at this replica. A server leaves out its waits for a CPU and connections. */
    default void served(int replica, double seconds) {}

    /** A request has failed, since it got no slot in time. */
    default void timedOut(double now) {}

    /** A request has ended. */
    default void ended(double now) {}

    /** A replica is ready, so many seconds after it was ordered. */
    default void replicaStarted(double seconds) {}

    /** The number of running replicas has changed. */
    default void runningChanged(double now) {}
}
