package io.swell.handle.router;

import akka.actor.AutoReceivedMessage;
import akka.actor.DeadLetterSuppression;
import akka.actor.Deploy;
import akka.actor.Kill;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.routing.Broadcast;
import akka.routing.ConsistentHashingRouter.ConsistentHashable;
import akka.routing.ConsistentHashingRouter.ConsistentHashableEnvelope;
import akka.routing.GetRoutees;
import akka.routing.RouterEnvelope;
import akka.routing.RouterManagementMesssage;
import io.swell.handle.RouterOptions;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.RouterHandle;
import io.swell.handle.intake.Intake;
import io.swell.handle.intake.IntakeQueue;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.WaitingMemory;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The actor that takes the place of a group router. It passes each message on to the {@link HandleActor} of its group. That is no child: like
 * a group router's, the messages must still arrive if this actor stops right after them.
 */
public final class SpawnedRouter extends MessageSource {

    private enum Finished implements DeadLetterSuppression {
        INSTANCE
    }

    private final akka.actor.ActorRef deadLetters;

    private final Predicate<Object> isStopMessage;
    private final boolean isClassic;

    /** Null unless the program has asked for an order by key. */
    private final @Nullable Function<Object, ?> orderKey;

    private boolean isFinishing;

    /** Null if the program has chosen the mailbox. */
    private @Nullable IntakeQueue mailbox;

    /** For a local pool, which opens envelopes itself. */
    SpawnedRouter(
            ActorSystem<?> system,
            ActorRef<?> self,
            RouterGroup group,
            boolean isClassic,
            @Nullable Function<Object, ?> orderKey) {
        this(system, self, group, isClassic, orderKey, _ -> false);
    }

    private SpawnedRouter(
            ActorSystem<?> system,
            ActorRef<?> self,
            RouterGroup group,
            boolean isClassic,
            @Nullable Function<Object, ?> orderKey,
            Predicate<Object> isStopMessage) {
        super(system, self, group);
        this.isClassic = isClassic;
        this.orderKey = orderKey;
        this.isStopMessage = isStopMessage;
        this.deadLetters = system.classicSystem().deadLetters();
    }

    /** It can be spawned any number of times. */
    public static <M> Behavior<M> create(
            RouterGroups groups,
            DeploymentId deployment,
            RouterOptions options,
            boolean isClassic,
            Predicate<Object> isStopMessage) {
        return Behaviors.setup(context -> {
            SpawnedRouter router = new SpawnedRouter(
                    context.getSystem(),
                    context.getSelf(),
                    groups.join(context.getSelf(), deployment, options),
                    isClassic,
                    options.orderKey,
                    isStopMessage);
            router.guard(Adapter.toClassic(context), Intake::ofHandles);
            return Behaviors.receive(
                    (same, message) -> {
                        if (message instanceof Finished) {
                            return Behaviors.stopped();
                        }
                        router.onMessage(message, Adapter.toClassic(context).sender());
                        return Behaviors.same();
                    },
                    (same, signal) -> {
                        if (signal instanceof PostStop || signal instanceof PreRestart) {
                            groups.leave(router.self, router.group);
                        }
                        return Behaviors.same();
                    });
        });
    }

    /** The same router for a classic parent. */
    public static <M> Props props(Behavior<M> router) {
        return Adapter.props(() -> router).withMailbox(RouterMailbox.ID).withDeploy(Deploy.local());
    }

    /** From now on, the messages for this actor count against that memory as soon as they are sent. */
    void guard(akka.actor.ActorContext actor, Function<ActorSystem<?>, WaitingMemory> memory) {
        Intake intake = new Intake(group.traits.deployment(), group.link, memory);
        mailbox = IntakeQueue.install(actor, intake, new IntakeQueue.Owner() {
            @Override
            public boolean counts(Object message) {
                return !(isForRouter(message)
                        || message instanceof AutoReceivedMessage
                        || message instanceof DeadLetterSuppression);
            }

            @Override
            public void refuse(Object message, akka.actor.ActorRef sender) {
                group.giveUp(
                        message,
                        senderOf(sender),
                        self,
                        system,
                        intake.refusal().message());
            }
        });
    }

    @Override
    @Nullable
    Runnable atItsEnd() {
        return mailbox == null ? null : mailbox.takeRoom();
    }

    private void onMessage(Object message, akka.actor.ActorRef from) {
        Object sender = senderOf(from);
        if (message instanceof GetRoutees) {
            group.link.actor().tell(new HandleActor.ListRoutees(all -> from.tell(all, Adapter.toClassic(self))));
        } else if (isForRouter(message)) {
            onEnvelope(message, sender);
        } else {
            route(message, sender, false);
        }
    }

    @SuppressWarnings("ReferenceEquality") // it spares the comparison of paths
    @Nullable
    Object senderOf(akka.actor.@Nullable ActorRef from) {
        return from == deadLetters || deadLetters.equals(from) ? null : from;
    }

    private static boolean isForRouter(Object message) {
        return (message instanceof RouterEnvelope && !(message instanceof ConsistentHashableEnvelope))
                || message instanceof RouterManagementMesssage;
    }

    private void onEnvelope(Object envelope, @Nullable Object sender) {
        if (!(envelope instanceof Broadcast broadcast)) {
            refuse(
                    envelope,
                    sender,
                    envelope instanceof RouterEnvelope
                            ? "the only envelopes that a router opens are Broadcast and ConsistentHashableEnvelope"
                            : "Swell starts and stops the replicas, so a router takes no commands that change them; use swell scale");
            return;
        }
        Object content = broadcast.message();
        if (content == null || isForRouter(content)) {
            refuse(envelope, sender, "a Broadcast must contain a message for the actors");
        } else if (content instanceof Kill) {
            refuse(envelope, sender, "the replicas also serve other routers, so a router does not kill them");
        } else if (content instanceof PoisonPill || isStopMessage.test(content)) {
            finish();
        } else {
            route(content, sender, true);
        }
    }

    /** Ends this router after its messages, as a pool ends with its last routee. The replicas serve other routers too, and stay. */
    private void finish() {
        isFinishing = true;
        group.link
                .actor()
                .tell(new RouterHandle.Finish(this, () -> self.unsafeUpcast().tell(Finished.INSTANCE)));
    }

    void refuse(Object message, @Nullable Object sender, String why) {
        group.countFailure(RequestOutcome.HandlerFailed.REQUEST_UNSENDABLE, why);
        group.giveUp(message, sender, self, system, why);
    }

    void route(Object message, @Nullable Object sender, boolean isBroadcast) {
        if (isFinishing) {
            refuse(message, sender, "its router was told to stop before it");
            return;
        }
        Object content =
                message instanceof ConsistentHashableEnvelope envelope && !isBroadcast ? envelope.message() : message;
        long key;
        try {
            key = isBroadcast ? MessageKeys.NONE : keyOf(message, content);
        } catch (RuntimeException e) {
            refuse(message, sender, "its key cannot be read: " + e);
            return;
        }
        send(content, sender, isBroadcast, key);
    }

    private long keyOf(Object message, Object content) {
        if (orderKey != null) {
            return MessageKeys.forOrder(orderKey.apply(content));
        }
        return hasHashKey(message) ? HashKeys.of((ConsistentHashable) message, system) : MessageKeys.NONE;
    }

    /** Whether it goes to the actor of its key. A typed router of Akka's ignores a key that the message itself has. */
    boolean hasHashKey(Object message) {
        return orderKey == null
                && (isClassic ? message instanceof ConsistentHashable : message instanceof ConsistentHashableEnvelope);
    }
}
