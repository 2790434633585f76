package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSnapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's policy while reports are held up. Two processes make calls of 200 ms, and a replica has ten slots. */
class DelayedReportsTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final long SECOND = 1_000_000;
    private static final long EXPIRY = 3 * SECOND;

    private final class Caller {
        final ProcessId process;
        LoadSnapshot load = LoadSnapshot.ZERO;
        long sequence;
        long micros;

        Caller(ProcessId process) {
            this.process = process;
            autoscaler.load().admit(process, true, true);
        }

        /** Reports the calls of so many seconds. */
        void report(int seconds) {
            int calls = seconds * perSecond;
            micros += seconds * SECOND;
            load = load.withoutCounts()
                    .plus(new LoadSnapshot(0, perSecond / 5, 0, 0, calls, calls))
                    .extrapolated(seconds * SECOND);
            autoscaler
                    .load()
                    .record(
                            Reported.by(process, ++sequence)
                                    .at(micros)
                                    .names(0, "shop")
                                    .row(0, 1, load)
                                    .build(),
                            now);
        }
    }

    private final SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                    "swell.deployments.shop { max-ongoing-requests = 10, autoscaling { max-replicas = 500, slo.wait = 500ms } }")
            .withFallback(ConfigFactory.defaultReference()));
    private Autoscaler autoscaler = new Autoscaler(settings.controller(), () -> 0);
    private final Caller one = new Caller(Reported.A);
    private final Caller other = new Caller(Reported.B);
    private int perSecond = 100;
    private long now;
    private int usual;
    private int highest;

    @BeforeEach
    void theLoadIsSteady() {
        autoscaler.deploy(settings.deployments().get(0), 0);
        play(600, one, other);
        usual = autoscaler.target(SHOP);
        highest = usual;
    }

    private void play(int seconds, Caller... heard) {
        for (int second = 0; second < seconds; second++) {
            now += SECOND;
            for (Caller caller : heard) {
                caller.report(1);
            }
            autoscaler.load().markSilent(now, EXPIRY);
            decide();
        }
    }

    private void decide() {
        autoscaler.observeRunning(SHOP, autoscaler.target(SHOP));
        autoscaler.decide(now);
        highest = Math.max(highest, autoscaler.target(SHOP));
    }

    /** The controller decides before it has read all reports that have piled up. */
    @ParameterizedTest
    @CsvSource({"15, 0", "15, 1", "15, 7", "60, 1"})
    void aPauseOfTheControllerAddsNoReplica(int seconds, int readFirst) {
        now += seconds * SECOND;
        for (int report = 0; report < seconds; report++) {
            if (report == readFirst) {
                decide();
                now += SECOND / 4;
            }
            one.report(1);
            other.report(1);
        }
        decide();
        play(60, one, other);

        assertThat(highest).isEqualTo(usual);
    }

    /** Processes report ever less often while they get no answer, and each of these reports takes the controller over three seconds. */
    @Test
    void aBusyControllerThatReadsTheReportsOfItsPauseSlowlyAddsNoReplica() {
        now += 30 * SECOND;
        for (int seconds : new int[] {1, 8, 8, 8, 8, 8, 9}) {
            one.report(seconds);
            other.report(seconds);
            decide();
            now += seconds == 9 ? 0 : 10 * SECOND / 3;
        }
        play(60, one, other);

        assertThat(highest).isEqualTo(usual);
    }

    /** The return of its share looks like a trend, which may add a quarter. */
    @ParameterizedTest
    @ValueSource(ints = {15, 80})
    void theCallsOfANodeThatWasCutOffAreNoBurst(int seconds) {
        play(seconds, one);
        other.report(seconds);
        play(60, one, other);

        assertThat(highest).isBetween(usual, usual + 1);
    }

    @Test
    void aLoadThatHasRisenInAPauseGetsItsReplicasSecondsLater() {
        perSecond = 400;
        now += 15 * SECOND;
        one.report(15);
        other.report(15);
        play(8, one, other);

        assertThat(autoscaler.target(SHOP)).isBetween(16, 26);
    }

    @Test
    void processesThatComeOverToANewControllerOneByOneAreNoTrend() {
        perSecond = 1_000;
        play(600, one, other);
        usual = autoscaler.target(SHOP);
        highest = usual;
        replaceController();

        askForSnapshot(one);
        play(3, one);
        askForSnapshot(other);
        play(60, one, other);

        assertThat(highest).isEqualTo(usual);
    }

    @Test
    void aProcessThatNeverComesOverDoesNotStopTheScaling() {
        replaceController();
        perSecond = 800;

        askForSnapshot(one);
        for (int second = 0; second < 10; second++) {
            askForSnapshot(other);
            play(1, one);
        }

        assertThat(autoscaler.target(SHOP)).isGreaterThanOrEqualTo(16);
    }

    private void replaceController() {
        byte[] learned = autoscaler.of(SHOP).state(now).orElseThrow();
        autoscaler = new Autoscaler(settings.controller(), () -> 0);
        autoscaler.deploy(settings.deployments().get(0), now);
        autoscaler.adopt(SHOP, usual);
        autoscaler.of(SHOP).restore(learned, now);
        autoscaler.load().admit(one.process, true, false);
        autoscaler.load().admit(other.process, true, false);
    }

    private void askForSnapshot(Caller caller) {
        autoscaler
                .load()
                .record(Reported.by(caller.process, ++caller.sequence).on(1).build(), now);
    }

    @Test
    void processesThatKeepReturningDoNotStopTheScaling() {
        Caller[] flapping = new Caller[12];
        for (int i = 0; i < flapping.length; i++) {
            flapping[i] = new Caller(ProcessId.of("flapping-" + i, 1));
        }
        for (int second = 0; second < 60; second++) {
            int ofOthers = second < 30 ? 100 : 400;
            perSecond = 0;
            flapping[second % flapping.length].report(1);
            perSecond = ofOthers;
            play(1, one, other);
        }

        assertThat(autoscaler.target(SHOP)).isGreaterThanOrEqualTo(16);
    }
}
