package io.swell.handle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.routing.RoutedMessage;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Interceptors;
import io.swell.shared.trace.Tracing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The actor that takes the place of a group router. It passes each message on to the {@link HandleActor} of its group. That is no child: like
 * a group router's, the messages must still arrive if this actor stops right after them.
 */
@InternalApi
public final class SpawnedRouter extends RoutedMessage.Source {

    private static final Tracing TRACING = Tracing.ofProcess();

    private final ActorSystem<?> system;
    private final ActorRef<?> self;
    private final RouterGroup group;
    private final List<CallInterceptor> interceptors;

    private SpawnedRouter(ActorContext<?> context, RouterGroup group) {
        this.system = context.getSystem();
        this.self = context.getSelf();
        this.group = group;
        this.interceptors = Interceptors.get(system).of(CallInterceptor.class);
    }

    /** It can be spawned any number of times. */
    public static <M> Behavior<M> create(RouterGroups groups, DeploymentId deployment, RouterOptions options) {
        return Behaviors.setup(context -> {
            SpawnedRouter router = new SpawnedRouter(context, groups.join(context.getSelf(), deployment, options));
            return Behaviors.receive(
                    (same, message) -> {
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

    private void onMessage(Object message, akka.actor.ActorRef from) {
        Object sender = from.equals(system.classicSystem().deadLetters()) ? null : from;
        if (!interceptors.isEmpty()) {
            intercept(message, sender);
        } else if (TRACING.isOn()) {
            var unused = send(message, sender, CallContext.random());
        } else {
            group.send(new RoutedMessage(message, sender, this, null));
        }
    }

    private void intercept(Object message, @Nullable Object sender) {
        InterceptedCall call = InterceptedCall.run(interceptors, group.traits.deployment(), CallContext.random());
        call.refusal()
                .ifPresent(refusal -> group.giveUp(
                        message, sender, self, system, "an interceptor has refused it: " + Failures.message(refusal)));
        var unused = call.send(changed -> send(message, sender, changed)
                .thenApplyAsync(
                        outcome -> {
                            if (outcome instanceof Failure failure) {
                                throw new RequestFailure(failure, changed.requestId());
                            }
                            return outcome;
                        },
                        HandleThreads.threadsOf(system)));
    }

    private CompletableFuture<RequestOutcome> send(Object message, @Nullable Object sender, CallContext context) {
        Tracing.Step step = TRACING.call(group.traits.deployment(), context);
        CompletableFuture<RequestOutcome> ended = new CompletableFuture<>();
        step.endsWith(ended, outcome -> outcome instanceof Failure failure ? failure.message() : null);
        group.send(new RoutedMessage(message, sender, this, new RoutedMessage.Own(step.context(), ended::complete)));
        return ended;
    }

    @Override
    public void failed(RoutedMessage message, Failure why) {
        if (RouterGroup.isGivenUp(why)) {
            message.ownContext()
                    .thread()
                    .run(() -> group.giveUp(message.content(), message.sender(), self, system, why.message()));
        }
    }
}
