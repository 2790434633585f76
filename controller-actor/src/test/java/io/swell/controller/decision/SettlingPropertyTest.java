package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSnapshot;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Once a load has been constant for as long as all windows and delays last, the target stays; after as long without
 * load, the target is the minimum. Decisions are made at the same times as in the controller: after a report, after a
 * change of running replicas, and when the autoscaler is due.
 *
 * <p>{@code adaptive} continues to learn under a constant load, and may find later that fewer replicas are enough.
 * Without load it stays ready for jumps that came twice until it has forgotten them after an hour.
 */
class SettlingPropertyTest {

    private static final long SECOND = 1_000_000;
    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final ProcessId[] PROCESSES = {Reported.A, Reported.B};
    private static final int LOOK_BACK = 20;
    private static final int UP = 15;
    private static final int DOWN = 60;
    private static final int TO_ZERO = 40;

    /**
     * Plays random loads.
     *
     * @param settles seconds that the policy's own windows and delays take, beside the delay of the last replica
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"ongoing-requests, 80", "panic-window, 150", "target-tracking, 360", "adaptive, 4200"})
    void settles(String policy, int settles) {
        long first = new SplittableRandom().nextLong();
        for (long seed = first; seed < first + 150; seed++) {
            try {
                Run run = new Run(new SplittableRandom(seed), policy);
                if (!policy.equals("adaptive")) {
                    run.staysUnderAConstantLoadAfter((settles + TO_ZERO + 5) * SECOND);
                }
                run.fallsToTheMinimumWithin((settles + TO_ZERO + 5) * SECOND);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        System.out.println("settling under " + policy + ": seeds from " + first);
    }

    private static final class Run {
        private final SplittableRandom random;
        private final Autoscaler autoscaler =
                new Autoscaler(SwellSettings.fromConfig(ConfigFactory.load()).controller(), () -> 0);
        private final long[] integrals = new long[PROCESSES.length];
        private final long[] sentMicros = new long[PROCESSES.length];
        private final int[] ongoing = new int[PROCESSES.length];
        private final int[] arrivals = new int[PROCESSES.length];
        private final int[] sequences = new int[PROCESSES.length];
        private final int minimum;
        private final long startMicros;
        private long nowMicros = SECOND;
        private long runsMicros = Long.MAX_VALUE;

        Run(SplittableRandom random, String policy) {
            this.random = random;
            this.minimum = random.nextInt(3);
            this.startMicros = random.nextLong(2 * SECOND);
            autoscaler.deploy(
                    ECHO,
                    Declared.deployment()
                            .policy(policy)
                            .slo(1, 0.01)
                            .bounds(minimum, 100)
                            .targetOngoing(
                                    random.nextBoolean() ? 1 + random.nextInt(4) : 0.1 * (1 + random.nextInt(50)))
                            .lookBack(LOOK_BACK)
                            .delays(UP, DOWN)
                            .delayToZero(TO_ZERO)
                            .config(),
                    Declared.SLOTS,
                    nowMicros);
            for (int process = 0; process < PROCESSES.length; process++) {
                autoscaler.load().admit(PROCESSES[process], true, true);
                sentMicros[process] = nowMicros;
                report(process, 0);
            }
        }

        void staysUnderAConstantLoadAfter(long micros) {
            playRandomLoad();
            staysAfter(micros);
        }

        void fallsToTheMinimumWithin(long micros) {
            playRandomLoad();
            for (int process = 0; process < PROCESSES.length; process++) {
                report(process, 0);
                passUntil(nowMicros + random.nextLong(SECOND));
            }
            staysAfter(micros);
            assertThat(autoscaler.target(ECHO))
                    .as("target without load: %s", autoscaler.explain(ECHO, nowMicros))
                    .isEqualTo(minimum);
            assertThat(autoscaler.dueMicros()).as("due with nothing to do").isEqualTo(Long.MAX_VALUE);
        }

        private void playRandomLoad() {
            for (int change = random.nextInt(60); change > 0; change--) {
                passUntil(nowMicros + random.nextLong(random.nextInt(5) == 0 ? 100 * SECOND : 3 * SECOND));
                report(random.nextInt(PROCESSES.length), random.nextInt(3) == 0 ? 0 : random.nextInt(40));
            }
        }

        private void staysAfter(long micros) {
            passUntil(nowMicros + micros);
            int target = autoscaler.target(ECHO);
            passUntil(nowMicros + 1_000 * SECOND);
            assertThat(autoscaler.target(ECHO))
                    .as("target under a constant load")
                    .isEqualTo(target);
            assertThat(autoscaler.explain(ECHO, nowMicros).target())
                    .as("target in an explanation on request")
                    .isEqualTo(target);
        }

        /** Advances time and decides whenever a decision is due or replicas have started. */
        private void passUntil(long endMicros) {
            decide();
            for (long next = next(); next <= endMicros; next = next()) {
                nowMicros = Math.max(nowMicros, next);
                if (runsMicros <= nowMicros) {
                    runsMicros = Long.MAX_VALUE;
                    autoscaler.observeRunning(ECHO, autoscaler.target(ECHO));
                }
                decide();
            }
            nowMicros = endMicros;
        }

        private long next() {
            return Math.min(runsMicros, autoscaler.dueMicros());
        }

        private void decide() {
            if (!autoscaler.decide(nowMicros).isEmpty()) {
                runsMicros = nowMicros + startMicros;
            }
        }

        private void report(int process, int load) {
            integrals[process] += ongoing[process] * (nowMicros - sentMicros[process]);
            ongoing[process] = load;
            arrivals[process] += load; // all earlier requests have ended
            sentMicros[process] = nowMicros;
            int sequence = ++sequences[process];
            Reported report = Reported.by(PROCESSES[process], sequence).on(sequence - 1);
            autoscaler
                    .load()
                    .record(
                            (sequence == 1 ? report.names(0, ECHO.name()) : report)
                                    .row(
                                            0,
                                            1,
                                            new LoadSnapshot(
                                                    0,
                                                    load,
                                                    0,
                                                    integrals[process],
                                                    arrivals[process],
                                                    arrivals[process] - load,
                                                    0,
                                                    0,
                                                    0))
                                    .build(),
                            nowMicros);
        }
    }
}
