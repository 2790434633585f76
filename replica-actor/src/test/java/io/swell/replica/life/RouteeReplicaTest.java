package io.swell.replica.life;

import static io.swell.replica.life.ReplicaFixture.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.javadsl.StashBuffer;
import akka.event.Logging;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.pattern.StatusReply;
import akka.serialization.SerializationExtension;
import io.swell.replica.Routee;
import io.swell.replica.context.ReplicaNews;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.PaceChanged;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.RunReceipt;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary actors in a replica with a window. A probe plays the router's handle. */
final class RouteeReplicaTest {

    private static final Duration BACK_OFF = Duration.ofHours(1);

    private record Ask(String text, ActorRef<Object> replyTo) {}

    /** A copy would differ from it. */
    private record Stamped(String text, ActorRef<Object> replyTo) {
        Stamped {
            text += "!";
        }
    }

    private record Digest(byte[] data, AtomicBoolean isOpen, ActorRef<Object> replyTo) {
        Digest {
            data = data.clone();
            if (!isOpen.get()) {
                throw new IllegalStateException("closed");
            }
        }
    }

    /** Compared by identity. */
    private static class Ticket {
        final ActorRef<Object> replyTo;

        Ticket(ActorRef<Object> replyTo) {
            this.replyTo = replyTo;
        }
    }

    private static class EqualTicket extends Ticket {
        final long issuedNanos = System.nanoTime();

        EqualTicket(ActorRef<Object> replyTo) {
            super(replyTo);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof EqualTicket it && issuedNanos == it.issuedNanos && replyTo.equals(it.replyTo);
        }

        @Override
        public int hashCode() {
            return replyTo.hashCode();
        }
    }

    private static final class FillableTicket extends EqualTicket {
        int seat;

        FillableTicket(ActorRef<Object> replyTo) {
            super(replyTo);
        }
    }

    /** Bound to Jackson. */
    private static final class WireTicket extends Ticket implements WireMessage {
        WireTicket(ActorRef<Object> replyTo) {
            super(replyTo);
        }
    }

