package io.swell.handle.actor;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.routing.OtherRoutees;
import io.swell.shared.protocol.payload.WireFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The routees of one listing of the receptionist, apart from replicas and from those whose nodes leave. One thread only. */
final class ListedRoutees implements OtherRoutees {

    private static final Set<MemberStatus> STAYING =
            Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());

    private final Cluster cluster;
    private final List<akka.actor.ActorRef> listed;
    private final int replicas;

    private @Nullable CurrentClusterState seen;
    private List<akka.actor.ActorRef> staying = List.of();

    /** Many routers must not begin with the same routee. */
    private int next = ThreadLocalRandom.current().nextInt();

    ListedRoutees(ActorSystem<?> system, Set<? extends ActorRef<?>> reachable) {
        this.cluster = Cluster.get(system);
        this.listed = reachable.stream()
                .filter(actor -> !isInReplica(actor))
                .map(Adapter::toClassic)
                .toList();
        this.replicas = reachable.size() - listed.size();
    }

    private static boolean isInReplica(ActorRef<?> actor) {
        for (String name : actor.path().getElements()) {
            if (name.endsWith(WireFormat.MARK)) {
                return true;
            }
        }
        return false;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Akka replaces the state with each change
    public double share() {
        CurrentClusterState state = listed.isEmpty() ? seen : cluster.state();
        if (state != null && state != seen) {
            seen = state;
            Set<Address> leaving = new HashSet<>();
            for (Member member : state.getMembers()) {
                if (!STAYING.contains(member.status())) {
                    leaving.add(member.address());
                }
            }
            staying = listed.stream()
                    .filter(actor -> !leaving.contains(actor.path().address()))
                    .toList();
        }
        return staying.isEmpty() ? 0 : (double) staying.size() / (staying.size() + replicas);
    }

    @Override
    public void tell(RoutedMessage message) {
        if (message.isBroadcast()) {
            staying.forEach(routee -> routee.tell(message.content(), (akka.actor.ActorRef) message.sender()));
            return;
        }
        staying.get(Math.floorMod(next++, staying.size()))
                .tell(message.content(), (akka.actor.ActorRef) message.sender());
    }
}
