package io.swell.handle;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.routing.Nanos;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.TraceLimit;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Interceptors;
import io.swell.shared.trace.Tracing;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The actor that takes the place of a group router. It passes each message on to a {@link HandleActor} of its own. That is no child: like
 * a group router's, the messages must still arrive if this actor stops right after them.
 */
@InternalApi
public final class SpawnedRouter {

    private static final Tracing TRACING = Tracing.ofProcess();

    /** With any other error, the actor has had the message. */
    private static final Set<String> UNDELIVERED = Set.of(
            HandlerFailed.REQUEST_UNSENDABLE,
            HandlerFailed.REQUEST_TOO_LARGE,
            HandlerFailed.REQUEST_UNREADABLE,
            HandlerFailed.REPLICA_STOPPED,
            HandlerFailed.TRY_AGAIN);

    private final ActorSystem<?> system;
    private final akka.actor.ActorRef self;
    private final DeploymentId deployment;
    private final HandleLink link;
    private final List<CallInterceptor> interceptors;
    private final long timeoutNanos;
    private final TraceLimit warnings = new TraceLimit();

    private SpawnedRouter(ActorContext<?> context, DeploymentHandle<?, ?> handle, RouterOptions options) {
        this.system = context.getSystem();
        this.self = Adapter.toClassic(context.getSelf());
        this.deployment = handle.deployment();
        this.link = handle.link();
        link.belongTo(context.getSelf());
        this.interceptors = Interceptors.get(system).of(CallInterceptor.class);
        this.timeoutNanos = Nanos.of(Objects.requireNonNullElse(options.timeout, ChronoUnit.FOREVER.getDuration()));
        LateCalls.get(system);
        link.actor().tell(new RouterHandle.Open(self, Optional.ofNullable(options.key)));
    }

    /** Each actor with this behavior opens one handle. When it stops, that handle still delivers its messages. */
    public static <M> Behavior<M> create(Supplier<DeploymentHandle<M, ?>> handles, RouterOptions options) {
        return Behaviors.setup(context -> {
            SpawnedRouter router = new SpawnedRouter(context, handles.get(), options);
            return Behaviors.receive(
                    (same, message) -> {
                        router.onMessage(message, Adapter.toClassic(context).sender());
                        return Behaviors.same();
                    },
                    (same, signal) -> {
                        router.onSignal(signal);
                        return Behaviors.same();
                    });
        });
    }

    private void onMessage(Object message, akka.actor.ActorRef sender) {
        boolean hasSender = !sender.equals(system.classicSystem().deadLetters());
        RoutedMessage routed = new RoutedMessage(message, hasSender ? Adapter.toTyped(sender) : null);
        CallContext context = CallContext.random();
        if (interceptors.isEmpty()) {
            var unused = send(routed, context);
            return;
        }
        InterceptedCall call = InterceptedCall.run(interceptors, deployment, context);
        call.refusal()
                .ifPresent(refusal -> giveUp(routed, "an interceptor has refused it: " + Failures.message(refusal)));
        var unused = call.send(changed -> send(routed, changed)
                .thenApplyAsync(
                        outcome -> {
                            if (outcome instanceof Failure failure) {
                                throw new RequestFailure(failure, changed.requestId());
                            }
                            return outcome;
                        },
                        HandleThreads.threadsOf(system)));
    }

    private CompletableFuture<RequestOutcome> send(RoutedMessage routed, CallContext context) {
        Tracing.Step step = TRACING.call(deployment, context);
        CompletableFuture<RequestOutcome> ended = new CompletableFuture<>();
        step.endsWith(ended, outcome -> outcome instanceof Failure failure ? failure.message() : null);
        link.actor()
                .tell(new RouterHandle.Route(
                        routed, step.context(), link.nest(null, deployment, false), timeoutNanos, outcome -> {
                            if (outcome instanceof Failure failure && isGivenUp(failure)) {
                                giveUp(routed, failure.message());
                            }
                            ended.complete(outcome);
                        }));
        return ended;
    }

    /** A message that a replica has still runs when its handle stops. */
    private static boolean isGivenUp(Failure failure) {
        return failure instanceof HandlerFailed failed
                ? UNDELIVERED.contains(failed.errorType())
                : !(failure instanceof RequestOutcome.NotRunning && failure.begun());
    }

    /** Runs on the handle's thread too. */
    private void giveUp(RoutedMessage routed, String why) {
        akka.actor.ActorRef deadLetters = system.classicSystem().deadLetters();
        ActorRef<Object> sender = routed.sender();
        deadLetters.tell(
                new DeadLetter(routed.message(), sender == null ? deadLetters : Adapter.toClassic(sender), self),
                akka.actor.ActorRef.noSender());
        nextWarning().ifPresent(leftOut -> HandleLog.deadLetter(deployment, routed.message(), why, leftOut));
    }

    private synchronized OptionalLong nextWarning() {
        return warnings.next(System.nanoTime());
    }

    private void onSignal(Signal signal) {
        if (signal instanceof PostStop || signal instanceof PreRestart) {
            link.close();
        }
    }
}
