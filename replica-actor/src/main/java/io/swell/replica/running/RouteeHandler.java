package io.swell.replica.running;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.Identify;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.Patterns;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.factory.HandlerTypes;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.timer.SameThread;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A handler whose requests are the messages of an actor's own protocol. Replies do not pass through it.
 *
 * @param <M> class of the actor's messages
 */
public final class RouteeHandler<M> implements RequestHandler<Object, Done>, AskingHandler, HandlerTypes.Source {

    /** In which the group routers of other nodes hear that a routee has gone: more than two rounds of the receptionist's gossip. */
    private static final Duration DEREGISTRATION = Duration.ofSeconds(5);

    /** The replica ends the wait earlier, at its {@code graceful-shutdown-timeout}. */
    private static final Duration LONGEST_MAILBOX = Duration.ofDays(1);

    private final Class<?> messageType;
    private final Routee<M> routee;
    private final HostedActor<M> actor;
    private final ActorSystem<?> system;
    private final Duration replyTimeout;

    private volatile boolean isRegistered;

    public RouteeHandler(Class<? extends M> messageType, Routee<M> routee, ActorSystem<?> system) {
        this.messageType = MethodType.methodType(messageType).wrap().returnType();
        this.routee = routee;
        this.actor = new HostedActor<>(routee);
        this.system = system;
        this.replyTimeout = system.settings().config().getDuration("swell.handle.request-timeout");
    }

    @Override
    public Optional<HandlerTypes> types() {
        return Optional.of(new HandlerTypes(messageType, Done.class));
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        // A protocol in Java is seldom sealed, but its messages are usually nested beside it.
        Stream.of(messageType.getNestMembers())
                .filter(messageType::isAssignableFrom)
                .forEach(PayloadFormat.get(system)::declare);
        return actor.start(context).thenRun(() -> routee.serviceKey().ifPresent(this::register));
    }

    private <T> void register(ServiceKey<T> key) {
        isRegistered = true;
        system.receptionist().tell(Receptionist.register(key, actor.ref().<T>unsafeUpcast()));
    }

    @Override
    @SuppressWarnings("unchecked") // its class has been checked
    public CompletionStage<Done> handle(Object request, RequestContext context) throws UnreadableRequest {
        if (!messageType.isInstance(request)) {
            throw new UnreadableRequest("its actor takes " + messageType.getName() + ", not "
                    + request.getClass().getName());
        }
        M message = (M) request;
        ActorRef<Object> sender = routee.isClassic() ? senderOf(context) : null;
        Optional<Routee.ReplyTo<M>> replyTo = routee.replyToOf(message);
        if (replyTo.isPresent()) {
            return untilReply(
                    replyTo.get().ref(), replyTo.get().replace().andThen(copy -> sentBy(sender, copy)), context);
        } else if (sender != null && routee.repliesToSender()) {
            return untilReply(sender, watched -> sentBy(watched, message), context);
        }
        return actor.tell(sentBy(sender, message), context);
    }

    @SuppressWarnings("unchecked") // only a classic actor has a sender, and it takes any object
    private M sentBy(@Nullable ActorRef<Object> sender, M message) {
        return sender == null ? message : (M) new ClassicActor.Sent(message, sender);
    }

    private static @Nullable ActorRef<Object> senderOf(RequestContext context) {
        return context instanceof ActiveRequest request
                ? request.execute().routed().flatMap(Routed::sender).orElse(null)
                : null;
    }

    /** A message has no deadline, so a reply that never comes would keep its slot for ever. */
    private CompletionStage<Done> untilReply(
            ActorRef<Object> replyTo, Function<ActorRef<Object>, M> message, RequestContext context) {
        CompletionStage<Done> replied =
                actor.ask(end -> message.apply(WatchedReplyTo.of(replyTo, () -> end.tell(Done.done()))), context);
        Cancellable timer =
                system.scheduler().scheduleOnce(replyTimeout, () -> endAsk(context), system.executionContext());
        replied.handleAsync((done, failure) -> timer.cancel(), SameThread.INSTANCE);
        return replied;
    }

    @Override
    public void endAsk(RequestContext request) {
        actor.endAsk(request);
    }

    /** No handle knows the messages of group routers, so the drain has not waited for them. */
    @Override
    public CompletionStage<Void> stop() {
        if (!isRegistered || actor.hasEnded()) {
            return actor.stop();
        }
        deregister(routee.serviceKey().orElseThrow());
        // Akka's scheduler may have ended with the process.
        return new CompletableFuture<Done>()
                .completeOnTimeout(Done.done(), DEREGISTRATION.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(heard -> Patterns.ask(Adapter.toClassic(actor.ref()), new Identify(this), LONGEST_MAILBOX))
                .handle((emptied, failure) -> Done.done())
                .thenCompose(emptied -> actor.stop());
    }

    private <T> void deregister(ServiceKey<T> key) {
        system.receptionist().tell(Receptionist.deregister(key, actor.ref().<T>unsafeUpcast()));
    }
}
