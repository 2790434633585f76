package io.swell.replica.turns;

import static io.swell.replica.life.ReplicaFixture.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.life.ReplicaFixture;
import io.swell.shared.protocol.ReplicaCommand;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The start, the restarts and the end of an actor that is a replica. */
final class ActorLifeTest {

    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "parser");

    private sealed interface Command {}

    private record Parse(String text, ActorRef<String> replyTo) implements Command {}

    private enum Own implements Command {
        LOADED,
        FAIL,
        STOP,
        FLUSHED
    }

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final TestProbe<Object> events = fixture.kit.createTestProbe();
    private final TestProbe<ActorRef<Command>> setups = fixture.kit.createTestProbe();

    @AfterEach
    void close() {
        fixture.close();
    }

    private Behavior<Command> parser() {
        return Behaviors.setup(context -> {
            setups.getRef().tell(context.getSelf());
            return Behaviors.receive(Command.class)
                    .onMessage(Parse.class, this::onParse)
                    .onMessageEquals(Own.LOADED, () -> {
                        context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
                        return Behaviors.same();
                    })
                    .onMessageEquals(Own.FAIL, () -> {
                        throw new IllegalStateException("no model");
                    })
                    .onMessageEquals(Own.STOP, () -> note(Own.STOP))
                    .onMessageEquals(Own.FLUSHED, Behaviors::stopped)
                    .onSignal(PostStop.class, signal -> note("PostStop"))
                    .build();
        });
    }

    private Behavior<Command> onParse(Parse parse) {
        switch (parse.text()) {
            case "bad" -> throw new IllegalArgumentException("cannot parse");
            case "deep" -> throw new StackOverflowError();
            case "later" -> note(parse);
            default -> parse.replyTo().tell(parse.text());
        }
        return Behaviors.same();
    }

    private Behavior<Command> note(Object event) {
        events.getRef().tell(event);
        return Behaviors.same();
    }

    private ActorRef<ReplicaCommand> start(Routee<Command> routee) {
        return fixture.start(context -> RequestHandler.ofRoutee(String.class, String.class, routee, Parse::new), 10);
    }

    private ActorRef<ReplicaCommand> running(Routee<Command> routee) {
        ActorRef<ReplicaCommand> replica = start(routee);
        fixture.host.expectMessage(new ReplicaNews.Started(REPLICA));
        return replica;
    }

    private Behavior<Command> failingSetup(AtomicInteger failures) {
        return Behaviors.setup(context -> {
            if (failures.getAndDecrement() > 0) {
                events.getRef().tell("thrown");
                throw new IllegalStateException("no model");
            }
            return parser();
        });
    }

    private String failureOfReplica() {
        return fixture.host.expectMessageClass(ReplicaNews.Failed.class).detail();
    }

    @Test
    void anExceptionInTheSetupIsAFailedStart() {
        start(Routee.of(failingSetup(new AtomicInteger(1))));

        assertThat(failureOfReplica()).contains("could not start", "no model");
    }

    @Test
    void anActorThatStopsInItsSetupHasNotStarted() {
        start(Routee.of(Behaviors.setup(context -> Behaviors.stopped())));

        assertThat(failureOfReplica()).contains("could not start", "stopped before it was ready");
    }

    @Test
    void aSetupThatItsSupervisorRepeatsStartsTheReplicaOnceItReturns() {
        Duration pause = Duration.ofSeconds(5);
        ActorRef<ReplicaCommand> replica = start(Routee.of(Behaviors.supervise(failingSetup(new AtomicInteger(1)))
                .onFailure(
                        SupervisorStrategy.restartWithBackoff(pause, pause, 0).withLoggingEnabled(false))));
        events.expectMessage("thrown");
        fixture.expectNothingMore(replica);
        fixture.host.expectNoMessage(Duration.ofMillis(100));

        fixture.host.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(pause);
            return fixture.host.expectMessage(Duration.ofMillis(100), new ReplicaNews.Started(REPLICA));
        });
    }

    @Test
    void anActorThatLoadsLaterIsReadyWhenItRegisters() {
        fixture.kit.system().receptionist().tell(Receptionist.register(KEY, fixture.kit.spawn(Behaviors.ignore())));
        start(Routee.of(parser()).readyWhenRegistered(KEY));
        ActorRef<Command> actor = setups.receiveMessage();
        fixture.host.expectNoMessage(Duration.ofMillis(100));

        actor.tell(Own.LOADED);

        fixture.host.expectMessage(new ReplicaNews.Started(REPLICA));
    }

    @Test
    void anActorThatFailsBeforeItRegistersHasNotStarted() {
        ActorRef<ReplicaCommand> replica = start(Routee.of(parser()).readyWhenRegistered(KEY));

        setups.receiveMessage().tell(Own.FAIL);

        assertThat(failureOfReplica()).contains("no model");
        fixture.host.expectTerminated(replica);
    }

    @Test
    void aBadRequestFailsOnlyItself() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(parser()));

        for (int id = 0; id < 20; id += 2) {
            assertThat(fixture.callUntilTaken(replica, id, "bad").toString()).contains("cannot parse");
            events.expectMessage("PostStop");
            assertThat(fixture.responseOf(fixture.callUntilTaken(replica, id + 1, "sound")))
                    .isEqualTo("sound");
        }
        assertThat(fixture.callUntilTaken(replica, 20, "deep").toString()).contains("StackOverflowError");
        assertThat(fixture.responseOf(fixture.callUntilTaken(replica, 21, "sound")))
                .isEqualTo("sound");
        fixture.host.expectNoMessage(Duration.ZERO);
    }

    @Test
    void aSupervisorThatStopsTheActorCostsNoReplica() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(Behaviors.supervise(parser())
                .onFailure(SupervisorStrategy.stop().withLoggingEnabled(false))));

        assertThat(fixture.callUntilTaken(replica, 1, "bad").toString()).contains("cannot parse");
        assertThat(fixture.responseOf(fixture.callUntilTaken(replica, 2, "sound")))
                .isEqualTo("sound");
    }

    @Test
    void aRestartAwaitsOpenRepliesForAMomentAndFailsTheRest() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(parser()));
        replica.tell(fixture.request(1, "later"));
        Parse piped = events.expectMessageClass(Parse.class);
        setups.receiveMessage()
                .tell(new Parse("the turn is over", events.getRef().narrow()));
        events.expectMessage("the turn is over");
        replica.tell(fixture.request(2, "later"));
        events.expectMessageClass(Parse.class);
        fixture.whileTimersRun(Duration.ofMillis(100), () -> fixture.callUntilTaken(replica, 3, "bad"));
        fixture.callUntilTaken(replica, 4, "sound");

        piped.replyTo().tell("survived");
        assertThat(fixture.expectResponse(1)).isEqualTo("survived");
        fixture.whileTimersRun(
                Duration.ofSeconds(1),
                () -> assertThat(fixture.expectFailure(2).message())
                        .contains("failed while it had the request", "cannot parse"));
    }

    @Test
    void anActorThatKeepsFailingByItselfEndsItsReplica() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(parser()));
        fixture.callUntilTaken(replica, 1, "sound");

        setups.receiveMessage().tell(Own.FAIL);
        setups.receiveMessage().tell(Own.FAIL);

        assertThat(failureOfReplica()).contains("no model");
    }

    @Test
    void theReplicaSendsTheStopMessageAndWaitsForTheEnd() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(parser()).withStopMessage(Own.STOP));

        replica.tell(ReplicaActor.Order.STOP);
        events.expectMessage(Own.STOP);
        events.expectNoMessage(Duration.ofMillis(100));
        setups.receiveMessage().tell(Own.FLUSHED);

        events.expectMessage("PostStop");
        events.expectTerminated(replica);
    }

    @Test
    void anActorThatIgnoresItsStopMessageIsStoppedAtTheTimeout() throws Exception {
        ActorRef<ReplicaCommand> replica = running(Routee.of(parser()).withStopMessage(Own.STOP));
        replica.tell(ReplicaActor.Order.STOP);
        events.expectMessage(Own.STOP);

        fixture.time.timePasses(TestSystems.GRACE);

        events.expectMessage("PostStop");
        events.expectTerminated(replica);
    }
}
