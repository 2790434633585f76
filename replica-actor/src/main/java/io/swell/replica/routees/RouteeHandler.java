package io.swell.replica.routees;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.StatusReply;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.Delivery.Letter;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.factory.HandlerTypes;
import io.swell.replica.pace.Visit.Until;
import io.swell.replica.replies.ReplyFields;
import io.swell.replica.replies.ReplyWay;
import io.swell.replica.replies.RouteeReplies;
import io.swell.replica.replies.WatchedReplyTo;
import io.swell.replica.turns.ClassicActor;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.transport.ReplyRef;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A handler whose requests are the messages of an actor's own protocol. Only the replies to calls in JSON pass through it.
 *
 * @param <M> class of the actor's messages
 */
public final class RouteeHandler<M> implements RequestHandler<Object, Done>, AskingHandler, HandlerTypes.Source {

    /** In which the group routers of other nodes hear that a routee has gone: more than two rounds of the receptionist's gossip. */
    private static final Duration DEREGISTRATION = Duration.ofSeconds(5);

    private final Class<?> messageType;
    private final Routee<M> routee;
    private final HostedActor<M> actor;
    private final ActorSystem<?> system;
    private final int poolSize;

    private volatile boolean isRegistered;
    private @Nullable CompletionStage<Void> leftGroups;

    /** Null outside of a replica. */
    private volatile @Nullable MessageNotes notes;

    private volatile @Nullable RouteeReplies replies;

    public RouteeHandler(Class<? extends M> messageType, Routee<M> routee, ActorSystem<?> system) {
        this(messageType, () -> routee, system);
    }

    /** If {@code latest} changes, the actor starts anew with that behavior before its next message. */
    public RouteeHandler(Class<? extends M> messageType, Supplier<Routee<M>> latest, ActorSystem<?> system) {
        this(messageType, latest, 0, system);
    }

    /** The same for an actor that replaces a pool of this size. */
    public RouteeHandler(
            Class<? extends M> messageType, Supplier<Routee<M>> latest, int poolSize, ActorSystem<?> system) {
        this(messageType, latest.get(), new HostedActor<>(latest), poolSize, system);
    }

    RouteeHandler(
            Class<? extends M> messageType,
            Routee<M> routee,
            HostedActor<M> actor,
            int poolSize,
            ActorSystem<?> system) {
        this.messageType = MethodType.methodType(messageType).wrap().returnType();
        this.routee = routee;
        this.actor = actor;
        this.system = system;
        this.poolSize = poolSize;
    }

    public RouteeTraits traits() {
        return new RouteeTraits(poolSize);
    }

    @Override
    public Optional<HandlerTypes> types() {
        return Optional.of(new HandlerTypes(messageType, Done.class));
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        BiConsumer<String, String> found = (type, finding) -> {
            if (context instanceof SpawningContext own) {
                own.host().tell(new ReplicaNews.OnlyLocal(own.replica(), type, finding));
            }
        };
        RouteeReplies way = new RouteeReplies(context.replica().deployment(), actor.isOfLocalPool(), system, found);
        replies = way;
        if (context instanceof SpawningContext own) {
            MessageNotes kept = new MessageNotes(
                    findings -> own.host().tell(new ReplicaNews.Findings(own.replica(), findings)),
                    new ReplicaLog(own.replica().toString()));
            notes = kept;
            UnhandledListener.follow(
                    Adapter.toClassic(
                            actor.isOfLocalPool() ? actor.ref() : own.actor().getSelf()),
                    kept,
                    system);
        }
        CompletionStage<Void> ready = actor.start(context);
        actor.inbox().repliesThrough(way.outbox());
        actor.inbox()
                .pullWith((message, sender, onReply) -> letterOf(
                        message,
                        true,
                        null,
                        routee.isClassic() && sender instanceof akka.actor.ActorRef from ? Adapter.toTyped(from) : null,
                        onReply));
        return ready.thenRun(() -> routee.serviceKey().ifPresent(this::register));
    }

    private <T> void register(ServiceKey<T> key) {
        isRegistered = true;
        system.receptionist().tell(Receptionist.register(key, actor.ref().<T>unsafeUpcast()));
    }

    @Override
    public CompletionStage<Done> handle(Object request, RequestContext context) {
        Execute execute = context instanceof ActiveRequest own ? own.execute() : null;
        boolean isShared = execute == null || execute.request().local() != null;
        ActorRef<HandleCommand> farHandle =
                execute == null || execute.replyTo().path().address().hasLocalScope() ? null : execute.replyTo();
        MessageRun run = request instanceof MessageRun several
                ? several
                : MessageRun.ofOne(
                        request,
                        execute == null
                                ? null
                                : execute.routed().flatMap(Routed::sender).orElse(null));
        return actor.inbox()
                .deliver(
                        context,
                        run.size(),
                        (i, onReply) -> letterOf(
                                run.message(i),
                                isShared,
                                farHandle,
                                routee.isClassic() ? run.sender(i) : null,
                                onReply));
    }

