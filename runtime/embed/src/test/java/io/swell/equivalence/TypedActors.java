package io.swell.equivalence;

import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.setup;
import static io.swell.equivalence.Feature.typed;
import static io.swell.equivalence.Trace.PATIENCE;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.javadsl.StashOverflowException;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.japi.pf.PFBuilder;
import akka.pattern.StatusReply;
import akka.stream.Materializer;
import akka.stream.javadsl.Source;
import io.swell.equivalence.Protocol.Ask;
import io.swell.equivalence.Protocol.Contact;
import io.swell.equivalence.Protocol.Order;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Akka's chapters on typed actors: their life cycle, interaction patterns, stash, discovery and coexistence. */
final class TypedActors {

    static final Duration SOON = Duration.ofMillis(20);

    private TypedActors() {}

    static Behavior<Object> echo() {
        return onAsk(ask -> ask.answer("echo " + ask));
    }

    static Feature keepsStateInItsNextBehavior() {
        return typed(trace -> joining("")).whenSent("a", "b", "c").shows("caller: a", "caller: ab", "caller: abc");
    }

    private static Behavior<Object> joining(String earlier) {
        return onAsk(ask -> {
            ask.answer(earlier + ask);
            return joining(earlier + ask);
        });
    }

    static Feature keepsStateInAnObjectThatIsSetUpOnce() {
        final class Tally extends AbstractBehavior<Object> {
            private int count;

            Tally(ActorContext<Object> context, Trace trace) {
                super(context);
                trace.actor("set up");
            }

            @Override
            public Receive<Object> createReceive() {
                return newReceiveBuilder()
                        .onMessage(Ask.class, ask -> {
                            ask.answer(++count);
                            return this;
                        })
                        .build();
            }
        }
        return setup(Tally::new).whenSent("a", "b").shows("actor: set up", "caller: 1", "caller: 2");
    }

    static Feature getsEachMessageOnceAndInOrder() {
        return setup((context, trace) -> {
                    AtomicInteger next = new AtomicInteger();
                    return onAsk(ask -> ask.is(String.valueOf(next.getAndIncrement()))
                            ? Behaviors.same()
                            : ask.answer(ask + " is number " + next));
                })
                .when(caller -> {
                    IntStream.range(0, 500).forEach(number -> caller.send(String.valueOf(number)));
                    caller.send("last");
                })
                .shows("caller: last is number 501");
    }

    static Feature publishesWhatItLeavesUnhandled() {
        return typed(trace -> onAsk(ask -> ask.is("known") ? ask.answer("handled") : Behaviors.unhandled()))
                .when(caller -> caller.send(caller.trace.mark("odd"), "known"))
                .shows("unhandled: odd", "caller: handled");
    }

    static Feature becomesEmpty() {
        return typed(trace -> onAsk(ask -> {
                    ask.answer("last words");
                    return Behaviors.empty();
                }))
                .when(caller -> caller.send("a", caller.trace.mark("b"), caller.trace.mark("c")))
                .shows("caller: last words", "unhandled: b", "unhandled: c");
    }

