package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Feature.setup;
import static io.swell.equivalence.Feature.typed;
import static io.swell.equivalence.TypedActors.SOON;

import akka.actor.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.AbstractPersistentActorWithAtLeastOnceDelivery;
import akka.persistence.RecoveryCompleted;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SnapshotOffer;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import com.typesafe.config.ConfigUtil;
import io.swell.equivalence.Protocol.Ask;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import scala.concurrent.duration.FiniteDuration;

/** Akka's chapters on event sourcing and on classic persistence. */
final class PersistenceFeatures {

    /** Its state is the texts that it has stored. */
    private static final class Diary extends EventSourcedBehavior<Object, String, String> {
        private final ActorContext<Object> context;
        private final Trace trace;

        Diary(ActorContext<Object> context, Trace trace) {
            super(PersistenceId.ofUniqueId(trace.id()), SupervisorStrategy.restartWithBackoff(SOON, SOON, 0));
            this.context = context;
            this.trace = trace;
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<Object, String, String> commandHandler() {
            return (state, command) -> {
                Ask ask = (Ask) command;
                return switch (ask.text()) {
                    case "throw" -> throw new IllegalStateException("on demand");
                    case "number" -> Effect().reply(ask.replyTo(), lastSequenceNumber(context));
                    case "read" -> state.isEmpty() ? Effect().stash() : Effect().reply(ask.replyTo(), "read " + state);
                    default ->
                        Effect()
                                .persist(List.of(ask.text().split(" ")))
                                .thenRun((String stored) -> ask.answer(stored))
                                .thenUnstashAll();
                };
            };
        }

        @Override
        public EventHandler<String, String> eventHandler() {
            return (state, event) -> state + event;
        }

        @Override
        public boolean shouldSnapshot(String state, String event, long number) {
            return event.equals("!");
        }

        @Override
        public SignalHandler<String> signalHandler() {
            return newSignalHandlerBuilder()
                    .onSignal(
                            akka.persistence.typed.RecoveryCompleted.instance(),
                            state -> trace.actor("recovered [" + state + "]"))
                    .onSignal(SnapshotCompleted.class, (state, done) -> trace.actor("snapshot of " + state))
                    .build();
        }
    }

    private static final class ClassicDiary extends AbstractPersistentActor {
        private final Trace trace;
        private String state = "";

        ClassicDiary(Trace trace) {
            this.trace = trace;
        }

        @Override
        public String persistenceId() {
            return trace.id();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(SnapshotOffer.class, offer -> state = "(" + offer.snapshot() + ")")
                    .match(String.class, event -> state += event)
                    .match(RecoveryCompleted.class, done -> trace.actor("recovered [" + state + "]"))
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("throw", any -> {
                        throw new IllegalStateException("on demand");
                    })
                    .matchEquals("read", any -> reply(this, state + " at " + lastSequenceNr()))
                    .matchEquals("snapshot", any -> saveSnapshot(state))
                    .matchEquals("async", any -> {
                        persistAsync("x", this::store);
                        deferAsync("deferred", text -> reply(this, text));
                        reply(this, "accepted");
                    })
                    .match(String.class, text -> persist(text, this::store))
                    .match(SaveSnapshotSuccess.class, saved -> trace.actor("snapshot saved"))
                    .build();
        }

        private void store(String event) {
            state += event;
            reply(this, state);
        }
    }

    private PersistenceFeatures() {}

    static String settings(Path snapshots) {
        return """
                akka.persistence.journal.plugin = akka.persistence.journal.inmem
                akka.persistence.snapshot-store { plugin = akka.persistence.snapshot-store.local, local.dir = %s }
                """.formatted(ConfigUtil.quoteString(snapshots.toString()));
    }

    private static Feature restartingDiary() {
        return typed(trace -> Behaviors.supervise(Behaviors.<Object>setup(context -> new Diary(context, trace)))
                .onFailure(SupervisorStrategy.restart()));
    }