    /**
     * Delivers a message from JSON, whose caller is no actor, and answers with the first reply. A classic actor gets a sender too, but need not
     * use it. Without a reply, the answer is {@link Done}.
     */
    public CompletionStage<Object> ask(Object read, RequestContext context) throws ReflectiveOperationException {
        CompletableFuture<Object> reply = new CompletableFuture<>();
        ActorRef<Object> replyTo = ReplyRef.completing(reply, system);
        ReplyFields fields = ReplyFields.of(read);
        boolean awaitsReply = !fields.emptyReplyTos(read).isEmpty();
        Object message = awaitsReply ? fields.withReplyTo(read, replyTo) : read;
        ActorRef<Object> sender = routee.isClassic() ? replyTo : null;
        context.onAbandoned(() -> reply.completeExceptionally(Delivery.noReply()));
        return actor.inbox()
                .deliver(context, 1, (i, onReply) -> letterOf(message, false, null, sender, onReply))
                .whenComplete((done, failure) -> {
                    if (failure != null || !awaitsReply) {
                        reply.complete(Done.done());
                    }
                })
                .thenCompose(done -> reply)
                .thenApply(value -> value instanceof StatusReply<?> status ? status.getValue() : value);
    }

    /** Watches the {@code replyTo} that the program has named, or else all references to which a reply may go. */
    @SuppressWarnings("unchecked") // its class has been checked
    private Letter letterOf(
            Object sent,
            boolean isShared,
            @Nullable ActorRef<HandleCommand> farHandle,
            @Nullable ActorRef<Object> sender,
            Consumer<@Nullable Throwable> onReply)
            throws UnreadableRequest, IllegalAccessException {
        if (!messageType.isInstance(sent)) {
            throw new UnreadableRequest("its actor takes " + messageType.getName() + ", not "
                    + sent.getClass().getName());
        }
        ReplyWay way = new ReplyWay(
                Objects.requireNonNull(replies),
                farHandle == null ? null : new ReplyWay.Origin(sent.getClass(), farHandle));
        Routee.ReplyTo<M> named = routee.replyToOf((M) sent).orElse(null);
        if (named != null) {
            note(sent, null);
            Object copy = Objects.requireNonNull(
                    named.replace().apply(WatchedReplyTo.of(named.ref(), way, onReply)), "the message is null");
            return new Letter(
                    sender == null
                            ? copy
                            : new ClassicActor.Sent(copy, Objects.requireNonNull((ActorRef<Object>)
                                    WatchedReplyTo.unwatched(sender, way))),
                    sent,
                    Until.NAMED_REPLY);
        }
        ReplyFields fields = ReplyFields.of(sent);
        boolean hasReplyTo = fields.hasReplyTo(sent);
        Object copy = hasReplyTo || !isShared ? fields.withStandIns(sent, isShared, way, onReply) : null;
        Object watched = copy == null ? sent : copy;
        note(sent, fields.whyUnwatched(sent, hasReplyTo && copy == null, sender != null));
        if (sender != null) {
            // Classic code gives every message a sender, so without a cap only its replies show which ones are asks.
            boolean isNamed = routee.repliesToSender() && actor.inbox().isCapped();
            boolean isAsk = hasReplyTo || routee.repliesToSender() || isOfAsk(sender);
            return new Letter(
                    new ClassicActor.Sent(watched, WatchedReplyTo.of(sender, way, onReply)),
                    sent,
                    isNamed ? Until.NAMED_REPLY : isAsk ? Until.FOUND_REPLY : Until.POSSIBLE_REPLY);
        }
        return new Letter(watched, sent, hasReplyTo && copy != null ? Until.FOUND_REPLY : Until.END_OF_TURN);
    }

    /** The sender that {@link #ask} supplies has such a path too, but its caller may expect no reply. */
    private static boolean isOfAsk(ActorRef<Object> sender) {
        return !(Adapter.toClassic(sender) instanceof ReplyRef)
                && sender.path().parent().name().equals("temp");
    }

    private void note(Object message, @Nullable String whyUnwatched) {
        MessageNotes own = notes;
        if (own == null) {
            return;
        }
        if (whyUnwatched == null) {
            own.watched(message.getClass());
        } else {
            own.unwatched(message.getClass(), whyUnwatched);
        }
    }

    public void noteStaying(Class<?> message) {
        MessageNotes own = notes;
        if (own != null) {
            own.stays(message);
        }
    }

    public void noteBroadcast() {
        MessageNotes own = notes;
        if (own != null) {
            own.gotBroadcast();
        }
    }

    @Override
    public HostedActor<?> actor() {
        return actor;
    }

    @Override
    public CompletionStage<Void> stop() {
        return leaveGroups().thenCompose(left -> actor.stop());
    }

    /** Completes when the actor has had the last messages of group routers, which no handle knows. It deregisters only once. */
    public synchronized CompletionStage<Void> leaveGroups() {
        if (!isRegistered || actor.hasEnded()) {
            return CompletableFuture.completedFuture(null);
        }
        if (leftGroups == null) {
            deregister(routee.serviceKey().orElseThrow());
            // Akka's scheduler may have ended with the process.
            leftGroups = new CompletableFuture<Done>()
                    .completeOnTimeout(Done.done(), DEREGISTRATION.toMillis(), TimeUnit.MILLISECONDS)
                    .thenCompose(heard -> actor.catchUp());
        }
        return leftGroups;
    }

    private <T> void deregister(ServiceKey<T> key) {
        system.receptionist().tell(Receptionist.deregister(key, actor.ref().<T>unsafeUpcast()));
    }
}
