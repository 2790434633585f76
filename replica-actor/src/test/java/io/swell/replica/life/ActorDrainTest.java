package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.AbstractFSM;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaActor.Order;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Actors behind a handle that keep a row after their reply. Akka's real scheduler runs their timers. */
final class ActorDrainTest {

    /** The replicas' {@code graceful-shutdown-timeout}. */
    private static final Duration TIMEOUT = Duration.ofMillis(100);

    private static final Duration LATER = TIMEOUT.multipliedBy(3);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ReplicaId REPLICA = TestSystems.replica("a");
    private static final ActorTestKit KIT =
            ActorTestKit.create(TestSystems.USER_CODE.withFallback(ConfigFactory.load()));

    private record Row(ActorRef<String> replyTo) {}

    private enum Own {
        FLUSH,
        STOP
    }

    /** Has one row. */
    private static final class Buffer {

        final AtomicBoolean isWritten = new AtomicBoolean();
        private volatile boolean hasRow;

        void add(Row row) {
            hasRow = true;
            row.replyTo().tell("taken");
        }

        void flush() {
            isWritten.compareAndSet(false, hasRow);
        }
    }

    private final TestProbe<HostCommand> host = KIT.createTestProbe();
    private final TestProbe<HandleCommand> handle = KIT.createTestProbe();
    private final Buffer buffer = new Buffer();

    @AfterAll
    static void close() {
        KIT.shutdownTestKit();
    }

