package io.swell.equivalence;

import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.setup;
import static io.swell.equivalence.Feature.typed;
import static io.swell.equivalence.TypedActors.SOON;
import static io.swell.equivalence.TypedActors.noted;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DeathPactException;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.equivalence.Protocol.Ask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Akka's chapter on the fault tolerance of typed actors. */
final class TypedFailures {

    private TypedFailures() {}

    /** Counts its messages, and throws or stops on demand. */
    private static Behavior<Object> counter(Trace trace) {
        return Behaviors.setup(context -> {
            trace.actor("set up");
            AtomicInteger count = new AtomicInteger();
            return Behaviors.receive(Object.class)
                    .onMessage(Ask.class, ask -> switch (ask.text()) {
                        case "throw" -> throw new IllegalStateException("on demand");
                        case "refuse" -> throw new IllegalArgumentException("on demand");
                        case "assert" -> throw new AssertionError("on demand");
                        case "stop" -> Behaviors.stopped();
                        default -> ask.answer(count.incrementAndGet());
                    })
                    .onSignal(PreRestart.class, signal -> noted(trace, "PreRestart"))
                    .onSignal(PostStop.class, signal -> noted(trace, "PostStop"))
                    .build();
        });
    }

    private static Behavior<Object> restarting(Behavior<Object> behavior) {
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.restart());
    }

    static Feature isRestarted() {
        return typed(trace -> restarting(counter(trace)))
                .whenSent("a", "b", "throw", "c")
                .shows("actor: set up", "actor: PreRestart", "actor: set up", "caller: 1", "caller: 2", "caller: 1");
    }

    static Feature isRestartedAfterAnError() {
        return typed(trace -> Behaviors.supervise(counter(trace))
                        .onFailure(AssertionError.class, SupervisorStrategy.restart()))
                .whenSent("a", "assert", "b")
                .shows("actor: set up", "actor: PreRestart", "actor: set up", "caller: 1", "caller: 1");
    }

    static Feature isResumed() {
        return typed(trace -> Behaviors.supervise(counter(trace)).onFailure(SupervisorStrategy.resume()))
                .whenSent("a", "throw", "b")
                .shows("actor: set up", "caller: 1", "caller: 2");
    }

    static Feature hasASupervisorForEachException() {
        return typed(trace -> restarting(Behaviors.supervise(counter(trace))
                        .onFailure(IllegalArgumentException.class, SupervisorStrategy.resume())))
                .whenSent("a", "refuse", "b", "throw", "c")
                .shows("actor: set up", "actor: PreRestart", "actor: set up", "caller: 1", "caller: 2", "caller: 1");
    }

    static Feature getsItsMessagesAfterABackOff() {
        return typed(trace -> Behaviors.supervise(counter(trace))
                        .onFailure(SupervisorStrategy.restartWithBackoff(SOON, SOON, 0)))
                .whenSent("a", "throw", "b", "c")
                .shows("actor: set up", "actor: PreRestart", "actor: set up", "caller: 1", "caller: 1", "caller: 2");
    }

    static Feature isSetUpAgainAfterABackOff() {
        return typed(trace -> Behaviors.supervise(failingOnce(trace))
                        .onFailure(SupervisorStrategy.restartWithBackoff(SOON, SOON, 0)))
                .whenSent("a")
                .shows("actor: fails", "actor: set up", "caller: 1");
    }

    private static Behavior<Object> failingOnce(Trace trace) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        return Behaviors.setup(context -> {
            if (!hasFailed.getAndSet(true)) {
                trace.actor("fails");
                throw new IllegalStateException("at the first start");
            }
            return counter(trace);
        });
    }

    static Feature supervisesEachOfItsBehaviorsOnce() {
        return typed(trace -> supervisedAgain(trace, 0))
                .whenSent("a", "b", "throw", "c")
                .shows("caller: 0", "caller: 1", "actor: PreRestart", "caller: 2");
    }

    private static Behavior<Object> supervisedAgain(Trace trace, int count) {
        return restarting(Behaviors.receive(Object.class)
                .onMessage(Ask.class, ask -> {
                    if (ask.is("throw")) {
                        throw new IllegalStateException("on demand");
                    }
                    ask.answer(count);
                    return supervisedAgain(trace, count + 1);
                })
                .onSignal(PreRestart.class, signal -> noted(trace, "PreRestart"))
                .build());
    }

    static Feature losesItsChildrenAtARestart() {
        return typed(trace -> restarting(Behaviors.setup(context -> {
                    context.spawn(TypedActors.traceStop(trace), "only");
                    return counter(trace);
                })))
                .whenSent("throw", "a")
                .shows("actor: set up", "actor: PreRestart", "child: stopped", "actor: set up", "caller: 1");
    }

    static Feature keepsItsChildrenAtARestart() {
        return setup((context, trace) -> {
                    ActorRef<Object> child = context.spawnAnonymous(TypedActors.traceStop(trace));
                    return Behaviors.supervise(onAsk(ask -> {
                                if (ask.is("throw")) {
                                    throw new IllegalStateException("on demand");
                                }
                                child.tell(ask);
                                return Behaviors.same();
                            }))
                            .onFailure(SupervisorStrategy.restart().withStopChildren(false));
                })
                .whenSent("throw", "a")
                .shows("caller: the child is there");
    }

    static Feature losesItsTimersAtARestart() {
        return typed(trace -> restarting(Behaviors.withTimers(timers -> onAsk(ask -> {
                    if (ask.is("throw")) {
                        throw new IllegalStateException("on demand");
                    }
                    ask.answer(timers.isTimerActive("tick"));
                    timers.startSingleTimer("tick", Duration.ofHours(1));
                    return Behaviors.same();
                }))))
                .whenSent("a", "b", "throw", "c")
                .shows("caller: false", "caller: true", "caller: false");
    }

    static Feature isResumedWhileItUnstashes() {
        return typed(trace -> Behaviors.supervise(Behaviors.<Object>withStash(
                                10,
                                stash -> onAsk(ask -> {
                                    if (ask.is("open")) {
                                        return stash.unstashAll(counter(trace));
                                    }
                                    stash.stash(ask);
                                    return Behaviors.same();
                                })))
                        .onFailure(SupervisorStrategy.resume()))
                .whenSent("a", "throw", "open", "b")
                .shows("actor: set up", "caller: 1", "caller: 2");
    }

    static Feature learnsWhyAChildHasFailed() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            ActorRef<Object> child = context.spawnAnonymous(Behaviors.receiveMessage(any -> {
                                throw new IllegalStateException(ask.text());
                            }));
                            context.watch(child);
                            child.tell(ask);
                            return Behaviors.same();
                        })
                        .onSignal(
                                ChildFailed.class,
                                failed -> noted(trace, failed.getCause().getMessage()))
                        .build())
                .whenSent("no disk")
                .shows("actor: no disk");
    }

    static Feature isRestartedByADeathPact() {
        return typed(trace -> Behaviors.supervise(Behaviors.<Object>setup(context -> {
                            trace.actor("set up");
                            return onAsk(ask -> {
                                context.watch(context.spawnAnonymous(Behaviors.stopped()));
                                return Behaviors.same();
                            });
                        }))
                        .onFailure(DeathPactException.class, SupervisorStrategy.restart()))
                .whenSent("a")
                .shows("actor: set up", "actor: set up");
    }

    static Feature throwsWithoutASupervisor() {
        return typed(TypedFailures::counter)
                .whenSent("a", "throw", "b")
                .shows("actor: set up", "caller: 1", "actor: PostStop")
                .butWithSwell(
                        Difference.UNSUPERVISED,
                        "actor: set up",
                        "caller: 1",
                        "actor: PostStop",
                        "actor: set up",
                        "caller: 1");
    }

    static Feature exceedsItsLimitOfRestarts() {
        return typed(trace -> Behaviors.supervise(counter(trace))
                        .onFailure(SupervisorStrategy.restart().withLimit(1, Duration.ofHours(1))))
                .whenSent("throw", "throw")
                .shows("actor: set up", "actor: PreRestart", "actor: set up", "actor: PostStop")
                .butWithSwell(
                        Difference.STOPPED,
                        "actor: set up",
                        "actor: PreRestart",
                        "actor: set up",
                        "actor: PostStop",
                        "actor: set up");
    }

    static Feature stopsItself() {
        return typed(TypedFailures::counter)
                .whenSent("a", "stop")
                .shows("actor: set up", "caller: 1", "actor: PostStop")
                .butWithSwell(Difference.STOPPED, "actor: set up", "caller: 1", "actor: PostStop", "actor: set up");
    }

    static Feature stopsItselfWithACallback() {
        return typed(trace -> Behaviors.setup(context -> {
                    context.spawnAnonymous(TypedActors.traceStop(trace));
                    return onAsk(ask -> Behaviors.stopped(() -> ask.answer("farewell")));
                }))
                .whenSent("stop")
                .shows("child: stopped", "caller: farewell");
    }

    static Feature failsAtItsStart() {
        return typed(TypedFailures::failingOnce)
                .shows("actor: fails")
                .butWithSwell(Difference.STOPPED, "actor: fails", "actor: set up");
    }
}