    private final class Classic extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(RouteeReplicaTest.this::work).build();
        }
    }

    private static final class Resuming extends AbstractActor {
        private final akka.actor.ActorRef child;
        private final int logLevel;

        Resuming(Props props, int logLevel) {
            this.logLevel = logLevel;
            child = getContext().actorOf(props);
        }

        @Override
        public akka.actor.SupervisorStrategy supervisorStrategy() {
            return new OneForOneStrategy(DeciderBuilder.matchAny(any -> akka.actor.SupervisorStrategy.resume(logLevel))
                    .build());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> child.forward(message, getContext()))
                    .build();
        }
    }

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final TestProbe<Object> handled = fixture.kit.createTestProbe();
    private final TestProbe<Object> caller = fixture.kit.createTestProbe();
    private final CountDownLatch connection = new CountDownLatch(1);
    private ActorRef<ReplicaCommand> replica = fixture.kit.system().ignoreRef();

    @AfterEach
    void close() {
        connection.countDown();
        fixture.close();
    }

    private void work(Object message) throws InterruptedException {
        if (message.equals("bad")) {
            throw new IllegalArgumentException("bad");
        } else if (message.equals("error")) {
            throw new AssertionError("error");
        }
        handled.getRef().tell(message);
        if (message.equals("hang")) {
            connection.await();
        }
    }

    private Behavior<Object> typed() {
        return Behaviors.receiveMessage(message -> {
            work(message);
            return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
        });
    }

    private Routee<Object> routee(String kind) {
        Props classic = Props.create(Classic.class, Classic::new);
        return switch (kind) {
            case "classic" -> Routee.ofClassic(classic);
            case "classic back-off" ->
                Routee.ofClassic(
                        BackoffSupervisor.props(BackoffOpts.onFailure(classic, "worker", BACK_OFF, BACK_OFF, 0)));
            case "restart" -> supervised(SupervisorStrategy.restart());
            case "resume" -> supervised(SupervisorStrategy.resume());
            case "back-off" -> supervised(SupervisorStrategy.restartWithBackoff(BACK_OFF, BACK_OFF, 0));
            default -> Routee.of(typed());
        };
    }

    private Routee<Object> supervised(SupervisorStrategy strategy) {
        return Routee.of(Behaviors.setup(context -> Behaviors.supervise(typed()).onFailure(strategy)));
    }

    private void start(Routee<Object> routee) {
        replica = fixture.routee(routee);
    }

    private void send(Object... messages) {
        fixture.route(replica, messages);
    }

    private <T extends HandleCommand> T next(Class<T> type) {
        return fixture.next(type);
    }

    private RunReceipt receipt() {
        return fixture.receipt();
    }

    private void awaitPace(ServingState state) {
        while (fixture.handle.expectMessageClass(PaceChanged.class).pace().state() != state) {
            Thread.onSpinWait();
        }
    }

    private Behavior<Object> counting(int before) {
        return Behaviors.receiveMessage(message -> {
            handled.getRef().tell(before + 1);
            return Behaviors.supervise(counting(before + 1)).onFailure(SupervisorStrategy.restart());
        });
    }

    @Test
    void aRunFollowsEachChangeOfBehaviorWithoutStackingSupervisors() {
        start(Routee.of(counting(0)));

        send(Stream.generate(() -> "a").limit(20_000).toArray());

        assertThat(receipt().failures()).isEmpty();
        assertThat(handled.receiveSeveralMessages(20_000)).startsWith(1, 2).endsWith(20_000);
    }

    /** Works on one message until it gets {@link Done}, and tells the caller when it stashes. */
    private final class ClassicStashing extends AbstractActorWithStash {
        private boolean isBusy;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Done.class, done -> {
                        isBusy = false;
                        unstashAll();
                    })
                    .match(String.class, any -> isBusy, any -> {
                        stash();
                        caller.getRef().tell(Adapter.toTyped(getSelf()));
                    })
                    .matchAny(message -> {
                        work(message);
                        isBusy = true;
                    })
                    .build();
        }
    }

    /** The same, with a new stash for each message if {@code shared} is null. */
    private Behavior<Object> idle(@Nullable StashBuffer<Object> shared) {
        return Behaviors.receive((context, message) -> {
            work(message);
            return shared == null
                    ? Behaviors.withStash(9, own -> busy(context.getSelf(), own, idle(null)))
                    : busy(context.getSelf(), shared, idle(shared));
        });
    }

    private Behavior<Object> busy(ActorRef<Object> self, StashBuffer<Object> stash, Behavior<Object> afterwards) {
        return Behaviors.receive(Object.class)
                .onMessageEquals(Done.done(), () -> stash.unstashAll(afterwards))
                .onAnyMessage(message -> {
                    stash.stash(message);
                    caller.getRef().tell(self);
                    return Behaviors.same();
                })
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "one for each state", "classic"})
    void aMessageWithoutAReplyCountsUntilItHasLeftAStash(String kind) {
        start(
                switch (kind) {
                    case "classic" -> Routee.ofClassic(Props.create(ClassicStashing.class, ClassicStashing::new));
                    case "typed" -> Routee.of(Behaviors.withStash(9, this::idle));
                    default -> Routee.of(idle(null));
                });

        send("a", "bad");
        handled.expectMessage("a");
        ((ActorRef<?>) caller.receiveMessage()).unsafeUpcast().tell(Done.done());
        fixture.time.timePasses(Duration.ofMillis(20));

        assertThat(receipt().failures())
                .extracting(RunReceipt.FailedMessage::index)
                .containsExactly(1);
    }

    @Test
    void anActorMayUnstashIntoTheSameBehavior() {
        Behavior<Object> stashing = Behaviors.withStash(
                1,
                stash -> Behaviors.receiveMessage(message -> {
                    if (message.equals("a")) {
                        return stash.stash("b").unstashAll(Behaviors.same());
                    }
                    work(message);
                    return Behaviors.same();
                }));
        start(Routee.of(Behaviors.supervise(stashing).onFailure(SupervisorStrategy.restart())));

        send("a", "c", "a", "d");

        assertThat(receipt().failures()).isEmpty();
        assertThat(handled.receiveSeveralMessages(4)).containsExactly("b", "c", "b", "d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bare", "restart", "resume", "classic"})
    void aFailureCountsForItsMessageAlone(String kind) {
        start(routee(kind));

        send("a", "bad", "b", "error", "c");

        assertThat(receipt().failures())
                .containsExactly(
                        new RunReceipt.FailedMessage(1, "IllegalArgumentException", "bad"),
                        new RunReceipt.FailedMessage(3, "AssertionError", "error"));
        assertThat(handled.receiveSeveralMessages(3)).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"back-off", "classic back-off"})
    void anActorInBackOffGivesItsMessagesBackAndTakesOthersAfterwards(String kind) {
        start(routee(kind));

        send("a", "bad", "b");

        awaitPace(ServingState.FULL);
        assertThat(next(RequestRefused.class).kept()).isEqualTo(2);
        assertThat(receipt().failures())
                .extracting(RunReceipt.FailedMessage::index)
                .containsExactly(1);

        fixture.whileTimersRun(BACK_OFF, () -> awaitPace(ServingState.SERVING));
        send("c");
        assertThat(handled.receiveSeveralMessages(2)).containsExactly("a", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"error", "warning", "info", "debug"})
    void aFailureCountsBelowAClassicSupervisorOfTheProgram(String level) {
        int logLevel = Logging.levelFor(level).get().asInt();
        start(Routee.ofClassic(Props.create(
                Resuming.class, () -> new Resuming(Props.create(Classic.class, Classic::new), logLevel))));

        send("a", "bad", "b");

        assertThat(receipt().failures())
                .extracting(RunReceipt.FailedMessage::index)
                .containsExactly(1);
    }

    @Test
    void aHungActorGivesBackTheRestOfItsRunIsReportedAndMayStillFinish() {
        start(routee("bare"));
        send("a", "b", "hang", "c");
        handled.receiveSeveralMessages(3);

        fixture.whileTimersRun(Duration.ofSeconds(1), () -> {
            assertThat(next(RequestRefused.class).kept()).isEqualTo(3);
            assertThat(next(RequestUnknown.class).setAside()).isTrue();
            assertThat(Stream.generate(fixture.host::receiveMessage).limit(2))
                    .hasExactlyElementsOfTypes(ReplicaNews.Condition.class, ReplicaNews.NeedsReplacing.class);

            connection.countDown();
            assertThat(receipt().taken()).isEqualTo(3);
            fixture.host.expectMessage(new ReplicaNews.Condition(REPLICA, Optional.empty()));
        });
        send("d");
        handled.expectMessage("d");
    }

    @Test
    void anActorThatStopsItselfLosesNoneOfItsRun() {
        start(routee("bare"));

        send("a", "stop", "b");

        assertThat(next(RequestRefused.class)).isEqualTo(new RequestRefused(1, REPLICA, true, false, 2));
        assertThat(receipt().failures()).isEmpty();
    }

    @Test
    void aMessageWithoutAReplyLastsUntilAChildHasDoneIt() {
        start(Routee.of(Behaviors.setup(context -> {
            ActorRef<Object> pool = context.spawn(Routers.pool(2, typed()), "pool");
            return Behaviors.receiveMessage(message -> {
                pool.tell(message);
                handled.expectMessage(message);
                caller.getRef().tell("passed on");
                return Behaviors.same();
            });
        })));
        send("hang");
        caller.expectMessage("passed on");
        fixture.handle.expectMessageClass(PaceChanged.class);
        assertThat(fixture.handle.expectMessageClass(PaceChanged.class).pace().lanes())
                .as("beside the open one")
                .isGreaterThan(1);

        connection.countDown();

        assertThat(receipt().taken()).isOne();
    }

    @Test
    void aRecordsReplyToIsWatchedAndStillEqualsTheOriginal() {
        start(routee("bare"));
        Ask sent = new Ask("a", caller.getRef());

        send(sent);

        Ask received = handled.expectMessageClass(Ask.class);
        assertThat(received).isEqualTo(sent).hasSameHashCodeAs(sent);
        received.replyTo().tell(StatusReply.error("no partner"));
        assertThat(next(RequestFailed.class).message()).isEqualTo("no partner");
        caller.expectMessageClass(StatusReply.class);
        caller.stop();
        handled.expectTerminated(received.replyTo());
    }

    @Test
    void aRecordIsStillWatchedAfterItsConstructorHasRefusedACopy() {
        start(routee("bare"));
        Digest closed = new Digest(new byte[] {1}, new AtomicBoolean(true), caller.getRef());
        closed.isOpen().set(false);
        send(closed);
        assertThat(handled.receiveMessage()).isSameAs(closed);
        receipt();

        send(new Digest(new byte[] {2}, new AtomicBoolean(true), caller.getRef()));

        assertReplyIsSeen(handled.expectMessageClass(Digest.class).replyTo());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlainClassIsWatchedIfItHasEqualsOrASerializer(boolean hasEquals) {
        start(routee("bare"));
        Ticket sent = hasEquals ? new EqualTicket(caller.getRef()) : new WireTicket(caller.getRef());

        send(sent);

        Ticket received = handled.expectMessageClass(sent.getClass());
        assertThat(received.equals(sent)).isEqualTo(hasEquals);
        assertThat(sent.replyTo).isSameAs(caller.getRef());
        assertReplyIsSeen(received.replyTo);
    }

    @Test
    void aPlainClassWhoseCopyWouldShowKeepsItsIdentity() {
        start(routee("bare"));
        Ticket plain = new Ticket(caller.getRef());
        FillableTicket fillable = new FillableTicket(caller.getRef());

        send(plain, fillable);

        assertThat(handled.receiveMessage()).isSameAs(plain);
        handled.expectMessageClass(FillableTicket.class).seat = 12;
        assertThat(fillable.seat).isEqualTo(12);
    }

    private void assertReplyIsSeen(ActorRef<Object> replyTo) {
        replyTo.tell(StatusReply.error("sold out"));
        assertThat(next(RequestFailed.class).message()).isEqualTo("sold out");
    }

    @Test
    void aClassicFailureAsReplyCounts() {
        start(routee("classic"));
        send(new Ask("a", caller.getRef()));

        handled.expectMessageClass(Ask.class).replyTo().tell(new Status.Failure(new IllegalStateException("down")));

        assertThat(next(RequestFailed.class).message()).isEqualTo("down");
    }

    @Test
    void aMessageIsOverWhenItsReplyToLeavesTheNode() {
        start(Routee.of(typed()).withReplyTo(Ask.class, Ask::replyTo, (ask, to) -> new Ask(ask.text(), to)));
        send(new Ask("a", caller.getRef()));

        SerializationExtension.get(fixture.kit.system())
                .serialize(handled.expectMessageClass(Ask.class).replyTo())
                .get();

        assertThat(receipt().taken()).isOne();
    }

    @Test
    void aClassThatCannotBeCopiedArrivesAsItIsAndIsNamedOnce() {
        start(routee("bare"));
        Stamped sent = new Stamped("a", caller.getRef());

        LoggingTestKit.warn("withReplyTo").expect(fixture.kit.system(), () -> {
            send(sent, sent);
            return receipt();
        });

        assertThat(handled.receiveMessage()).isSameAs(sent);
    }
}
