package io.swell.simulator.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.status.history.ClusterHistory;
import io.swell.controller.status.history.ClusterSample;
import io.swell.controller.status.history.DeploymentSample;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTally;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.simulator.MeasuredStarts;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.RecordedSpan;
import io.swell.simulator.trace.RequestLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the history that a controller would have of some bursts. The truth is a simulation with every request. */
class ReplayerTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final long START = 1_000_000_000_000L;
    private static final int SECONDS = 240;
    private static final Duration COLD_START = Duration.ofSeconds(3);
    private static final SwellSettings SETTINGS =
            SwellSettings.fromConfig(ConfigFactory.parseString("""
    swell.deployments.echo { handler = "com.acme.Echo", autoscaling {
      max-replicas = 12, look-back-period = 5s, upscale-delay = 8s, downscale-delay = 20s
      policy = ongoing-requests, slo.wait = 500ms
    } }
    """).withFallback(ConfigFactory.load()));
    private static final DeploymentConfig PRESENT = SETTINGS.deployments().get(0);
    private static final DeploymentConfig QUICKER = changed(Map.of("upscale-delay", "1s"));
    private static final Trace BURSTS = bursts();

    private static Trace bursts() {
        SplittableRandom random = new SplittableRandom(7);
        Trace.Builder trace = new Trace.Builder();
        for (double at = 0; at < SECONDS; at += random.nextExponential() / 30) {
            if ((at % 80 > 20.5 && at % 80 < 40) || random.nextInt(10) == 0) {
                trace.add(at, random.nextDouble(0.3, 0.7));
            }
        }
        return trace.build();
    }

    private static DeploymentConfig changed(Map<String, String> values) {
        return new SettingChanges(values).applyTo(PRESENT);
    }

    private static Estimate truth(DeploymentConfig config) {
        List<PastLoad.Period> seconds = IntStream.range(0, SECONDS)
                .mapToObj(i -> new PastLoad.Period(i, i + 1, 1))
                .toList();
        PastLoad exact = new PastLoad(
                seed -> BURSTS,
                BURSTS.size(),
                seconds,
                Optional.of(COLD_START),
                MeasuredStarts.NONE,
                1,
                Optional.of(new RealRun(1, 0, 0, 0)));
        return new Replayer(exact, config, SETTINGS, true)
                .play(List.of(config), Duration.ofMillis(500), 0, 5)
                .get(0);
    }

    /** The history after this many seconds, with this share of late requests. */
    private static HistoryAnswer history(int seconds, double late) {
        return history(seconds, late, 1);
    }

    private static HistoryAnswer history(int seconds, double late, int handles) {
        return history(START, seconds, late, handles);
    }

    private static HistoryAnswer history(long start, int seconds, double late, int handles) {
        ClusterHistory history = new ClusterHistory();
        List<Double> replicas = truth(PRESENT).replicas();
        ServiceTally served = new ServiceTally();
        int next = 0;
        for (int second = 0; second < seconds; second++) {
            int first = next;
            while (next < BURSTS.size() && BURSTS.arrival(next) < second + 1) {
                served.count(ECHO, (long) (BURSTS.service(next++) * 1e9), 1);
            }
            long from = start + second * 1_000L;
            int running = second < SECONDS ? (int) Math.round(replicas.get(second)) : 1;
            DeploymentSample sample = new DeploymentSample(
                    ECHO,
                    new DeploymentSample.Requests(
                            next - first, 0, 0, Math.round(next * late) - Math.round(first * late)),
                    BURSTS.busySlots(second, second + 1),
                    new DeploymentSample.Levels(0, 0, running, running, 0, 0, /* slots= */ 0, CallUse.NONE),
                    new DeploymentSample.Work(0, 0));
            history.add(new ClusterSample(
                    from,
                    from + 1_000,
                    List.of(sample),
                    List.of(new ClusterSample.Arrivals(ECHO, from, from + 1_000, next - first, handles)),
                    second < 30
                            ? Map.of()
                            : Map.of(ECHO, List.of(second < SECONDS + 120 ? COLD_START : Duration.ofMinutes(1)))));
            history.add(new HistoryCommand.Served(1_000, served.take()));
        }
        return new HistoryAnswer(
                history.knownMillis(),
                start,
                start,
                history.all(ECHO),
                true,
                history.replay(ECHO).stream().toList());
    }

    private static Replayer replayer(HistoryAnswer history, boolean isUnchanged) {
        return new Replayer(
                new RememberedLoad(ECHO, history).load(RequestLimit.ofProcess()), PRESENT, SETTINGS, isUnchanged);
    }

    private static Replayer after(int seconds) {
        return replayer(history(seconds, truth(PRESENT).late()), true);
    }

    private static Trust trust(Replayer replayer) {
        return Objects.requireNonNull(replayer.compare(QUICKER, "").trust());
    }

    @Test
    void saysWhatAnotherSettingWouldHaveDone() {
        Comparison played = after(SECONDS).compare(QUICKER, "");

        assertThat(played.changed().late())
                .isCloseTo(truth(QUICKER).late(), within(0.015))
                .isLessThan(played.configured().late() - 0.1);
        assertThat(played.changed().replicaSeconds()).isCloseTo(truth(QUICKER).replicaSeconds(), withinPercentage(5));
        assertThat(played.changed().replicas()).hasSameSizeAs(played.at());
        Estimate.Range range = Objects.requireNonNull(played.configured().lateRange());
        assertThat(played.ranLate()).isBetween(range.low(), range.high());
    }

    @Test
    void tenIdleMinutesWithSlowerStartsAddTheirCostAndChangeNothingElse() {
        Estimate atOnce = after(SECONDS).compare(QUICKER, "").configured();
        Estimate later = after(SECONDS + 600).compare(QUICKER, "").configured();

        assertThat(later.lateRange()).isEqualTo(atOnce.lateRange());
        assertThat(later.late()).isEqualTo(atOnce.late());
        assertThat(later.replicaSeconds() - atOnce.replicaSeconds()).isCloseTo(600, withinPercentage(5));
    }

    /** Five minutes later the history has steps of 20 s, of which the first began before the controller did. */
    @ParameterizedTest
    @ValueSource(longs = {2_000, 18_000})
    void adaptiveGetsTheSameAnswerFiveMinutesLater(long millisIntoStep) {
        DeploymentConfig adaptive = changed(Map.of("policy", "adaptive"));

        Estimate atOnce = replayer(history(START + millisIntoStep, SECONDS, 0, 1), true)
                .compare(adaptive, "")
                .changed();
        Estimate later = replayer(history(START + millisIntoStep, SECONDS + 300, 0, 1), true)
                .compare(adaptive, "")
                .changed();

        assertThat(later.lateRange()).isEqualTo(atOnce.lateRange());
        assertThat(later.late()).isEqualTo(atOnce.late());
    }

    @Test
    void aBurstThroughManyHandlesIsNoticedLater() {
        DeploymentConfig atOnce = changed(Map.of("upscale-delay", "0", "look-back-period", "2s"));
        Estimate one =
                replayer(history(SECONDS, 0, 1), true).compare(atOnce, "").changed();
        Estimate many =
                replayer(history(SECONDS, 0, 20), true).compare(atOnce, "").changed();

        assertThat(many.waitP99()).isGreaterThan(one.waitP99());
    }

    @Test
    void promisesNothingAtABottleneck() {
        Replayer replayer = after(SECONDS).withBottleneck("throughput stayed at 77/s");

        assertThat(trust(replayer).allowsFigures()).isFalse();
        assertThat(trust(replayer).sentence()).contains("throughput stayed at 77/s");
        assertThat(new Advisor(replayer).advise().suggestions()).isEmpty();
    }

    @Test
    void aMinuteOfLoadCannotTell() {
        assertThat(trust(after(60)).sentence()).startsWith("Too little load to tell");
        assertThat(new Advisor(after(60)).advise().suggestions()).isEmpty();
    }

    @Test
    void unexplainedLateRequestsCannotTellUnlessTheSettingsChanged() {
        assertThat(trust(replayer(history(SECONDS, 0.9), true)).level()).isEqualTo(Trust.NONE);
        assertThat(trust(replayer(history(SECONDS, 0.9), false)).level()).isEqualTo(Trust.ROUGH);
    }

    @Test
    void advisesNothingFromAReplayThatIsFarOff() {
        Advice advice = new Advisor(replayer(history(SECONDS, 0.9), false)).advise();

        assertThat(Objects.requireNonNull(advice.present().trust()).sentence()).startsWith("Far off");
        assertThat(advice.suggestions()).isEmpty();
    }

    @Test
    void theFirstSuggestionIsBetterWithTheExactRequestsToo() {
        Advice.Suggestion best =
                new Advisor(after(SECONDS)).advise().suggestions().get(0);

        Estimate real = truth(changed(best.changes()));
        assertThat(real.late())
                .isCloseTo(best.estimate().late(), within(0.03))
                .isLessThan(0.8 * truth(PRESENT).late());
        assertThat(real.replicaSeconds()).isLessThan(1.05 * truth(PRESENT).replicaSeconds());
    }

    @Test
    void aBurstBeginsWithinItsFirstSecond() {
        List<RecordedSpan> spans = List.of(new RecordedSpan(4, 5, 25, 0, 0), new RecordedSpan(5, 6, 100, 0, 0));

        assertThat(RecordedSpan.withJumps(spans))
                .containsExactly(new RecordedSpan(4, 4.75, 0, 0, 0), new RecordedSpan(4.75, 5, 25, 0, 0), spans.get(1));
    }

    @Test
    void aLowRateAfterSilenceBeginsWithinItsFirstSecond() {
        int[] counts = {2, 5, 7, 6, 6};
        List<RecordedSpan> spans = IntStream.range(0, counts.length)
                .mapToObj(i -> new RecordedSpan(i, i + 1, counts[i], 0, 0))
                .toList();

        assertThat(RecordedSpan.withJumps(spans))
                .startsWith(new RecordedSpan(0, 2 / 3.0, 0, 0, 0), new RecordedSpan(2 / 3.0, 1, 2, 0, 0), spans.get(1));
    }

    @Test
    void changesUnsetKeysAndReplaceLists() {
        String policies = "target-tracking.scale-up.policies";
        String steps = "[{\"period\":\"15s\",\"replicas\":2}]";
        SettingChanges changes = new SettingChanges(Map.of("slo.wait", "null", policies, steps));

        assertThat(changes.applyTo(PRESENT).autoscaling().sloWait()).isEmpty();
        assertThat(changes.applyTo(PRESENT)
                        .autoscaling()
                        .targetTracking()
                        .scaleUp()
                        .steps())
                .hasSize(1);
        assertThat(changes.hocon(ECHO).lines())
                .containsExactly(
                        "swell.deployments.echo.autoscaling.slo.wait = null",
                        "swell.deployments.echo.autoscaling." + policies + " = " + steps);
        assertThatThrownBy(() -> changed(Map.of(policies, "["))).isInstanceOf(InvalidConfiguration.class);
    }

    @Test
    void problemsNameSettingsAsTheQuestionDid() {
        assertThatThrownBy(() -> changed(Map.of("min-replicas", "500")))
                .hasMessage("max-replicas must be at least 1 and not below min-replicas, was: 12");
        assertThatThrownBy(() -> changed(Map.of("min-replicas", "-1", "upscale-delay", "soon", "nonsense", "1")))
                .hasMessageContainingAll("min-replicas", "upscale-delay", "nonsense");
    }
}
