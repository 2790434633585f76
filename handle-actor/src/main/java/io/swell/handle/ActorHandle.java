package io.swell.handle;

import akka.actor.typed.ActorRef;
import akka.pattern.StatusReply;
import java.util.Objects;

/**
 * The messages of a handle that an actor spawns as its child, with {@code Swell.handleBehavior}. They stay in their JVM.
 *
 * <pre>{@code
 * ActorRef<ActorHandle<Order, Price>> prices = context.spawn(swell.handleBehavior("prices", Order.class, Price.class), "prices");
 * prices.tell(new ActorHandle.Call<>(order, replyTo));
 * }</pre>
 *
 * @param <Req> type of the requests
 * @param <Res> type of the responses
 */
public sealed interface ActorHandle<Req, Res> {

    /**
     * Calls the deployment. It is answered once: with the response, or with the error of {@link DeploymentHandle#call(CallOptions,
     * Object)}, which is usually a {@link RequestFailure}. That also holds if the handle stops before or after it was sent. But Akka can
     * drop a message that is sent while its actor is stopping, so give an ask a timeout.
     *
     * <p>If it is created inside {@code RequestContext.within}, it inherits from that request like any nested call.
     */
    record Call<Req, Res>(Req request, CallOptions options, ActorRef<? super StatusReply<Res>> replyTo)
            implements ActorHandle<Req, Res> {

        public Call {
            Objects.requireNonNull(request, "a request must not be null");
            Objects.requireNonNull(options, "options must not be null");
            Objects.requireNonNull(replyTo, "replyTo must not be null");
            options = options.withOriginOfThread();
        }

        /** With the default options. */
        public Call(Req request, ActorRef<? super StatusReply<Res>> replyTo) {
            this(request, CallOptions.defaults(), replyTo);
        }
    }

    /** Cancels this handle's open calls that have this {@linkplain CallOptions#withRequestId request id}. They fail with {@code CANCELLED}. */
    record Cancel<Req, Res>(String requestId) implements ActorHandle<Req, Res> {

        public Cancel {
            Objects.requireNonNull(requestId, "requestId must not be null");
        }
    }
}
