package io.swell.handle.choice;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.Loads;
import io.swell.handle.routing.PlayedRouter;
import io.swell.handle.routing.PlayedRouter.Answer;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ten actors whose messages take 100 ms, or fail at once. */
class OutageProbesTest {

    private static final ReplicaPace SOUND = new ReplicaPace(ServingState.SERVING, 100 * MILLI, 1, true);

    private boolean isDown = true;

    private static ReplicaPace throwing(ServingState state) {
        return new ReplicaPace(state, 100 * MILLI, 1, true, false, 0, false, ReplicaPace.Work.SEEN, true);
    }

    /** @param fails by the actor and the message */
    private static PlayedRouter actors(long workNanos, BiPredicate<Integer, Integer> fails) {
        return new PlayedRouter(
                10,
                10,
                (actor, number) -> fails.test(actor, number)
                        ? new Answer(MILLI, throwing(ServingState.SUSPECT), true)
                        : new Answer(workNanos, SOUND, false));
    }

    @Test
    void aBacklogOutlastsAShortOutage() {
        PlayedRouter actors = actors(100 * MILLI, (_, _) -> isDown).send(600).pass(5 * SECOND);
        isDown = false;
        actors.pass(7 * SECOND);

        assertThat(actors.failed).hasSizeBetween(20, 35);
        assertThat(actors.ongoing.unanswered()).isZero();
    }

    @Test
    void allActorsWorkAgainBeforeALongProbeHasEnded() {
        PlayedRouter actors = actors(60 * SECOND, (_, _) -> isDown).send(600).pass(2 * SECOND);
        isDown = false;
        actors.pass(SECOND);

        assertThat(actors.ongoing.unanswered() - actors.ongoing.waiting()).isEqualTo(10);
    }

    @Test
    void invalidMessagesDrain() {
        PlayedRouter actors =
                actors(100 * MILLI, (_, number) -> number < 1_000).send(1_100).pass(30 * SECOND);

        assertThat(actors.failed).hasSize(1_000);
        assertThat(actors.ongoing.unanswered()).isZero();
    }

    @Test
    void aLastingFailureEndsEachMessage() {
        PlayedRouter actors = actors(100 * MILLI, (_, _) -> true).send(50_000).pass(40 * SECOND);

        assertThat(actors.failed).hasSize(50_000);
    }

    @Test
    void aSecondOutageIsHeldLikeTheFirst() {
        PlayedRouter actors = actors(100 * MILLI, (_, _) -> isDown).send(600).pass(12 * SECOND);
        isDown = false;
        actors.pass(10 * SECOND).failed.clear();
        isDown = true;

        assertThat(actors.send(600).pass(5 * SECOND).failed).hasSizeBetween(20, 40);
    }

    @Test
    void aMessageThatWaitsAloneFailsAtOnce() {
        PlayedRouter actors = actors(100 * MILLI, (_, _) -> true);

        IntStream.range(0, 100).forEach(_ -> actors.send(1).pass(2 * MILLI));

        assertThat(actors.failed).hasSize(100);
    }

    @Test
    void anActorThatRestartsAfterEachMessageIsNotWaitedFor() {
        ReplicaLoad restarting = Loads.replica(0);
        restarting.paced(throwing(ServingState.FULL));

        assertThat(SuspectShares.hasSound(List.of(restarting))).isFalse();
    }

    @Test
    void aSingleBrokenActorGetsHalfItsShareOfABacklog() {
        PlayedRouter actors = actors(SECOND, (actor, _) -> actor == 0).send(200).pass(30 * SECOND);

        assertThat(actors.failed).hasSizeBetween(5, 11);
        assertThat(actors.ongoing.unanswered()).isZero();
    }
}
