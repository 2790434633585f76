package io.swell.handle.handover;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.actor.RouterTraits;
import io.swell.handle.actor.TakerSearch;
import io.swell.handle.router.RouterGroup;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.threads.DefaultThreads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The actor with which a node takes the backlogs of nodes that stop, and spare copies of those of other nodes. */
public final class BacklogTakers {

    private final ActorContext<TransferMessage.TakeOver> context;
    private final Function<DeploymentId, ActorRef<HandleCommand>> newHandle;
    private final Map<RouterTraits, TakenMessages> sources = new HashMap<>();

    private BacklogTakers(
            ActorContext<TransferMessage.TakeOver> context, Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        this.context = context;
        this.newHandle = newHandle;
    }

    /** Starts the actor. The function spawns a {@code HandleActor}. */
    public static void start(
            ActorSystem<?> system,
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle,
            BooleanSupplier isLeaving) {
        system.systemActorOf(create(newHandle, isLeaving), TakerSearch.NAME, DefaultThreads.props());
    }

    static Behavior<TransferMessage.TakeOver> create(
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle, BooleanSupplier isLeaving) {
        return Behaviors.setup(context -> {
            BacklogTakers takers = new BacklogTakers(context, newHandle);
            return Behaviors.receive(TransferMessage.TakeOver.class)
                    .onAnyMessage(request -> takers.onRequest(request, isLeaving))
                    .onSignal(Terminated.class, ended -> takers.onEnded(ended.getRef()))
                    .onSignal(PostStop.class, stopped -> {
                        takers.sources.values().forEach(source -> source.group.link.close());
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private Behavior<TransferMessage.TakeOver> onRequest(TransferMessage.TakeOver request, BooleanSupplier isLeaving) {
        boolean stays = !isLeaving.getAsBoolean() && (!request.areSpare() || isFromMember(request));
        request.replyTo()
                .tell(new TransferMessage.TakeOverAnswer(
                        stays,
                        stays
                                ? spawnTaker(request, isLeaving)
                                : context.getSystem().deadLetters()));
        return Behaviors.same();
    }

    /** Akka would not report the end of any other node, or would report it at once. */
    private boolean isFromMember(TransferMessage.TakeOver request) {
        return TakerSearch.isUp(context.getSystem(), request.handle().path().address());
    }

    private ActorRef<ReplicaCommand> spawnTaker(TransferMessage.TakeOver request, BooleanSupplier isLeaving) {
        ActorSystem<?> system = context.getSystem();
        TakenMessages source = sources.computeIfAbsent(
                new RouterTraits(request.deployment(), request.timeoutNanos(), null, null),
                traits -> new TakenMessages(
                        new RouterGroup(traits, LastingNode.get(system), newHandle), system, context.getSelf()));
        ActorRef<ReplicaCommand> taker = request.areSpare()
                ? Adapter.toTyped(Adapter.actorOf(
                        context,
                        CopyHolder.props(request, source, isLeaving).withDispatcher(DefaultThreads.DISPATCHER)))
                : context.spawnAnonymous(BacklogTaker.create(request, source));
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
}
