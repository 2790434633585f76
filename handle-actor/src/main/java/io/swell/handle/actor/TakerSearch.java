package io.swell.handle.actor;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.TransferMessage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Finds a node that takes the backlog of this one, or copies of it. */
public final class TakerSearch {

    /** Of the actor that takes backlogs on each node. */
    public static final String NAME = "swell-backlog-takers";

    private static final int MOST_ASKED = 16;

    /** For one node's answer. A stop has 5 s for its hand-over. */
    private static final Duration ASK_LIMIT = Duration.ofSeconds(1);

    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(2);

    /** For a node that stops. A rolling update has replaced the youngest already. */
    static final Comparator<Member> YOUNGEST =
            Comparator.comparingInt(Member::upNumber).reversed();

    /** For spare copies. The nodes that a backlog has added go first. */
    static final Comparator<Member> OLDEST = Comparator.comparingInt(Member::upNumber);

    private TakerSearch() {}

    /** Whether the cluster has neither downed nor removed this node, as far as it knows. */
    public static boolean isMember(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        MemberStatus status = cluster.selfMember().status();
        return !cluster.isTerminated() && !status.equals(MemberStatus.down()) && !status.equals(MemberStatus.removed());
    }

    public static boolean isUp(ActorSystem<?> system, Address node) {
        return Cluster.get(system)
                .state()
                .members()
                .exists(it -> it.address().equals(node) && it.status().equals(MemberStatus.up()));
    }

    /** Asks one node after the other. */
    static CompletionStage<Optional<ActorRef<ReplicaCommand>>> find(
            ActorSystem<?> system,
            Set<Address> except,
            Comparator<Member> order,
            Function<ActorRef<TransferMessage.TakeOverAnswer>, TransferMessage.TakeOver> request) {
        Cluster cluster = Cluster.get(system);
        Set<Member> unreachable = cluster.state().getUnreachable();
        List<Member> others = DataCenter.of(system)
                .members()
                .filter(it -> it.status().equals(MemberStatus.up())
                        && !it.equals(cluster.selfMember())
                        && !except.contains(it.address())
                        && !unreachable.contains(it))
                .sorted(Comparator.comparing((Member it) -> !it.hasRole("handle"))
                        .thenComparing(order))
                .limit(MOST_ASKED)
                .toList();
        CompletableFuture<Optional<ActorRef<ReplicaCommand>>> found =
                CompletableFuture.completedFuture(Optional.empty());
        for (Member member : others) {
            found = found.thenCompose(taker ->
                    taker.isPresent() ? CompletableFuture.completedFuture(taker) : ask(member, system, request));
        }
        return found.completeOnTimeout(Optional.empty(), SEARCH_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static CompletionStage<Optional<ActorRef<ReplicaCommand>>> ask(
            Member member,
            ActorSystem<?> system,
            Function<ActorRef<TransferMessage.TakeOverAnswer>, TransferMessage.TakeOver> request) {
        return system.classicSystem()
                .actorSelection(member.address() + "/system/" + NAME)
                .resolveOne(ASK_LIMIT)
                .thenCompose(takers -> AskPattern.<TransferMessage.TakeOver, TransferMessage.TakeOverAnswer>ask(
                        Adapter.toTyped(takers), request::apply, ASK_LIMIT, system.scheduler()))
                .handle((answer, failure) ->
                        failure == null && answer.stays() ? Optional.of(answer.taker()) : Optional.empty());
    }
}