    static Stream<Named<Function<Buffer, Routee<Object>>>> writers() {
        return Stream.of(
                Named.of(
                        "single timer",
                        it -> Routee.of(typed(
                                it, _ -> {}, timers -> timers.startSingleTimer(Own.FLUSH, LATER), _ -> it.flush()))),
                Named.of("fixed delay", it -> Routee.of(periodic(it, LATER))),
                Named.of(
                        "fixed rate",
                        it -> Routee.of(typed(
                                it,
                                _ -> {},
                                timers -> timers.startTimerAtFixedRate(Own.FLUSH, LATER),
                                _ -> it.flush()))),
                Named.of("timer that starts itself for ever", it -> Routee.of(endless(it))),
                Named.of("retries", it -> Routee.of(retrying(it))),
                Named.of("child that polls", it -> Routee.of(withPollingChild(it))),
                Named.of("flush into a child's buffer", it -> Routee.of(twoStages(it))),
                Named.of(
                        "classic timer",
                        it -> Routee.ofClassic(Props.create(WithTimer.class, () -> new WithTimer(it)))),
                Named.of(
                        "receive timeout",
                        it -> Routee.ofClassic(Props.create(WithTimeout.class, () -> new WithTimeout(it)))),
                Named.of(
                        "state timeout, then a timer",
                        it -> Routee.ofClassic(Props.create(Machine.class, () -> new Machine(it)))),
                Named.of("typed stash", it -> Routee.of(stashing(it))),
                Named.of(
                        "classic stash",
                        it -> Routee.ofClassic(Props.create(WithStash.class, () -> new WithStash(it)))));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aDrainEndsOnlyWhenTheRowIsWritten(Function<Buffer, Routee<Object>> writer) {
        withARow(writer.apply(buffer)).tell(Order.DRAIN_AWAITING_CALLS);

        awaitDrained();
        assertThat(buffer.isWritten).isTrue();
    }

    @Test
    void aBusyChildKeepsItsParent() {
        CountDownLatch partner = new CountDownLatch(1);
        Behavior<Object> child = Behaviors.receiveMessage(_ -> {
            partner.await();
            return Behaviors.same();
        });
        ActorRef<ReplicaCommand> replica =
                withARow(Routee.of(Behaviors.setup(context -> Behaviors.receiveMessage(row -> {
                    buffer.add((Row) row);
                    context.spawnAnonymous(child).tell(row);
                    return Behaviors.same();
                }))));

        replica.tell(Order.DRAIN_AWAITING_CALLS);

        try {
            host.expectMessage(new ReplicaNews.Waits(REPLICA, "it or one of its children is busy"));
        } finally {
            partner.countDown();
        }
        awaitDrained();
    }

    @Test
    void anActorMayTakeLongerThanTheTimeoutAfterItsStopMessageAndItsTimersDoNotCount() {
        TestProbe<ActorRef<Object>> told = KIT.createTestProbe();
        Behavior<Object> slow = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay("report", HOUR);
            return Behaviors.receive(Object.class)
                    .onMessage(Row.class, row -> same(() -> buffer.add(row)))
                    .onMessageEquals(Own.STOP, () -> same(() -> told.getRef().tell(context.getSelf())))
                    .onMessageEquals(Own.FLUSH, () -> Behaviors.stopped(buffer::flush))
                    .build();
        }));
        ActorRef<ReplicaCommand> replica = withARow(Routee.of(slow).withStopMessage(Own.STOP));

        replica.tell(Order.DRAIN_AWAITING_CALLS);

        host.expectMessage(new ReplicaNews.Waits(REPLICA, "it has not ended after its stop message"));
        told.receiveMessage().tell(Own.FLUSH);
        awaitDrained();
        replica.tell(Order.STOP);
        host.expectTerminated(replica);
        assertThat(buffer.isWritten).isTrue();
        told.expectNoMessage(Duration.ZERO);
    }

    @Test
    void anHourlyTimerKeepsTheReplicaUntilItsNodeEnds() {
        ActorRef<ReplicaCommand> replica = withARow(Routee.of(periodic(buffer, HOUR)));

        replica.tell(Order.DRAIN_WITHOUT_DEADLINE);

        host.expectMessage(new ReplicaNews.Waits(REPLICA, "its timer FLUSH has not fired"));
        replica.tell(Order.END_WAIT_FOR_ACTOR);
        awaitDrained();
    }

    @Test
    void aWrittenTimeoutEndsTheWaitOfADownscaleAndOfANodesRemoval() {
        withARow(Routee.of(periodic(buffer, HOUR))).tell(Order.DRAIN);
        awaitDrained();

        ActorRef<ReplicaCommand> replica = withARow(Routee.of(periodic(buffer, HOUR)));
        replica.tell(Order.LIMIT_WAIT_FOR_ACTOR);
        replica.tell(Order.DRAIN_WITHOUT_DEADLINE);
        awaitDrained();
    }

    private ActorRef<ReplicaCommand> withARow(Routee<Object> routee) {
        ActorRef<ReplicaCommand> replica = KIT.spawn(
                ReplicaActor.create(
                        REPLICA,
                        Messages.replicaSpec("v1", "", "", 5, TIMEOUT, 0),
                        TestSystems.factories(_ -> RequestHandler.ofRoutee(
                                String.class, String.class, routee, (_, replyTo) -> new Row(replyTo))),
                        host.getRef(),
                        TestSystems.gauge(),
                        new FailedStarts()),
                ReplicaActor.props(TestSystems.DISPATCHER));
        host.expectMessage(new ReplicaNews.Started(REPLICA));
        replica.tell(new ReplicaCommand.Execute(
                1, Payload.of("row"), HOUR, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
        assertThat(Stream.generate(handle::receiveMessage)
                        .filter(it -> !(it instanceof HandleCommand.PaceChanged))
                        .findFirst())
                .containsInstanceOf(HandleCommand.RequestCompleted.class);
        return replica;
    }

    private void awaitDrained() {
        assertThat(Stream.generate(host::receiveMessage)
                        .filter(it -> !(it instanceof ReplicaNews.Waits))
                        .findFirst())
                .contains(new ReplicaNews.Drained(REPLICA));
    }

    private static Behavior<Object> same(Runnable effect) {
        effect.run();
        return Behaviors.same();
    }

    private static Behavior<Object> typed(
            Buffer buffer,
            Consumer<TimerScheduler<Object>> atSetup,
            Consumer<TimerScheduler<Object>> atRow,
            Consumer<TimerScheduler<Object>> atFlush) {
        return Behaviors.withTimers(timers -> {
            atSetup.accept(timers);
            return Behaviors.receive(Object.class)
                    .onMessage(
                            Row.class,
                            row -> same(() -> {
                                buffer.add(row);
                                atRow.accept(timers);
                            }))
                    .onMessageEquals(Own.FLUSH, () -> same(() -> atFlush.accept(timers)))
                    .build();
        });
    }

    private static Behavior<Object> periodic(Buffer buffer, Duration interval) {
        return typed(
                buffer, timers -> timers.startTimerWithFixedDelay(Own.FLUSH, interval), _ -> {}, _ -> buffer.flush());
    }

    private static Behavior<Object> endless(Buffer buffer) {
        Consumer<TimerScheduler<Object>> start = timers -> timers.startSingleTimer(Own.FLUSH, LATER);
        return typed(buffer, start, _ -> {}, start.andThen(_ -> buffer.flush()));
    }

    private static Behavior<Object> retrying(Buffer buffer) {
        AtomicInteger tries = new AtomicInteger();
        Consumer<TimerScheduler<Object>> start = timers -> timers.startSingleTimer(Own.FLUSH, TIMEOUT);
        return typed(buffer, _ -> {}, start, timers -> {
            if (tries.incrementAndGet() < 4) {
                start.accept(timers);
            } else {
                buffer.flush();
            }
        });
    }

    private static Behavior<Object> withPollingChild(Buffer buffer) {
        AtomicInteger polls = new AtomicInteger();
        Behavior<Object> child =
                typed(buffer, _ -> {}, timers -> timers.startTimerWithFixedDelay(Own.FLUSH, TIMEOUT), timers -> {
                    if (polls.incrementAndGet() == 4) {
                        buffer.flush();
                        timers.cancelAll();
                    }
                });
        return Behaviors.setup(context -> Behaviors.receiveMessage(
                row -> same(() -> context.spawnAnonymous(child).tell(row))));
    }

    /** The child's timer first fires before the parent's, and then long after it. */
    private static Behavior<Object> twoStages(Buffer buffer) {
        return Behaviors.setup(context -> {
            ActorRef<Object> child = context.spawnAnonymous(periodic(buffer, LATER));
            return typed(
                    new Buffer(),
                    _ -> {},
                    timers -> timers.startSingleTimer(Own.FLUSH, LATER.plus(TIMEOUT)),
                    _ -> child.tell(new Row(context.getSystem().ignoreRef())));
        });
    }

    private static Behavior<Object> stashing(Buffer buffer) {
        return Behaviors.setup(context -> Behaviors.withStash(
                1,
                stash -> Behaviors.receive(Object.class)
                        .onMessage(
                                Row.class,
                                row -> same(() -> {
                                    buffer.add(row);
                                    stash.stash(row);
                                    context.scheduleOnce(LATER, context.getSelf(), Own.FLUSH);
                                }))
                        .onMessageEquals(
                                Own.FLUSH,
                                () -> same(() -> {
                                    buffer.flush();
                                    stash.clear();
                                }))
                        .build()));
    }

    private static final class WithStash extends AbstractActorWithStash {

        private final Buffer buffer;

        WithStash(Buffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Row.class, row -> {
                        buffer.add(row);
                        stash();
                        getContext()
                                .getSystem()
                                .scheduler()
                                .scheduleOnce(
                                        LATER,
                                        getSelf(),
                                        Own.FLUSH,
                                        getContext().dispatcher(),
                                        getSelf());
                    })
                    .matchEquals(Own.FLUSH, _ -> {
                        getContext()
                                .become(receiveBuilder()
                                        .matchAny(_ -> buffer.flush())
                                        .build());
                        unstashAll();
                    })
                    .build();
        }
    }

    private static final class WithTimer extends AbstractActorWithTimers {

        private final Buffer buffer;

        WithTimer(Buffer buffer) {
            this.buffer = buffer;
            getTimers().startTimerWithFixedDelay(Own.FLUSH, Own.FLUSH, LATER);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Row.class, buffer::add)
                    .matchEquals(Own.FLUSH, _ -> buffer.flush())
                    .build();
        }
    }

    private static final class WithTimeout extends AbstractActor {

        private final Buffer buffer;

        WithTimeout(Buffer buffer) {
            this.buffer = buffer;
            getContext().setReceiveTimeout(LATER);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Row.class, buffer::add)
                    .match(ReceiveTimeout.class, _ -> buffer.flush())
                    .build();
        }
    }

    private static final class Machine extends AbstractFSM<String, String> {

        Machine(Buffer buffer) {
            startWith("idle", "");
            when(
                    "idle",
                    matchEvent(Row.class, (row, _) -> {
                                buffer.add(row);
                                return goTo("collecting");
                            })
                            .eventEquals(Own.FLUSH, (_, _) -> {
                                buffer.flush();
                                return stay();
                            }));
            when("collecting", LATER, matchEventEquals(StateTimeout(), (_, _) -> {
                startSingleTimer("write", Own.FLUSH, LATER);
                return goTo("idle");
            }));
            initialize();
        }
    }
}
