package io.swell.controller.decision;

import static io.swell.controller.load.Reported.A;
import static io.swell.controller.load.Reported.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.load.LoadSnapshot;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The controller dates a report by its arrival, so a report that is slower than the others changes the mean load. In each test 15
 * requests are ongoing all the time, which needs 8 replicas. Reports are sent every 500 ms, and those of ten seconds are slow.
 */
class SlowReportsTest {

    private static final long SECOND = 1_000_000;
    private static final long STEP = 10_000;
    private static final long INTERVAL = SECOND / 2;
    private static final int ONGOING = 15;

    private final DoubleSummaryStatistics means = new DoubleSummaryStatistics();
    private final Set<Integer> targets = new HashSet<>();

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 150", "30, 150", "30, 1000"})
    void theMeanIsWrongByTheShareThatTheExtraTimeHasOfTheLookBackPeriod(int lookBackSeconds, int slowerMillis) {
        run(config(Duration.ofSeconds(lookBackSeconds), Duration.ofSeconds(30)), slowerMillis);

        double error = ONGOING * slowerMillis / 1000.0 / lookBackSeconds;
        assertThat(means.getMin()).isCloseTo(ONGOING - error, within(0.01));
        assertThat(means.getMax()).isCloseTo(ONGOING + error, within(0.01));
    }

    @Test
    void withShortPeriodsTheErrorMovesTheTarget() {
        run(config(Duration.ofSeconds(2), Duration.ofMillis(500)), 150);

        assertThat(targets).containsExactlyInAnyOrder(7, 8, 9);
    }

    @Test
    void delaysThatAreLongerThanTheLookBackPeriodOutlastTheError() {
        run(config(Duration.ofSeconds(2), Duration.ofSeconds(3)), 400);

        assertThat(means.getMax()).isGreaterThan(16);
        assertThat(targets).containsExactly(8);
    }

    private void run(AutoscalingConfig config, int slowerMillis) {
        Autoscaler autoscaler =
                new Autoscaler(SwellSettings.fromConfig(ConfigFactory.load()).controller(), () -> 0);
        autoscaler.deploy(ECHO, config, Declared.SLOTS, 0);
        autoscaler.load().admit(A, true, true);
        autoscaler.adopt(ECHO, 8);
        long sent = 0;
        for (long now = 0; now < 120 * SECOND; now += STEP) {
            for (; arrival(sent, slowerMillis) <= now; sent += INTERVAL) {
                LoadSnapshot load = new LoadSnapshot(0, ONGOING, 0, ONGOING * sent, ONGOING, 0, 0, 0, 0);
                Reported report = Reported.by(A, 1 + sent / INTERVAL).names(0, "echo");
                autoscaler.load().record(report.row(0, 1, load).build(), now);
            }
            autoscaler.observeRunning(ECHO, autoscaler.target(ECHO));
            autoscaler.decide(now);
            targets.add(autoscaler.target(ECHO));
            if (now >= 35 * SECOND) {
                means.accept(autoscaler.explain(ECHO, now).basis().load().ongoing());
            }
        }
    }

    private static long arrival(long sent, int slowerMillis) {
        return sent >= 40 * SECOND && sent < 50 * SECOND ? sent + slowerMillis * 1000L : sent;
    }

    private static AutoscalingConfig config(Duration lookBack, Duration delays) {
        return RecordBuilder.of(AutoscalingConfig.class)
                .like(Declared.deployment().config())
                .with("policy", "ongoing-requests")
                .with("maxReplicas", 12)
                .with("targetOngoingRequests", 2)
                .with("lookBackPeriod", lookBack)
                .with("upscaleDelay", delays)
                .with("downscaleDelay", delays)
                .build();
    }
}
