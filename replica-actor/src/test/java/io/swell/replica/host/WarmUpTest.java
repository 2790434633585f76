package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.TestSystems;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand.StartReplica;
import java.time.Duration;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

final class WarmUpTest {

    private static final Duration USUAL = Duration.ofMillis(10);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long MILLI = 1_000_000;

    @Test
    void codeThatIsQuickFromTheStartIsWarmAfterOnePeriod() {
        assertThat(secondsUntilWarm(50, second -> 12, second -> 50)).isEqualTo(4);
    }

    @Test
    void waitsForTheCompiler() {
        assertThat(secondsUntilWarm(50, second -> 12, second -> second <= 20 ? 600 : 50))
                .isEqualTo(24);
    }

    @Test
    void waitsForCallsThatAreSlowForAnotherReason() {
        assertThat(secondsUntilWarm(1, second -> second <= 30 ? 80 : 10, second -> 0))
                .isEqualTo(35);
    }

    /** Five slots wait for one lock, so a hundred calls of 10 ms end in a second. */
    @Test
    void takesNoQueueAtALockForColdCode() {
        assertThat(secondsUntilWarm(100, second -> 50, second -> 0)).isEqualTo(8);
    }

    @Test
    void waitsForCallsAtThatPaceThatStillGetQuicker() {
        assertThat(secondsUntilWarm(100, second -> Math.max(10, 100 - 4 * second), second -> 0))
                .isEqualTo(24);
    }

    @Test
    void waitsForManySlowCallsSideBySide() {
        assertThat(secondsUntilWarm(1_000, second -> second <= 20 ? 50 : 10, second -> 0))
                .isEqualTo(24);
    }

    @Test
    void endsAtTheLimit() {
        assertThat(secondsUntilWarm(50, second -> 80, second -> 900)).isEqualTo(60);
    }

    @Test
    void endsWhenNoCallsCome() {
        assertThat(secondsUntilWarm(0, second -> 0, second -> 900)).isEqualTo(10);
    }

    @Test
    void aLongFirstCallIsNoIdleness() {
        WarmUp warmUp = new WarmUp(USUAL, LIMIT);
        warmUp.check(new WarmUp.Reading(0, 0), 1);
        warmUp.check(new WarmUp.Reading(30_000 * MILLI, 0), 1);
        assertThat(warmUp.isOver()).isFalse();
    }

    @Test
    void thereIsNoneWithoutRecentCallsOrIfItIsTurnedOff() {
        assertThat(new WarmUp(Duration.ZERO, LIMIT).isOver()).isTrue();
        assertThat(new WarmUp(USUAL, Duration.ZERO).isOver()).isTrue();
    }

    @Test
    void aHostReportsItsEndAndStartsTheNextReplicaWarm() {
        ReplicaHostSettings settings = new ReplicaHostSettings(
                ResourceAmounts.NONE,
                Duration.ofSeconds(1),
                TestSystems.SETTINGS.dispatcher(),
                LIMIT,
                "",
                "",
                "",
                true,
                false,
                Duration.ofMillis(1),
                false);
        ReplicaId first = TestSystems.replica("a");
        ReplicaId second = TestSystems.replica("b");
        try (HostFixture fixture = new HostFixture(settings).introduced()) {
            fixture.host.tell(
                    new StartReplica(HostFixture.TERM, first, TestSystems.spec(2), 0, 10_000, /* jobsPerCore= */ 0));
            assertThat(fixture.awaitPhase(first, ReplicaPhase.RUNNING).warming())
                    .isTrue();
            boolean isWarming = true;
            for (int checks = 0; isWarming && checks < 1_000; checks++) {
                fixture.letHostCatchUp();
                fixture.time.timePasses(WarmUps.INTERVAL);
                isWarming = fixture.awaitPhase(first, ReplicaPhase.RUNNING).warming();
            }
            assertThat(isWarming).isFalse();

            fixture.stop(first);
            fixture.host.tell(
                    new StartReplica(HostFixture.TERM, second, TestSystems.spec(3), 0, 10_000, /* jobsPerCore= */ 0));
            assertThat(fixture.awaitPhase(second, ReplicaPhase.RUNNING).warming())
                    .isFalse();
        }
    }

    /** Both functions give milliseconds for each second. */
    private static int secondsUntilWarm(int callsPerSecond, IntUnaryOperator call, IntUnaryOperator compiling) {
        WarmUp warmUp = new WarmUp(USUAL, LIMIT);
        warmUp.check(new WarmUp.Reading(0, 0), 0);
        long compiled = 0;
        int second = 0;
        while (!warmUp.isOver() && second++ < 100) {
            for (int i = 0; i < callsPerSecond; i++) {
                warmUp.served(call.applyAsInt(second) * MILLI);
            }
            compiled += compiling.applyAsInt(second) * MILLI;
            warmUp.check(new WarmUp.Reading(1_000 * MILLI * second, compiled), callsPerSecond > 1 ? 1 : 0);
        }
        return second;
    }
}
