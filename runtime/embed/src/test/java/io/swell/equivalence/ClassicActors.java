package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.props;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Trace.PATIENCE;
import static io.swell.equivalence.TypedActors.SOON;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.AbstractFSM;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.actor.Status;
import akka.actor.Terminated;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import akka.routing.RoundRobinPool;
import io.swell.equivalence.Protocol.Ask;
import io.swell.equivalence.Protocol.Heartbeat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/** Akka's chapters on classic actors and state machines. */
final class ClassicActors {

    private ClassicActors() {}

    static Props echo(Trace trace) {
        return props(trace, (actor, message, same) -> reply(actor, "echo " + message));
    }

    static Feature repliesAsItself() {
        return reacting((actor, message, trace) -> reply(actor, actor.getSelf()))
                .when(caller -> caller.sendFrom(
                        caller.spawn(
                                props(
                                        caller.trace,
                                        (asker, named, trace) -> trace.note(
                                                "asker", asker.getSender().equals(named))),
                                "asker"),
                        "who"))
                .shows("asker: true");
    }

    static Feature seesTheSenderOfEachMessage() {
        return reacting((actor, message, trace) -> trace.actor(
                        actor.getSender().equals(actor.getContext().getSystem().deadLetters())
                                ? "nobody"
                                : actor.getSender().path().name().replace(trace.id() + "-", "")))
                .when(caller -> {
                    caller.send("a");
                    caller.router.tell("b", ActorRef.noSender());
                    caller.sendFrom(caller.witness("other"), "c");
                })
                .shows("actor: caller", "actor: nobody", "actor: other");
    }

    static Feature repliesToNobody() {
        return reacting((actor, message, trace) -> reply(actor, trace.mark("reply")))
                .when(caller -> caller.router.tell("a", ActorRef.noSender()))
                .shows("dead letter: reply");
    }

    static Feature forwardsToAChild() {
        return reacting((actor, message, trace) ->
                        actor.getContext().actorOf(echo(trace)).forward(message, actor.getContext()))
                .when(caller -> caller.note(caller.ask("a")))
                .shows("script: echo a");
    }

    static Feature pipesAnAskToItsSender() {
        return reacting((actor, message, trace) -> Patterns.pipe(
                                Patterns.ask(actor.getContext().actorOf(echo(trace)), message, PATIENCE),
                                actor.getContext().getDispatcher())
                        .to(actor.getSender()))
                .whenSent("a")
                .shows("caller: echo a");
    }

    static Feature failsAnAsk() {
        return reacting((actor, message, trace) ->
                        reply(actor, new Status.Failure(new IllegalArgumentException("no " + message))))
                .when(ClassicActors::noteFailureOfAsk)
                .shows("script: IllegalArgumentException no milk");
    }

    static Feature pipesAFailedFutureToItsSender() {
        return reacting((actor, message, trace) -> Patterns.pipe(
                                CompletableFuture.failedFuture(new Protocol.OutOfStock("no " + message)),
                                actor.getContext().getDispatcher())
                        .to(actor.getSender()))
                .when(ClassicActors::noteFailureOfAsk)
                .shows("script: OutOfStock no milk");
    }

    private static void noteFailureOfAsk(Caller caller) throws InterruptedException {
        try {
            caller.note(caller.ask("milk"));
        } catch (ExecutionException e) {
            Throwable cause = Optional.ofNullable(e.getCause()).orElse(e);
            caller.note(cause.getClass().getSimpleName() + " " + cause.getMessage());
        }
    }

    static Feature becomesAndUnbecomes() {
        return reacting((actor, message, trace) -> {
                    reply(actor, "calm at " + message);
                    actor.getContext()
                            .become(
                                    actor.receiveBuilder()
                                            .matchAny(next -> {
                                                reply(actor, "angry at " + next);
                                                actor.getContext().unbecome();
                                            })
                                            .build(),
                                    false);
                })
                .whenSent("a", "b", "c")
                .shows("caller: calm at a", "caller: angry at b", "caller: calm at c");
    }

    static Feature publishesWhatItLeavesUnhandled() {
        return reacting((actor, message, trace) -> actor.unhandled(message))
                .when(caller -> caller.send(caller.trace.mark("a"), caller.trace.mark("b")))
                .shows("unhandled: a", "unhandled: b");
    }

