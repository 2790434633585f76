package io.swell.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.pattern.StatusReply;
import io.swell.replica.factory.HandlerTypes;
import io.swell.replica.routees.BehaviorHandler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The code of a deployment, as one method that turns a request into a response. Each replica has its own instance.
 *
 * <p>Methods are never called concurrently, and each call sees the changes of the previous one. They run on the
 * replicas' dispatcher and may block, but a replica that blocks in one request begins no other one; {@link
 * ReplicaContext#executor} runs several at a time. Anything thrown, including errors, fails only that request.
 *
 * <p>No setting makes the calls concurrent. Handlers rely on this guarantee to keep state in plain fields, and
 * breaking it gives wrong answers without a sign, whereas blocking is only slow, and is reported. For one object per
 * request at a time, set {@code max-ongoing-requests = 1} and run more replicas.
 *
 * @param <Q> class of the requests
 * @param <A> class of the responses
 */
public interface RequestHandler<Q, A> {

    /**
     * Called once, before the first request; the replica takes requests when the stage completes. If it fails, or this
     * throws, the replica cannot start, and the deployment shows why.
     */
    default CompletionStage<Void> start(ReplicaContext context) throws Exception {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Answers one request. Up to {@code max-ongoing-requests} stages may be incomplete at a time.
     *
     * @return completes with the response, which must not be null; {@code akka.Done} serves where there is no result
     */
    CompletionStage<A> handle(Q request, RequestContext context) throws Exception;

    /**
     * Checks whether this handler still works, such as its connection or device. Called every 10 seconds while the
     * replica runs; takes no slot. A replica whose check fails three times in a row, by a stage that fails or does not
     * complete, is replaced. Override it only if there is something to check.
     */
    default CompletionStage<Void> check() throws Exception {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Called exactly once if {@link #start} was called, even if that failed, to close what it opened. No request begins
     * afterwards. Normally the start and all requests have ended before; otherwise their callers have received a
     * failure. The replica waits for the stage at most {@code graceful-shutdown-timeout}, and not at all when its
     * process ends.
     */
    default CompletionStage<Void> stop() throws Exception {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Lets an actor with its own protocol and supervision answer the requests. Each replica spawns one, and has started when its setup has
     * returned. An exception that the actor does not handle fails that request, and restarts the actor. If it stops, the replica is replaced.
     *
     * <pre>{@code
     * record Quote(Order order, ActorRef<Price> replyTo) {}
     *
     * RequestHandler.ofBehavior(Order.class, Price.class, Quoter.create(), Quote::new)
     * }</pre>
     *
     * @param message creates the actor's message from a request and a {@code replyTo}, as in an ask; it stays in the replica's JVM
     */
    static <Q, A, M> RequestHandler<Q, A> ofBehavior(
            Class<Q> requestType, Class<A> responseType, Behavior<M> behavior, BiFunction<Q, ActorRef<A>, M> message) {
        return ofRoutee(requestType, responseType, Routee.of(behavior), message);
    }

    /** The same for an actor that replies with a {@link StatusReply}. An error fails the call. */
    static <Q, A, M> RequestHandler<Q, A> ofBehaviorWithStatus(
            Class<Q> requestType,
            Class<A> responseType,
            Behavior<M> behavior,
            BiFunction<Q, ActorRef<StatusReply<A>>, M> message) {
        return ofRouteeWithStatus(requestType, responseType, Routee.of(behavior), message);
    }

    /** The same for an actor that takes {@link BehaviorRequest}s, which also have the {@link RequestContext}. */
    static <Q, A> RequestHandler<Q, A> ofBehavior(
            Class<Q> requestType, Class<A> responseType, Behavior<BehaviorRequest<Q, A>> behavior) {
        return new BehaviorHandler<Q, A, BehaviorRequest<Q, A>, StatusReply<A>>(
                Optional.of(new HandlerTypes(requestType, responseType)),
                Routee.of(behavior),
                BehaviorRequest::new,
                BehaviorHandler::valueOf);
    }

    /**
     * The same without types. The replica can read a request from another node only if its class has an Akka serializer, or if a factory
     * class, a handle or {@code Swell.accept} names it in the replica's JVM.
     */
    static <Q, A> RequestHandler<Q, A> ofBehavior(Behavior<BehaviorRequest<Q, A>> behavior) {
        return new BehaviorHandler<Q, A, BehaviorRequest<Q, A>, StatusReply<A>>(
                Optional.empty(), Routee.of(behavior), BehaviorRequest::new, BehaviorHandler::valueOf);
    }

    /** As {@link #ofBehavior(Class, Class, Behavior, BiFunction)}, for an actor that is ready later, or that has a stop message. */
    static <Q, A, M> RequestHandler<Q, A> ofRoutee(
            Class<Q> requestType, Class<A> responseType, Routee<M> routee, BiFunction<Q, ActorRef<A>, M> message) {
        return new BehaviorHandler<Q, A, M, A>(
                Optional.of(new HandlerTypes(requestType, responseType)),
                routee,
                (request, context, replyTo) -> message.apply(request, replyTo),
                reply -> reply);
    }

    /** The same for an actor that replies with a {@link StatusReply}. An error fails the call. */
    static <Q, A, M> RequestHandler<Q, A> ofRouteeWithStatus(
            Class<Q> requestType,
            Class<A> responseType,
            Routee<M> routee,
            BiFunction<Q, ActorRef<StatusReply<A>>, M> message) {
        return new BehaviorHandler<Q, A, M, StatusReply<A>>(
                Optional.of(new HandlerTypes(requestType, responseType)),
                routee,
                (request, context, replyTo) -> message.apply(request, replyTo),
                BehaviorHandler::valueOf);
    }
}
