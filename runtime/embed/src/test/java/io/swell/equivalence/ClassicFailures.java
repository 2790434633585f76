package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.TypedActors.SOON;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.AllForOneStrategy;
import akka.actor.Kill;
import akka.actor.OneForOneStrategy;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Akka's chapters on the life cycle and the fault tolerance of classic actors. */
final class ClassicFailures {

    /** Counts its messages, traces its life, and throws or stops on demand. */
    private static final class Mortal extends AbstractActor {
        private final String name;
        private final Trace trace;
        private int count;

        Mortal(String name, Trace trace) {
            this.name = name;
            this.trace = trace;
        }

        @Override
        public void preStart() {
            trace.note(name, "preStart");
        }

        @Override
        public void preRestart(Throwable cause, Optional<Object> message) {
            trace.note(name, "preRestart for " + cause.getMessage() + " at " + message.orElse("nothing"));
            message.ifPresent(any -> reply(this, "sorry"));
        }

        @Override
        public void postRestart(Throwable cause) {
            trace.note(name, "postRestart for " + cause.getMessage());
        }

        @Override
        public void postStop() {
            trace.note(name, "postStop");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("throw", any -> {
                        throw new IOException("no disk");
                    })
                    .matchEquals("stop", any -> getContext().stop(getSelf()))
                    .matchEquals("poison", any -> getSelf().tell(PoisonPill.getInstance(), getSelf()))
                    .matchEquals("kill", any -> getSelf().tell(Kill.getInstance(), getSelf()))
                    .matchAny(any -> reply(this, ++count))
                    .build();
        }
    }

    /** Passes all messages to the first of its children. */
    private static final class Foreman extends AbstractActor {
        private final SupervisorStrategy strategy;
        private final ActorRef first;

