package io.swell.controller.saved;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.Replicator.ReadMajorityPlus;
import akka.cluster.ddata.Replicator.WriteMajorityPlus;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.shared.probes.DataCenter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Says which nodes count for a majority of {@link ControllerData}: all controller nodes, but for those that have left and whose
 * replicator has ended. Akka counts these until their removal, which needs gossip among all nodes.
 *
 * <p>That a node exits is not enough: it may still hold the only copy of the term. An ended replicator gives no answers, so any
 * majority, with or without that node, has more than half of the remaining ones. Two majorities thus still share a node.
 */
final class Quorum {

    private static final String NAME = "swell-quorum";

    /** Akka can leave out only all exiting nodes or none, so all that leave must have ended. */
    private volatile boolean omitsExiting;

    private Quorum() {}

    static Quorum start(ActorSystem<?> system) {
        Quorum quorum = new Quorum();
        ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(Props.create(LeaverWatch.class, () -> new LeaverWatch(quorum)), NAME);
        return quorum;
    }

    /**
     * Tells other nodes that this one's replicator has ended. They cannot watch it, since a system that shuts down sends no {@code
     * Terminated}. The message is the bare uid.
     */
    static void announceEnd(ActorSystem<?> system, List<Member> others) {
        long uid = Cluster.get(system).selfUniqueAddress().longUid();
        for (Member other : others) {
            system.classicSystem()
                    .actorSelection(other.address() + "/system/" + NAME)
                    .tell(uid, ActorRef.noSender());
        }
    }

    Replicator.ReadConsistency read(Duration timeout) {
        return omitsExiting ? new ReadFromStaying(timeout) : new Replicator.ReadMajority(timeout);
    }

    Replicator.WriteConsistency write() {
        return omitsExiting
                ? new WriteToStaying(TermAcquisition.TIMEOUT)
                : new Replicator.WriteMajority(TermAcquisition.TIMEOUT);
    }

    /** Akka's "majority plus none" is a majority of the nodes that do not exit. Its typed Java API has no class for it. */
    private record ReadFromStaying(Duration timeout) implements Replicator.ReadConsistency {
        @Override
        public ReadMajorityPlus toClassic() {
            return new ReadMajorityPlus(timeout, 0);
        }
    }

    private record WriteToStaying(Duration timeout) implements Replicator.WriteConsistency {
        @Override
        public WriteMajorityPlus toClassic() {
            return new WriteMajorityPlus(timeout, 0);
        }
    }

    /** Knows the other controller nodes that leave, by their uids. One that does not announce its end counts until its removal. */
    private static final class LeaverWatch extends AbstractActor {

        private final Cluster cluster = Cluster.get(getContext().getSystem());
        private final Quorum quorum;
        private final Set<Long> leavers = new HashSet<>();
        private final Set<Long> ended = new HashSet<>();

        LeaverWatch(Quorum quorum) {
            this.quorum = quorum;
        }

        @Override
        public void preStart() {
            cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(MemberEvent.class, this::onMember)
                    .match(Long.class, this::onEnded)
                    .build();
        }

        private void onMember(MemberEvent event) {
            Member member = event.member();
            if (!member.hasRole(ControllerData.ROLE)
                    || !DataCenter.of(cluster).has(member)
                    || member.uniqueAddress().equals(cluster.selfUniqueAddress())) {
                return;
            }
            long uid = member.uniqueAddress().longUid();
            if (event instanceof MemberRemoved removed) {
                boolean wasExiting = removed.previousStatus().equals(MemberStatus.exiting());
                // Reads that have left it out already need not be made again.
                boolean wasOmitted = leavers.remove(uid) && quorum.omitsExiting && wasExiting;
                ended.remove(uid);
                recount(!wasOmitted);
            } else if (Set.of(MemberStatus.leaving(), MemberStatus.exiting()).contains(member.status())) {
                leavers.add(uid);
                recount(ended.contains(uid)); // its end may be known before its exit
            }
        }

        private void onEnded(long uid) {
            if (leavers.contains(uid)) {
                ended.add(uid);
                recount(true);
            }
        }

        private void recount(boolean tellsController) {
            quorum.omitsExiting = !leavers.isEmpty() && ended.containsAll(leavers);
            if (tellsController) {
                getContext().getSystem().getEventStream().publish(MajorityChanged.INSTANCE);
            }
        }
    }
}