    private static Feature classicDiary() {
        return classic(trace -> Props.create(ClassicDiary.class, () -> new ClassicDiary(trace)));
    }

    static Feature repliesOnceItsEventsAreStored() {
        return setup(Diary::new)
                .whenSent("a", "b c", "read")
                .shows("actor: recovered []", "caller: a", "caller: abc", "caller: read abc");
    }

    static Feature knowsItsSequenceNumber() {
        return setup(Diary::new)
                .when(caller -> {
                    caller.ask("a b");
                    caller.send("number");
                })
                .shows("actor: recovered []", "caller: 2");
    }

    static Feature knowsItsSequenceNumberBelowASupervisor() {
        return restartingDiary()
                .whenSent("a", "number", "b", "number")
                .shows("actor: recovered []", "caller: a", "caller: 1", "caller: ab", "caller: 2");
    }

    static Feature stashesACommandUntilAnEvent() {
        return setup(Diary::new).whenSent("read", "a").shows("actor: recovered []", "caller: a", "caller: read a");
    }

    static Feature replaysItsEventsAfterARestart() {
        return restartingDiary()
                .when(caller -> {
                    caller.ask("a b");
                    caller.send("throw", "read");
                })
                .shows("actor: recovered []", "actor: recovered [ab]", "caller: read ab");
    }

    static Feature takesASnapshot() {
        return setup(Diary::new)
                .whenSent("a !", "b")
                .shows("actor: recovered []", "actor: snapshot of a!", "caller: a!", "caller: a!b");
    }

    static Feature holdsClassicCommandsBackWhileItPersists() {
        return classicDiary()
                .when(caller -> {
                    caller.send("a");
                    caller.sendFrom(caller.witness("other"), "b");
                    caller.send("read");
                })
                .shows("actor: recovered []", "caller: a", "other: ab", "caller: ab at 2");
    }

    static Feature persistsAndDefersAsynchronously() {
        return classicDiary()
                .whenSent("async")
                .shows("actor: recovered []", "caller: accepted", "caller: x", "caller: deferred");
    }

    static Feature recoversFromAClassicSnapshotAndLaterEvents() {
        return classicDiary()
                .when(caller -> {
                    caller.send("a", "snapshot");
                    caller.await("actor: snapshot saved");
                    caller.send("b", "throw", "read");
                })
                .shows(
                        "actor: recovered []",
                        "caller: a",
                        "actor: snapshot saved",
                        "caller: ab",
                        "actor: recovered [(a)b]",
                        "caller: (a)b at 2");
    }

    static Feature deliversAtLeastOnce() {
        final class Courier extends AbstractPersistentActorWithAtLeastOnceDelivery {
            private final Trace trace;

            Courier(Trace trace) {
                this.trace = trace;
            }

            @Override
            public String persistenceId() {
                return trace.id();
            }

            @Override
            public FiniteDuration redeliverInterval() {
                return FiniteDuration.apply(100, TimeUnit.MILLISECONDS);
            }

            @Override
            public Receive createReceiveRecover() {
                return receiveBuilder().build();
            }

            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .match(
                                String.class,
                                text -> persist(
                                        text, stored -> deliver(getSender().path(), (Long id) -> id)))
                        .match(Long.class, id -> {
                            if (confirmDelivery(id)) {
                                trace.actor("confirmed " + id + ", open: " + numberOfUnconfirmed());
                            }
                        })
                        .build();
            }
        }
        return classic(trace -> Props.create(Courier.class, () -> new Courier(trace)))
                .when(caller -> {
                    AtomicInteger deliveries = new AtomicInteger();
                    Props missingTheFirst = Feature.props(caller.trace, (recipient, id, trace) -> {
                        if (deliveries.incrementAndGet() > 1) {
                            reply(recipient, id);
                        }
                    });
                    caller.sendFrom(caller.spawn(missingTheFirst, "recipient"), "a");
                })
                .shows("actor: confirmed 1, open: 0");
    }
}