        Foreman(SupervisorStrategy strategy, Trace trace) {
            trace.actor("created");
            this.strategy = strategy;
            this.first = getContext().actorOf(mortal("first", trace));
            getContext().actorOf(mortal("second", trace));
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return strategy;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> first.forward(message, getContext()))
                    .build();
        }
    }

    private ClassicFailures() {}

    static Props mortal(Trace trace) {
        return mortal("actor", trace);
    }

    private static Props mortal(String name, Trace trace) {
        return Props.create(Mortal.class, () -> new Mortal(name, trace));
    }

    private static Feature foreman(SupervisorStrategy strategy) {
        return classic(trace -> Props.create(Foreman.class, () -> new Foreman(strategy, trace)));
    }

    private static SupervisorStrategy always(SupervisorStrategy.Directive directive) {
        return new OneForOneStrategy(DeciderBuilder.matchAny(any -> directive).build());
    }

    static Feature isRestartedWithTheCauseTheMessageAndItsSender() {
        return classic(ClassicFailures::mortal)
                .inClassicPool(pool -> pool.withSupervisorStrategy(SupervisorStrategy.defaultStrategy()))
                .whenSent("a", "throw", "b")
                .shows(
                        "actor: preStart",
                        "caller: 1",
                        "actor: preRestart for no disk at throw",
                        "caller: sorry",
                        "actor: postRestart for no disk",
                        "caller: 1");
    }

    static Feature isResumedByThePoolsStrategy() {
        return classic(ClassicFailures::mortal)
                .inClassicPool(pool -> pool.withSupervisorStrategy(always(SupervisorStrategy.resume())))
                .whenSent("a", "throw", "b")
                .shows("actor: preStart", "caller: 1", "caller: 2")
                .butWithSwell(
                        Difference.PARENT,
                        "actor: preStart",
                        "caller: 1",
                        "actor: preRestart for no disk at throw",
                        "caller: sorry",
                        "actor: postRestart for no disk",
                        "caller: 1");
    }

    static Feature resumesAChild() {
        return foreman(always(SupervisorStrategy.resume()))
                .whenSent("a", "throw", "b")
                .shows("actor: created", "first: preStart", "second: preStart", "caller: 1", "caller: 2");
    }

    static Feature restartsAllChildrenForOne() {
        return foreman(new AllForOneStrategy(DeciderBuilder.matchAny(any -> SupervisorStrategy.restart())
                        .build()))
                .whenSent("throw", "a")
                .shows(
                        "actor: created",
                        "first: preStart",
                        "first: preRestart for no disk at throw",
                        "first: postRestart for no disk",
                        "second: preStart",
                        "second: preRestart for no disk at nothing",
                        "second: postRestart for no disk",
                        "caller: sorry",
                        "caller: 1");
    }

    static Feature escalatesTheFailureOfAChild() {
        return foreman(always(SupervisorStrategy.escalate()))
                .when(caller -> {
                    caller.send("throw");
                    caller.await("actor: created", 2);
                    caller.send("a");
                })
                .shows(
                        "actor: created",
                        "first: preStart",
                        "second: preStart",
                        "first: postStop",
                        "second: postStop",
                        "actor: created",
                        "first: preStart",
                        "second: preStart",
                        "caller: 1");
    }

    static Feature startsAgainAfterAFailureAndABackOff() {
        return classic(trace -> BackoffSupervisor.props(BackoffOpts.onFailure(mortal(trace), "worker", SOON, SOON, 0)))
                .when(caller -> sendAroundABackOff(caller, "throw"))
                .shows("actor: preStart", "caller: 1", "actor: postStop", "actor: preStart", "caller: 1");
    }

    static Feature startsAgainAfterAStopAndABackOff() {
        return classic(trace -> BackoffSupervisor.props(BackoffOpts.onStop(mortal(trace), "worker", SOON, SOON, 0)))
                .when(caller -> sendAroundABackOff(caller, "stop"))
                .shows("actor: preStart", "caller: 1", "actor: postStop", "actor: preStart", "caller: 1");
    }

    private static void sendAroundABackOff(Caller caller, String ending) throws InterruptedException {
        caller.send("a", ending);
        caller.await("actor: preStart", 2);
        caller.send("b");
    }

    static Feature asksItsBackoffSupervisorForTheRestarts() {
        return classic(trace -> BackoffSupervisor.props(BackoffOpts.onStop(mortal(trace), "worker", SOON, SOON, 0)
                        .withManualReset()))
                .when(caller -> {
                    caller.send("stop");
                    caller.await("actor: preStart", 2);
                    RoutingFeatures.command(caller, BackoffSupervisor.getRestartCount());
                })
                .shows("actor: preStart", "actor: postStop", "actor: preStart", "commander: RestartCount(1)")
                .butBetweenNodes(
                        Difference.COPIES,
                        "actor: preStart",
                        "actor: postStop",
                        "actor: preStart",
                        "commander: dead letter");
    }

    static Feature stopsItself() {
        return endsAt("stop");
    }

    static Feature takesAPoisonPill() {
        return endsAt("poison");
    }

    static Feature isKilled() {
        return endsAt("kill");
    }

    private static Feature endsAt(String text) {
        return classic(ClassicFailures::mortal)
                .whenSent("a", text)
                .shows("actor: preStart", "caller: 1", "actor: postStop")
                .butWithSwell(Difference.STOPPED, "actor: preStart", "caller: 1", "actor: postStop", "actor: preStart");
    }

    static Feature failsAtItsStart() {
        return classic(trace -> {
                    AtomicBoolean hasFailed = new AtomicBoolean();
                    return Props.create(Mortal.class, () -> {
                        if (!hasFailed.getAndSet(true)) {
                            trace.actor("fails");
                            throw new IOException("no disk");
                        }
                        return new Mortal("actor", trace);
                    });
                })
                .shows("actor: fails")
                .butWithSwell(Difference.STOPPED, "actor: fails", "actor: preStart");
    }
}
