package io.swell.controller.cycle.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.controller.saved.ControllerData;
import io.swell.controller.status.history.HistoryActor;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.threads.DefaultThreads;
import java.util.List;

/**
 * Tracks the cluster members that can run the controller. Akka runs the singleton on the oldest of them, and on the next oldest when
 * it leaves.
 */
public final class ControllerHosts {

    private ControllerHosts() {}

    /** The present host first, then the others in the order in which they would take over. */
    public static List<Member> inOrder(ActorSystem<?> system) {
        return DataCenter.of(system)
                .members()
                .filter(member -> member.hasRole(ControllerData.ROLE)
                        && (member.status().equals(MemberStatus.up())
                                || member.status().equals(MemberStatus.leaving())))
                .sorted(Member.ageOrdering())
                .toList();
    }

    /** Starts the actor that keeps the history of the last hour, if this process may host the controller. */
    public static void startHistory(ActorSystem<?> system) {
        Member self = Cluster.get(system).selfMember();
        if (self.hasRole(ControllerData.ROLE)) {
            system.systemActorOf(
                    HistoryActor.create(() -> inOrder(system).stream()
                            .filter(member -> !member.equals(self))
                            .map(member -> history(system, member))
                            .toList()),
                    HistoryCommand.ACTOR_NAME,
                    DefaultThreads.props());
        }
    }

    /** The actor that keeps the history on a member. */
    public static ActorRef<HistoryCommand> history(ActorSystem<?> system, Member member) {
        return ActorRefResolver.get(system).resolveActorRef(member.address() + "/system/" + HistoryCommand.ACTOR_NAME);
    }
}
