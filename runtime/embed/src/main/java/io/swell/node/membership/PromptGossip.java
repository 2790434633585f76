package io.swell.node.membership;

import akka.actor.AbstractActor;
import akka.actor.ActorSelection;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.InternalClusterAction;

/**
 * Lets nodes of a small cluster join and leave without waiting for Akka's timers. It passes each change of a member on at once, and lets
 * the leader act as soon as all have seen it. Each message only brings forward what a timer does anyway, and none is sent while the
 * members stay the same.
 */
final class PromptGossip extends AbstractActor {

    /** Each node gossips whenever it learns of another that has seen a change, so the messages grow with the square of the members. */
    private static final int MOST_MEMBERS = 10;

    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final ActorSelection daemon = getContext().actorSelection("/system/cluster/core/daemon");

    static void start(ActorSystem<?> system) {
        ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(
                        Props.create(PromptGossip.class, PromptGossip::new)
                                .withDispatcher("akka.actor.internal-dispatcher"),
                        "swell-prompt-gossip");
    }

    @Override
    public void preStart() {
        cluster.subscribe(getSelf(), ClusterEvent.MemberEvent.class, ClusterEvent.SeenChanged.class);
    }

    /** Akka counts the leader's ticks without convergence as seconds, so it gets no further one then. */
    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(
                        ClusterEvent.SeenChanged.class,
                        ClusterEvent.SeenChanged::convergence,
                        _ -> hurry(InternalClusterAction.LeaderActionsTick$.MODULE$))
                .match(ClusterEvent.ClusterDomainEvent.class, _ -> hurry(InternalClusterAction.GossipTick$.MODULE$))
                .match(ClusterEvent.CurrentClusterState.class, _ -> {})
                .build();
    }

    /** A failure keeps Akka's pace, on which the times of the split brain resolver rest. */
    private void hurry(Object tick) {
        ClusterEvent.CurrentClusterState state = cluster.state();
        if (state.members().size() <= MOST_MEMBERS && state.unreachable().isEmpty()) {
            daemon.tell(tick, getSelf());
        }
    }
}