    static Feature hasOnlyItsOwnChildren() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.spawn(echo(), ask.text());
                    return ask.answer(context.getChildren().stream()
                            .map(child -> child.path().name())
                            .sorted()
                            .toList()
                            .toString());
                }))
                .whenSent("a", "b")
                .shows("caller: [a]", "caller: [a, b]");
    }

    static Feature stopsAndWatchesAChild() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            ActorRef<Object> child = context.spawn(traceStop(trace), ask.text());
                            context.watch(child);
                            context.stop(child);
                            return Behaviors.same();
                        })
                        .onSignal(Terminated.class, ended -> {
                            trace.actor("lost " + ended.getRef().path().name());
                            return Behaviors.same();
                        })
                        .build())
                .whenSent("a")
                .shows("child: stopped", "actor: lost a");
    }

    static Behavior<Object> traceStop(Trace trace) {
        return Behaviors.receive(Object.class)
                .onMessage(Ask.class, ask -> ask.answer("the child is there"))
                .onSignal(PostStop.class, stop -> {
                    trace.note("child", "stopped");
                    return Behaviors.same();
                })
                .build();
    }

    static Feature watchesItsCaller() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            context.watchWith(ask.replyTo(), "the caller has gone");
                            return ask.answer("watched");
                        })
                        .onAnyMessage(message -> noted(trace, message))
                        .build())
                .when(caller -> {
                    caller.send("a");
                    caller.await("caller: watched");
                    caller.system.stop(caller.self);
                })
                .shows("caller: watched", "actor: the caller has gone");
    }

    static Feature unwatchesTheCallerOfAnEarlierMessage() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            if (ask.is("leave")) {
                                context.unwatch(ask.replyTo());
                            } else {
                                context.watchWith(ask.replyTo(), "lost " + ask);
                            }
                            return ask.answer(ask.text());
                        })
                        .onAnyMessage(message -> noted(trace, message))
                        .build())
                .when(caller -> {
                    var other = caller.witness("other");
                    caller.send("first", "leave");
                    caller.sendFrom(other, "second");
                    caller.await("caller: leave");
                    caller.await("other: second");
                    caller.system.stop(caller.self);
                    caller.system.stop(other);
                })
                .shows("caller: first", "caller: leave", "other: second", "actor: lost second");
    }

    static Behavior<Object> noted(Trace trace, @Nullable Object message) {
        trace.actor(message);
        return Behaviors.same();
    }

    static Feature recognizesASubscriber() {
        return setup((context, trace) -> {
                    Set<ActorRef<Object>> subscribers = new HashSet<>();
                    return onAsk(ask -> ask.answer(subscribers.add(ask.replyTo()) ? "new" : "known"));
                })
                .when(caller -> {
                    caller.send("a", "b");
                    caller.sendFrom(caller.witness("other"), "c");
                })
                .shows("caller: new", "caller: known", "other: new");
    }

    static Feature repliesSeveralTimesAndMuchLater() {
        return setup((context, trace) -> onAsk(subscription -> {
                    subscription.answer("subscribed");
                    return onAsk(news -> subscription.answer(news.text()));
                }))
                .when(caller -> {
                    caller.send("subscribe");
                    caller.await("caller: subscribed");
                    var publisher = caller.witness("publisher");
                    caller.sendFrom(publisher, "rain");
                    caller.sendFrom(publisher, "snow");
                })
                .shows("caller: subscribed", "caller: rain", "caller: snow");
    }

    /** The first message occupies the only actor, which must get the second one all the same. */
    static Feature repliesOnlyOnceItHasASecondMessage() {
        return typed(trace -> onAsk(first -> onAsk(second -> {
                    first.answer(first + " meets " + second);
                    return second.answer(second + " meets " + first);
                })))
                .whenSent("a", "b")
                .shows("caller: a meets b", "caller: b meets a");
    }

    static Feature repliesToTwoReferences() {
        return typed(trace -> Behaviors.receive(Object.class)
                        .onMessage(Order.class, order -> {
                            order.billTo().tell("bill");
                            order.confirmTo().tell("confirmation");
                            return Behaviors.same();
                        })
                        .build())
                .when(caller -> caller.tell(new Order(caller.replyTo(), Adapter.toTyped(caller.witness("payer")))))
                .shows("caller: confirmation", "payer: bill");
    }

    static Feature repliesToTheIgnoringReference() {
        return setup((context, trace) -> onAsk(ask -> {
                    trace.actor(ask.replyTo().equals(context.getSystem().ignoreRef()));
                    return ask.answer(trace.mark("reply"));
                }))
                .when(caller -> {
                    caller.tell(new Ask("a", Adapter.toTyped(caller.system).ignoreRef()));
                    caller.send("b");
                })
                .shows("actor: true", "actor: false", "caller: reply");
    }

    static Feature isAskedWithAStatus() {
        return typed(trace -> onAsk(
                        ask -> ask.answer(ask.is("good") ? StatusReply.success("fine") : StatusReply.error("refused"))))
                .when(caller -> {
                    for (String text : List.of("good", "bad")) {
                        caller.note(AskPattern.<Object, String>askWithStatus(
                                        Adapter.toTyped(caller.router),
                                        replyTo -> new Ask(text, replyTo.unsafeUpcast()),
                                        PATIENCE,
                                        Adapter.toTyped(caller.system).scheduler())
                                .exceptionally(failure -> "failed: " + failure.getMessage())
                                .toCompletableFuture()
                                .get());
                    }
                })
                .shows("script: fine", "script: failed: refused");
    }

    static Feature asksAnotherActor() {
        return setup((context, trace) -> {
                    ActorRef<Object> child = context.spawnAnonymous(echo());
                    return Behaviors.receive(Object.class)
                            .onMessage(Ask.class, ask -> {
                                context.ask(
                                        Object.class,
                                        child,
                                        PATIENCE,
                                        replyTo -> new Ask(ask.text(), replyTo),
                                        (reply, failure) -> (Runnable) () -> ask.answer("heard " + reply));
                                return Behaviors.same();
                            })
                            .onMessage(Runnable.class, TypedActors::run)
                            .build();
                })
                .whenSent("a")
                .shows("caller: heard echo a");
    }

    private static Behavior<Object> run(Runnable step) {
        step.run();
        return Behaviors.same();
    }

    static Feature adaptsResponses() {
        return setup((context, trace) -> {
                    ActorRef<String> adapter = context.messageAdapter(String.class, text -> List.of("adapted", text));
                    ActorRef<Object> child = context.spawnAnonymous(echo());
                    return Behaviors.receive(Object.class)
                            .onMessage(Ask.class, ask -> {
                                child.tell(new Ask(ask.text(), adapter.unsafeUpcast()));
                                return Behaviors.same();
                            })
                            .onAnyMessage(message -> noted(trace, message))
                            .build();
                })
                .whenSent("a", "b")
                .shows("actor: [adapted, echo a]", "actor: [adapted, echo b]");
    }

    static Feature pipesAFutureToItself() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            context.pipeToSelf(
                                    CompletableFuture.supplyAsync(() -> ask + "!", context.getExecutionContext()),
                                    (value, failure) -> (Runnable) () -> ask.answer(value));
                            return Behaviors.same();
                        })
                        .onMessage(Runnable.class, TypedActors::run)
                        .build())
                .whenSent("a")
                .shows("caller: a!");
    }

    static Feature leavesEachSessionToAChild() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.spawnAnonymous(Behaviors.setup(session -> {
                        ask.answer("session " + ask);
                        return Behaviors.stopped();
                    }));
                    return Behaviors.same();
                }))
                .when(caller -> {
                    caller.note(caller.ask("a"));
                    caller.note(caller.ask("b"));
                })
                .shows("script: session a", "script: session b");
    }

    static Feature hasAPoolOfItsOwn() {
        return setup((context, trace) -> {
                    ActorRef<Object> pool = context.spawn(Routers.pool(2, echo()), "workers");
                    return onAsk(ask -> {
                        pool.tell(ask);
                        return Behaviors.same();
                    });
                })
                .whenSent("a", "a", "a")
                .shows("caller: echo a", "caller: echo a", "caller: echo a");
    }

    static Feature replacesAndCancelsTimers() {
        return typed(trace -> Behaviors.withTimers(timers -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> {
                            timers.startSingleTimer("other", "cancelled", Duration.ZERO);
                            timers.cancel("other");
                            timers.startSingleTimer("key", "replaced", Duration.ZERO);
                            timers.startSingleTimer("key", "fired", SOON);
                            return Behaviors.same();
                        })
                        .onAnyMessage(message -> noted(trace, message + ", active: " + timers.isTimerActive("key")))
                        .build()))
                .whenSent("a")
                .shows("actor: fired, active: false");
    }

    static Feature repeatsATimer() {
        return typed(trace -> Behaviors.withTimers(timers -> onAsk(ask -> {
                    AtomicInteger ticks = new AtomicInteger();
                    timers.startTimerWithFixedDelay("tick", SOON);
                    return Behaviors.receiveMessage(tick -> {
                        if (ticks.incrementAndGet() == 3) {
                            timers.cancelAll();
                        }
                        return ask.answer(tick + " " + ticks);
                    });
                })))
                .whenSent("a")
                .shows("caller: tick 1", "caller: tick 2", "caller: tick 3");
    }

    static Feature timesOutWithoutMessages() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.setReceiveTimeout(SOON, "silence");
                    return Behaviors.receiveMessage(message -> {
                        context.cancelReceiveTimeout();
                        return ask.answer(message);
                    });
                }))
                .whenSent("a")
                .shows("caller: silence");
    }

    static Feature schedulesItsReply() {
        return setup((context, trace) -> onAsk(ask -> {
                    ask.answer("now");
                    context.scheduleOnce(SOON, ask.replyTo(), "later");
                    return Behaviors.same();
                }))
                .whenSent("a")
                .shows("caller: now", "caller: later");
    }

    static Feature sendsToItselfWhileOthersWait() {
        return setup((context, trace) -> Behaviors.receiveMessage(message -> {
                    if (!message.toString().equals("hold")) {
                        return noted(trace, message);
                    }
                    trace.hold();
                    context.getSelf().tell("own");
                    return Behaviors.same();
                }))
                .when(caller -> caller.sendWhileHeld("waiting"))
                .shows("actor: holds", "actor: waiting", "actor: own")
                .butInLocalPool(PoolDifference.WAITING, "actor: holds", "actor: own", "actor: waiting")
                .butWithSwell(Difference.OWN_MESSAGES, "actor: holds", "actor: own", "actor: waiting");
    }

    static Feature givesOutItsOwnReference() {
        return setup((context, trace) -> Behaviors.receive(Object.class)
                        .onMessage(Ask.class, ask -> ask.answer(new Contact(context.getSelf())))
                        .onAnyMessage(message -> noted(trace, message))
                        .build())
                .when(caller -> {
                    Contact contact = (Contact) caller.ask("who");
                    contact.actor().tell("past the router");
                    caller.note(contact.equals(caller.ask("who")));
                })
                .shows("actor: past the router", "script: true");
    }

    static Feature unstashesInOrder() {
        return typed(trace -> Behaviors.withStash(
                        10,
                        stash -> onAsk(ask -> {
                            if (ask.is("open")) {
                                ask.answer(stash.size() + " stashed");
                                return stash.unstashAll(echo());
                            }
                            stash.stash(ask);
                            return Behaviors.same();
                        })))
                .whenSent("a", "b", "open", "c")
                .shows("caller: 2 stashed", "caller: echo a", "caller: echo b", "caller: echo c");
    }

    static Feature unstashesOneAtATimeIntoTheSameBehavior() {
        return typed(trace -> Behaviors.withStash(
                        10,
                        stash -> Behaviors.receive(Object.class)
                                .onMessage(Ask.class, ask -> {
                                    if (ask.is("next")) {
                                        return stash.unstash(
                                                Behaviors.same(), 1, first -> new Protocol.Envelope((Ask) first));
                                    }
                                    stash.stash(ask);
                                    return Behaviors.same();
                                })
                                .onMessage(
                                        Protocol.Envelope.class,
                                        unstashed ->
                                                unstashed.content().answer(unstashed.content() + " of " + stash.size()))
                                .build()))
                .whenSent("a", "b", "next", "c", "next")
                .shows("caller: a of 1", "caller: b of 1");
    }

    static Feature overflowsItsStash() {
        return typed(trace -> Behaviors.withStash(
                        2,
                        stash -> onAsk(ask -> {
                            try {
                                stash.stash(ask);
                                return Behaviors.same();
                            } catch (StashOverflowException full) {
                                return ask.answer("no room for " + ask);
                            }
                        })))
                .whenSent("a", "b", "c")
                .shows("caller: no room for c");
    }

    static Feature isInterceptedWithItsOwnMessagesOnly() {
        final class Noting extends BehaviorInterceptor<Object, Object> {
            private final Trace trace;

            Noting(Trace trace) {
                super(Object.class);
                this.trace = trace;
            }

            @Override
            public Behavior<Object> aroundReceive(
                    TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
                trace.actor("intercepted " + message);
                return target.apply(context, message);
            }
        }
        return typed(trace -> Behaviors.intercept(() -> new Noting(trace), joining("")))
                .whenSent("a", "b")
                .shows("actor: intercepted a", "actor: intercepted b", "caller: a", "caller: ab");
    }

    static Feature isMonitored() {
        return setup((context, trace) -> Behaviors.monitor(
                        Object.class,
                        context.spawnAnonymous(Behaviors.receiveMessage(copy -> noted(trace, "monitored " + copy))),
                        echo()))
                .whenSent("a", "b")
                .shows("actor: monitored a", "actor: monitored b", "caller: echo a", "caller: echo b");
    }

    static Feature transformsItsMessages() {
        return typed(trace -> Behaviors.transformMessages(
                        Object.class,
                        echo(),
                        (PFBuilder<Object, Object> cases) -> cases.match(
                                Ask.class, ask -> new Ask(ask.text().toUpperCase(Locale.ROOT), ask.replyTo()))))
                .whenSent("a")
                .shows("caller: echo A");
    }

    static Feature findsItselfAtTheReceptionist() {
        return setup((context, trace) -> onAsk(ask -> {
                    ServiceKey<Object> key = ServiceKey.create(Object.class, trace.id());
                    ActorRef<Receptionist.Command> receptionist =
                            context.getSystem().receptionist();
                    receptionist.tell(Receptionist.register(key, context.getSelf()));
                    receptionist.tell(
                            Receptionist.subscribe(key, context.messageAdapter(Receptionist.Listing.class, it -> it)));
                    return Behaviors.receiveMessage(listing -> {
                        if (!((Receptionist.Listing) listing)
                                .getServiceInstances(key)
                                .equals(Set.of(context.getSelf()))) {
                            return Behaviors.same();
                        }
                        ask.answer("listed");
                        return Behaviors.ignore();
                    });
                }))
                .whenSent("a")
                .shows("caller: listed");
    }

    static Feature subscribesToTheEventStream() {
        record Event(String play) {}
        return setup((context, trace) -> onAsk(ask -> {
                    var events = context.getSystem().eventStream();
                    events.tell(new EventStream.Subscribe<>(
                            Event.class, context.getSelf().narrow()));
                    events.tell(new EventStream.Publish<>(new Event(trace.id())));
                    return Behaviors.receiveMessage(
                            event -> event.equals(new Event(trace.id())) ? ask.answer("heard") : Behaviors.same());
                }))
                .whenSent("a")
                .shows("caller: heard");
    }

    static Feature runsAStream() {
        return setup((context, trace) -> onAsk(ask -> {
                    var _ = Source.range(1, 3)
                            .runForeach(ask.replyTo()::tell, Materializer.createMaterializer(context));
                    return Behaviors.same();
                }))
                .whenSent("a")
                .shows("caller: 1", "caller: 2", "caller: 3");
    }

    static Feature hasAClassicChild() {
        return setup((context, trace) -> {
                    var child = Adapter.actorOf(context, ClassicActors.echo(trace));
                    return onAsk(ask -> {
                        child.tell(ask.text(), Adapter.toClassic(ask.replyTo()));
                        return Behaviors.same();
                    });
                })
                .whenSent("a", "b")
                .shows("caller: echo a", "caller: echo b");
    }

    static Feature hasAnotherNameThanItsSiblings() {
        return typed(trace -> {
                    Set<String> names = ConcurrentHashMap.newKeySet();
                    return Behaviors.setup(context -> {
                        trace.actor(names.add(context.getSelf().path().name()) ? "new name" : "same name");
                        return echo();
                    });
                })
                .withActors(3)
                .shows("actor: new name", "actor: new name", "actor: new name");
    }
}
