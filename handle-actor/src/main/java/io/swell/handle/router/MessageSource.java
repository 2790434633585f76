package io.swell.handle.router;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.swell.handle.CallInterceptor;
import io.swell.handle.RequestFailure;
import io.swell.handle.actor.HandleThreads;
import io.swell.handle.calls.InterceptedCall;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Interceptors;
import io.swell.shared.trace.Tracing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What passes messages through the interceptors to the handle of its {@link RouterGroup}, and makes dead letters of those that are given up. */
abstract class MessageSource extends RoutedMessage.Source {

    private static final Tracing TRACING = Tracing.ofProcess();

    final ActorSystem<?> system;

    /** Is named in dead letters. */
    final ActorRef<?> self;

    final RouterGroup group;
    private final List<CallInterceptor> interceptors;

    MessageSource(ActorSystem<?> system, ActorRef<?> self, RouterGroup group) {
        this.system = system;
        this.self = self;
        this.group = group;
        this.interceptors = Interceptors.get(system).of(CallInterceptor.class);
    }

    /** What must run at the end of the message that is being sent; null for nothing. */
    abstract @Nullable Runnable atItsEnd();

    /** @param key one of the {@code MessageKeys} */
    final void send(Object message, @Nullable Object sender, boolean isBroadcast, long key) {
        if (!interceptors.isEmpty()) {
            intercept(message, sender, isBroadcast, key);
        } else if (isBroadcast || TRACING.isOn()) {
            var _ = sendAlone(message, sender, isBroadcast, key, CallContext.random());
        } else {
            group.send(routed(message, sender, null, key));
        }
    }

    private RoutedMessage routed(Object message, @Nullable Object sender, RoutedMessage.@Nullable Own own, long key) {
        return RoutedMessage.of(message, sender, this, own, key).releasing(atItsEnd());
    }

    private void intercept(Object message, @Nullable Object sender, boolean isBroadcast, long key) {
        InterceptedCall call = InterceptedCall.run(interceptors, group.traits.deployment(), CallContext.random());
        call.refusal().ifPresent(refusal -> refused(message, sender, refusal));
        var _ = call.send(changed -> sendAlone(message, sender, isBroadcast, key, changed)
                .thenApplyAsync(
                        outcome -> {
                            if (outcome instanceof Failure failure) {
                                throw new RequestFailure(failure, changed.requestId());
                            }
                            return outcome;
                        },
                        HandleThreads.threadsOf(system)));
    }

    /** An interceptor has refused the message. */
    void refused(Object message, @Nullable Object sender, Throwable why) {
        group.giveUp(message, sender, self, system, "an interceptor has refused it: " + Failures.message(why));
    }

    private CompletableFuture<RequestOutcome> sendAlone(
            Object message, @Nullable Object sender, boolean isBroadcast, long key, CallContext context) {
        Tracing.Step step = TRACING.call(group.traits.deployment(), context);
        CompletableFuture<RequestOutcome> ended = new CompletableFuture<>();
        step.endsWith(ended, outcome -> outcome instanceof Failure failure ? failure.message() : null);
        group.send(routed(message, sender, new RoutedMessage.Own(step.context(), ended::complete, isBroadcast), key));
        return ended;
    }

    @Override
    public void failed(RoutedMessage message, Failure why) {
        if (RouterGroup.isGivenUp(message, why)) {
            message.ownContext()
                    .thread()
                    .run(() -> group.giveUp(message.content(), message.sender(), self, system, why.message()));
        }
    }
}
