package io.swell.controller.saved;

import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.swell.shared.protocol.ControllerCommand;

/**
 * Tells a starting controller that a member was removed. In a hand-over the old node stops answering, and counts for majorities until then.
 * A read or write that waits for it would run into its timeout, so it is made again.
 */
enum MajorityChanged implements ControllerCommand.Local {
    INSTANCE;

    /** Holds until the actor registers another adapter for events of members. */
    static void subscribe(ActorContext<ControllerCommand> context) {
        Cluster.get(context.getSystem())
                .subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(MemberRemoved.class, removed -> INSTANCE), MemberRemoved.class));
    }
}
