package io.swell.handle.reports;

import akka.actor.typed.ActorRef;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.protocol.HandleCommand;

/** A handle's way to the {@code MetricsPusherActor} of its JVM, and to that JVM's metrics. */
public interface HandleRegistry {

    /** Adds a handle; its meter counts until its actor ends. */
    void register(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> actor);

    /**
     * Makes a load report urgent: a request waits, and its deployment has no replica or its load has grown much. Called
     * for each such request; must return at once.
     */
    void urgent(DeploymentId deployment);

    /** Has the deployment's load reported now, since a router's messages wait for further actors. Must return at once. */
    default void waitsForActors(DeploymentId deployment) {}

    /** Adds it to the next report. Must return at once. */
    default void heldUp(HoldUp news) {}

    /** Whether this process has registered the deployment's code, and runs replicas. Must return at once. */
    default boolean mayRun(DeploymentId deployment) {
        return false;
    }

    /** Whether the cluster would rather remove the members that are unreachable now than this node. */
    default boolean isOnSurvivingSide() {
        return false;
    }

    /** Has them reported, now if messages wait for the answer. Must return at once. */
    default void needs(RouterNeeds needs) {}

    /**
     * For how many nanoseconds a pause of this JVM has kept a request in the socket of an HTTP port. Called on the handle's thread, once
     * for each call as it arrives; must return at once.
     */
    default long waitedAtPort(Object request, long nowNanos) {
        return 0;
    }

    /** As {@link RouteTimes#judge}, among all requests of this process to the deployment. */
    default boolean judge(DeploymentId deployment, RouteTimes.Ended request, long lateAfterNanos) {
        return false;
    }

    /** A caller has been answered. Called on the handle's thread for each request; must return at once. */
    default void answered(AnsweredRequest request) {}

    /** Each of so many requests has had a slot for this long. Called on the handle's thread; must return at once. */
    default void slotUsed(DeploymentId deployment, long nanos, int requests) {}

    /** A request was retried, hedged or refused. Called on the handle's thread; must return at once. */
    default void happened(DeploymentId deployment, CallEvent event) {}
}
