package io.swell.handle;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.TransferMessage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The actor with which a node takes the backlogs of nodes that stop, and the search for such a node. */
@InternalApi
public final class BacklogTakers {

    private static final String NAME = "swell-backlog-takers";
    private static final int MOST_ASKED = 16;

    /** For one node's answer. A stop has 5 s for its hand-over. */
    private static final Duration ASK_LIMIT = Duration.ofSeconds(1);

    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(2);

    private final ActorContext<TransferMessage.TakeOver> context;
    private final Function<DeploymentId, ActorRef<HandleCommand>> newHandle;
    private final Map<RouterGroup.Traits, TakenMessages> sources = new HashMap<>();

    private BacklogTakers(
            ActorContext<TransferMessage.TakeOver> context, Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        this.context = context;
        this.newHandle = newHandle;
    }

    /** Starts the actor. The function spawns a {@link HandleActor}. */
    public static void start(
            ActorSystem<?> system,
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle,
            BooleanSupplier isLeaving) {
        system.systemActorOf(create(newHandle, isLeaving), NAME, Props.empty());
    }

    static Behavior<TransferMessage.TakeOver> create(
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle, BooleanSupplier isLeaving) {
        return Behaviors.setup(context -> {
            BacklogTakers takers = new BacklogTakers(context, newHandle);
            return Behaviors.receive(TransferMessage.TakeOver.class)
                    .onAnyMessage(request -> takers.onRequest(request, !isLeaving.getAsBoolean()))
                    .onSignal(Terminated.class, ended -> takers.onEnded(ended.getRef()))
                    .onSignal(PostStop.class, stopped -> {
                        takers.sources.values().forEach(source -> source.group.link.close());
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private Behavior<TransferMessage.TakeOver> onRequest(TransferMessage.TakeOver request, boolean stays) {
        request.replyTo()
                .tell(new TransferMessage.TakeOverAnswer(
                        stays, stays ? spawnTaker(request) : context.getSystem().deadLetters()));
        return Behaviors.same();
    }

    private ActorRef<ReplicaCommand> spawnTaker(TransferMessage.TakeOver request) {
        ActorSystem<?> system = context.getSystem();
        TakenMessages source = sources.computeIfAbsent(
                new RouterGroup.Traits(request.deployment(), request.timeoutNanos(), null, null),
                traits -> new TakenMessages(
                        new RouterGroup(traits, LastingNode.get(system), newHandle), system, context.getSelf()));
        ActorRef<ReplicaCommand> taker = context.spawnAnonymous(BacklogTaker.create(request, source));
        source.group.routers.add(Adapter.toClassic(taker));
        context.watch(taker);
        return taker;
    }

    /** A handle is closed after its last taker. */
    private Behavior<TransferMessage.TakeOver> onEnded(ActorRef<?> taker) {
        for (TakenMessages source : List.copyOf(sources.values())) {
            if (source.group.routers.remove(Adapter.toClassic(taker)) && source.group.routers.isEmpty()) {
                sources.remove(source.group.traits);
                source.group.link.close();
            }
        }
        return Behaviors.same();
    }

    static boolean isUp(ActorSystem<?> system, Address node) {
        return Cluster.get(system)
                .state()
                .members()
                .exists(it -> it.address().equals(node) && it.status().equals(MemberStatus.up()));
    }

    /** Asks one node after the other. The youngest comes first, since a rolling update has replaced it already. */
    static CompletionStage<Optional<ActorRef<ReplicaCommand>>> find(
            ActorSystem<?> system,
            Set<Address> except,
            Function<ActorRef<TransferMessage.TakeOverAnswer>, TransferMessage.TakeOver> request) {
        Cluster cluster = Cluster.get(system);
        Set<Member> unreachable = cluster.state().getUnreachable();
        List<Member> others = DataCenter.of(system)
                .members()
                .filter(it -> it.status().equals(MemberStatus.up())
                        && !it.equals(cluster.selfMember())
                        && !except.contains(it.address())
                        && !unreachable.contains(it))
                .sorted(Comparator.comparing((Member it) -> it.hasRole("handle"))
                        .thenComparingInt(Member::upNumber)
                        .reversed())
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