    /** Stashes until it is opened, and throws on demand. */
    static final class Door extends AbstractActorWithStash {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("open", open -> {
                        unstashAll();
                        getContext()
                                .become(receiveBuilder()
                                        .matchAny(message -> reply(this, "in: " + message))
                                        .build());
                    })
                    .matchEquals("throw", any -> {
                        throw new IllegalStateException("on demand");
                    })
                    .matchAny(any -> stash())
                    .build();
        }
    }

    static Feature unstashesInOrderAndWithTheSenders() {
        return classic(trace -> Props.create(Door.class))
                .when(caller -> {
                    caller.send("a");
                    caller.sendFrom(caller.witness("other"), "b");
                    caller.send("c", "open", "d");
                })
                .shows("caller: in: a", "other: in: b", "caller: in: c", "caller: in: d");
    }

    static Feature keepsItsStashAtARestart() {
        return classic(trace -> Props.create(Door.class))
                .whenSent("a", "throw", "b", "open")
                .shows("caller: in: a", "caller: in: b");
    }

    static Feature stashesTheSameObjectTwice() {
        return classic(trace -> Props.create(Door.class))
                .whenSent("a", "a", "open")
                .shows("caller: in: a", "caller: in: a");
    }

    static Feature timesOutWithoutMessages() {
        return reacting((actor, message, trace) -> {
                    if (message instanceof ReceiveTimeout) {
                        actor.getContext().cancelReceiveTimeout();
                        trace.actor("silence");
                    } else {
                        actor.getContext().setReceiveTimeout(SOON);
                    }
                })
                .whenSent("a")
                .shows("actor: silence");
    }

    static Feature timesOutWhileItsStashIsFull() {
        final class Impatient extends AbstractActorWithStash {
            private boolean isOpen;

            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .match(ReceiveTimeout.class, silence -> {
                            getContext().cancelReceiveTimeout();
                            isOpen = true;
                            unstashAll();
                        })
                        .match(String.class, () -> isOpen, text -> reply(this, "after the silence: " + text))
                        .matchAny(any -> {
                            getContext().setReceiveTimeout(Duration.ofMillis(300));
                            stash();
                        })
                        .build();
            }
        }
        return classic(trace -> Props.create(Impatient.class, Impatient::new))
                .whenSent("a")
                .shows("caller: after the silence: a");
    }

    static Feature timesOutInSpiteOfMessagesThatDoNotCount() {
        return reacting((actor, message, trace) -> {
                    if (message instanceof ReceiveTimeout) {
                        actor.getContext().cancelReceiveTimeout();
                        trace.actor("silence");
                    } else if (message == Heartbeat.INSTANCE) {
                        reply(actor, "beat");
                    } else {
                        actor.getContext().setReceiveTimeout(Duration.ofMillis(500));
                    }
                })
                .when(caller -> {
                    var beats = caller.system
                            .scheduler()
                            .scheduleWithFixedDelay(
                                    SOON,
                                    SOON,
                                    caller.router,
                                    Heartbeat.INSTANCE,
                                    caller.system.dispatcher(),
                                    caller.system.deadLetters());
                    try {
                        caller.tell(Heartbeat.INSTANCE);
                        caller.send("a");
                        caller.await("actor: silence");
                    } finally {
                        beats.cancel();
                    }
                })
                .shows("caller: beat", "actor: silence");
    }

    static Feature replacesATimer() {
        final class Alarm extends AbstractActorWithTimers {
            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .match(Runnable.class, Runnable::run)
                        .matchAny(any -> {
                            ActorRef sender = getSender();
                            Runnable replaced = () -> sender.tell("replaced", getSelf());
                            Runnable fired = () -> sender.tell("fired", getSelf());
                            getTimers().startSingleTimer("key", replaced, Duration.ZERO);
                            getTimers().startSingleTimer("key", fired, SOON);
                        })
                        .build();
            }
        }
        return classic(trace -> Props.create(Alarm.class, Alarm::new))
                .whenSent("a")
                .shows("caller: fired");
    }

    static Feature watchesItsSender() {
        return reacting((actor, message, trace) -> {
                    if (message instanceof Terminated ended) {
                        trace.actor("lost " + ended.getActor().path().name().replace(trace.id() + "-", ""));
                    } else {
                        actor.getContext().watch(actor.getSender());
                        reply(actor, message);
                    }
                })
                .when(caller -> {
                    caller.send("a", "b");
                    caller.await("caller: b");
                    caller.system.stop(caller.self);
                })
                .shows("caller: a", "caller: b", "actor: lost caller");
    }

    static Feature isWatchedByItsCaller() {
        return reacting((actor, message, trace) -> {
                    if (message.equals("stop")) {
                        actor.getContext().stop(actor.getSelf());
                    } else {
                        reply(actor, "here");
                    }
                })
                .when(caller -> caller.sendFrom(
                        caller.spawn(
                                props(caller.trace, (watcher, message, trace) -> {
                                    trace.note("watcher", message);
                                    if (message.equals("here")) {
                                        watcher.getContext().watchWith(watcher.getSender(), "gone");
                                        reply(watcher, "stop");
                                    }
                                }),
                                "watcher"),
                        "where"))
                .shows("watcher: here", "watcher: gone");
    }

    static Feature selectsItsChildren() {
        return reacting((actor, message, trace) -> {
                    actor.getContext().actorOf(echo(trace), "a");
                    actor.getContext().actorOf(echo(trace), "b");
                    actor.getContext().actorSelection("*").forward(message, actor.getContext());
                })
                .whenSent("all")
                .shows("caller: echo all", "caller: echo all");
    }

    static Feature identifiesItsSenderByItsPath() {
        return reacting((actor, message, trace) -> {
                    if (message instanceof ActorIdentity identity) {
                        identity.getActorRef().orElseThrow().tell("found " + identity.correlationId(), actor.getSelf());
                    } else {
                        actor.getContext()
                                .actorSelection(actor.getSender().path())
                                .tell(new Identify(message), actor.getSelf());
                    }
                })
                .whenSent("a")
                .shows("caller: found a");
    }

    static Feature isCreatedWithTheArgumentsOfItsProps() {
        return classic(trace -> Props.create(Greeter.class, "hello", 2))
                .whenSent("you")
                .shows("caller: hellohello you");
    }

    static final class Greeter extends AbstractActor {
        private final String greeting;

        Greeter(String word, int times) {
            this.greeting = word.repeat(times);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(name -> reply(this, greeting + " " + name))
                    .build();
        }
    }

    static Feature makesAChildFromItsOwnProps() {
        return reacting((actor, message, trace) -> {
                    if (message.equals("split")) {
                        actor.getContext()
                                .actorOf(actor.getContext().getProps(), "half")
                                .forward("work", actor.getContext());
                    } else {
                        reply(actor, message + " by " + actor.getSelf().path().name());
                    }
                })
                .whenSent("split")
                .shows("caller: work by half");
    }

    static Feature isAPoolItself() {
        return classic(trace -> new RoundRobinPool(2).props(echo(trace)))
                .whenSent("a", "a", "a")
                .shows("caller: echo a", "caller: echo a", "caller: echo a");
    }

    static Feature hasATypedChild() {
        return reacting((actor, message, trace) -> Adapter.spawnAnonymous(actor.getContext(), TypedActors.echo())
                        .tell(new Ask(message.toString(), Adapter.toTyped(actor.getSender()))))
                .whenSent("a")
                .shows("caller: echo a");
    }

    static Feature wrapsItsReceive() {
        final class Wrapped extends AbstractActor {
            private final Trace trace;

            Wrapped(Trace trace) {
                this.trace = trace;
            }

            @Override
            public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
                trace.actor("around " + message);
                super.aroundReceive(receive, message);
            }

            @Override
            public Receive createReceive() {
                return receiveBuilder().matchAny(trace::actor).build();
            }
        }
        return classic(trace -> Props.create(Wrapped.class, () -> new Wrapped(trace)))
                .whenSent("a", "b")
                .shows("actor: around a", "actor: a", "actor: around b", "actor: b");
    }

    static Feature isAStateMachineWithATimeout() {
        final class Turnstile extends AbstractFSM<String, Integer> {
            Turnstile(Trace trace) {
                startWith("locked", 0);
                when(
                        "locked",
                        matchAnyEvent(
                                (coin, coins) -> goTo("open").using(coins + 1).replying("coins: " + (coins + 1))));
                when("open", SOON, matchEventEquals(StateTimeout(), (silence, coins) -> goTo("locked")));
                onTransition((String from, String to) -> trace.actor(from + " to " + to));
                initialize();
            }
        }
        return classic(trace -> Props.create(Turnstile.class, () -> new Turnstile(trace)))
                .when(caller -> {
                    caller.send("coin");
                    caller.await("actor: open to locked");
                    caller.send("coin");
                })
                .shows(
                        "actor: locked to locked",
                        "caller: coins: 1",
                        "actor: locked to open",
                        "actor: open to locked",
                        "caller: coins: 2",
                        "actor: locked to open",
                        "actor: open to locked");
    }

    static Feature hasAnotherNameThanItsSiblings() {
        final class Named extends AbstractActor {
            Named(Set<String> names, Trace trace) {
                trace.actor(names.add(getSelf().path().name()) ? "new name" : "same name");
            }

            @Override
            public Receive createReceive() {
                return emptyBehavior();
            }
        }
        return classic(trace -> {
                    Set<String> names = ConcurrentHashMap.newKeySet();
                    return Props.create(Named.class, () -> new Named(names, trace));
                })
                .withActors(3)
                .shows("actor: new name", "actor: new name", "actor: new name");
    }

    static Feature isNamedByItsPool() {
        return reacting((actor, message, trace) ->
                        reply(actor, actor.getSelf().path().name()))
                .whenSent("who")
                .shows("caller: $a")
                .butWithSwell(Difference.NAMES, "caller: actor");
    }

    static Feature livesBelowItsRouter() {
        return reacting((actor, message, trace) -> reply(actor, actor.getSelf()))
                .when(caller -> caller.note(
                        ((ActorRef) caller.ask("who")).path().parent().equals(caller.router.path())))
                .shows("script: true")
                .butWithSwell(Difference.PARENT, "script: false");
    }

    static Feature tellsItsParent() {
        return reacting((actor, message, trace) -> {
                    trace.actor(message);
                    if (message.equals("a")) {
                        actor.getContext().getParent().tell("to the parent", actor.getSelf());
                        reply(actor, "told");
                    }
                })
                .when(caller -> {
                    caller.ask("a");
                    caller.send("b");
                })
                .shows("actor: a", "actor: to the parent", "actor: b")
                .butWithSwell(Difference.PARENT, "actor: a", "actor: b");
    }
}
