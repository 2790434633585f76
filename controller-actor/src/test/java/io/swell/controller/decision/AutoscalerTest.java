package io.swell.controller.decision;

import static io.swell.controller.load.Reported.A;
import static io.swell.controller.load.Reported.B;
import static io.swell.controller.load.Reported.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.controller.decision.Autoscaler.Change;
import io.swell.controller.load.Reported;
import io.swell.shared.config.AggregationFunction;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ControllerSettings;
import io.swell.shared.config.PanicWindowConfig;
import io.swell.shared.config.ServiceLevelConfig;
import io.swell.shared.config.TargetTrackingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Which deployments the autoscaler evaluates, and when. The time of a deployment's latest decision shows whether it was
 * evaluated. The look-back period is 10 s, the upscale delay 2 s, the downscale delay 5 s; while the average still
 * changes, a deployment is evaluated every 500 ms.
 */
class AutoscalerTest {

    private static final long SECOND = 1_000_000;
    private static final long LOOK_BACK = 10 * SECOND;

    private final Autoscaler autoscaler = new Autoscaler(
            new ControllerSettings(
                    Duration.ofMillis(100),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(3),
                    20,
                    Duration.ofSeconds(5),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(30),
                    3,
                    Duration.ofMillis(100),
                    "dispatcher",
                    true),
            () -> 0);
    private final List<DeploymentId> deployed = new ArrayList<>();
    private long sequence = 1;

    @Test
    void tenThousandIdleDeploymentsCauseNoDecisions() {
        deploy(10_000, config(0, 5));
        autoscaler.load().admit(A, true, true);
        autoscaler.load().record(Reported.by(A, sequence).build(), 0);
        long now = settle(0);

        assertThat(autoscaler.dueMicros()).isEqualTo(Long.MAX_VALUE);
        for (int i = 1; i <= 100; i++) {
            heartbeat(A, now + i);
            assertThat(autoscaler.decide(now + i)).isEmpty();
            assertThat(autoscaler.dueMicros()).isEqualTo(Long.MAX_VALUE);
        }

        assertThat(evaluatedSince(now + 1))
                .as("deployments evaluated for a heartbeat")
                .isEmpty();
    }

    @Test
    void decidesOnlyForChangedDeployments() {
        deploy(100, config(0, 5));
        autoscaler.load().admit(A, true, true);
        autoscaler.load().record(Reported.by(A, sequence).build(), 0);
        long now = settle(0) + SECOND;

        report(deployed.get(7), 3, 0, now);
        List<Change> changes = autoscaler.decide(now);

        assertThat(evaluatedSince(now)).containsExactly(deployed.get(7));
        assertThat(changes).singleElement().satisfies(change -> {
            assertThat(change.deployment()).isEqualTo(deployed.get(7));
            assertThat(change.decision().reason()).isEqualTo(DecisionReason.COLD_START);
            assertThat(change.decision().target()).isEqualTo(1);
        });
        assertThat(autoscaler.target(deployed.get(7))).isEqualTo(1);
    }

    @Test
    void withManyProcessesOnlyADoubledLoadIsDecidedWithinASecond() {
        deploy(1, config(1, 5));
        autoscaler.load().admit(A, true, true);
        for (int i = 0; i < 40; i++) {
            autoscaler.load().admit(new ProcessId("other:1", i), true, true);
        }
        report(deployed.get(0), 0, 10, SECOND);
        autoscaler.decide(SECOND);

        report(deployed.get(0), 0, 15, SECOND + 1);
        autoscaler.decide(SECOND + 1);
        assertThat(evaluatedSince(SECOND + 1)).isEmpty();
        assertThat(autoscaler.dueMicros()).isLessThanOrEqualTo(2 * SECOND);

        report(deployed.get(0), 0, 21, SECOND + 2);
        autoscaler.decide(SECOND + 2);
        assertThat(evaluatedSince(SECOND + 2)).isEqualTo(deployed);
    }

    @Test
    void decidesWhenRunningReplicasChange() {
        deploy(2, config(1, 5));
        autoscaler.load().admit(A, true, true);
        heartbeat(A, 0);
        long now = settle(0) + SECOND;

        assertThat(autoscaler.observeRunning(deployed.get(0), 1)).isTrue();
        assertThat(autoscaler.observeRunning(deployed.get(0), 1))
                .as("the same number again")
                .isFalse();
        assertThat(autoscaler.dueMicros()).isEqualTo(Long.MIN_VALUE);
        autoscaler.decide(now);

        assertThat(evaluatedSince(now)).containsExactly(deployed.get(0));
        assertThat(autoscaler.explain(deployed.get(0), now).basis().running()).isEqualTo(1);
    }

    @Test
    void decidesWhenTheConfigurationChanges() {
        deploy(2, config(1, 5));
        autoscaler.load().admit(A, true, true);
        heartbeat(A, 0);
        long now = settle(0) + SECOND;

        autoscaler.deploy(deployed.get(1), config(3, 5), Declared.SLOTS, now);

        assertThat(autoscaler.decide(now)).extracting(Change::deployment).containsExactly(deployed.get(1));
        assertThat(autoscaler.target(deployed.get(1))).isEqualTo(3);
        assertThat(evaluatedSince(now)).containsExactly(deployed.get(1));
    }

    @Test
    void decidesAtADeadlineWithoutANewReport() {
        deploy(1, config(1, 5));
        autoscaler.load().admit(A, true, true);
        autoscaler.observeRunning(deployed.get(0), 1);
        report(deployed.get(0), 0, 8, 0);
        assertThat(autoscaler.decide(0)).isEmpty();
        assertThat(lastReason(deployed.get(0))).isEqualTo(DecisionReason.WAITS_FOR_UPSCALE_DELAY);

        assertThat(autoscaler.decide(autoscaler.dueMicros() - 1)).isEmpty();
        assertThat(evaluatedSince(1)).as("before it is due").isEmpty();
        long granted = until(deployed.get(0), 4);

        // 8 requests at 2 per replica need 4 replicas, added after 2 s or, by rounding, a microsecond earlier.
        assertThat(granted).isBetween(2 * SECOND - 1, 2 * SECOND);
    }

    @Test
    void decidesForAllWhenReportingProcessesChange() {
        deploy(3, config(0, 5));
        autoscaler.load().admit(A, true, true);
        heartbeat(A, 0);
        long now = settle(0) + SECOND;

        autoscaler.load().admit(B, true, true);
        autoscaler.decide(now);
        assertThat(evaluatedSince(now)).containsExactlyElementsOf(deployed);

        autoscaler.load().markSilent(now + 9 * SECOND, 3 * SECOND);
        autoscaler.decide(now + 9 * SECOND);
        assertThat(evaluatedSince(now + 9 * SECOND)).containsExactlyElementsOf(deployed);
        assertThat(lastReason(deployed.get(0))).isEqualTo(DecisionReason.NO_REPORTS);
    }

    @Test
    void afterAPauseNothingIsRemovedBeforeAllProcessesHaveReported() {
        runThreeReplicasWithLoadForOne();
        autoscaler.load().admit(B, true, true);
        autoscaler.load().record(Reported.by(B, 1).build(), SECOND);
        autoscaler.distrustReportsBefore(2 * SECOND);
        long now = 2 * SECOND;
        for (; now < 40 * SECOND; now += SECOND / 2) {
            heartbeat(A, now); // B's last report is from before the pause
            assertThat(autoscaler.decide(now)).as("at %d", now).isEmpty();
        }
        assertThat(lastReason(deployed.get(0))).isEqualTo(DecisionReason.CONTROLLER_LAGGING);

        autoscaler.load().record(Reported.by(B, 2).on(1).build(), now);
        heartbeat(A, now);

        // The delay began before the pause and is over.
        assertThat(autoscaler.decide(now)).hasSize(1);
        assertThat(autoscaler.target(deployed.get(0))).isEqualTo(1);
    }

    @Test
    void aNewControllerRemovesNothingBeforeAllProcessesHaveReportedForALookBackPeriod() {
        deploy(1, config(1, 5));
        autoscaler.load().admit(A, true, false);
        autoscaler.adopt(deployed.get(0), 3);
        autoscaler.observeRunning(deployed.get(0), 3);
        report(deployed.get(0), 0, 2, SECOND);
        autoscaler.decide(SECOND);

        assertThat(lastReason(deployed.get(0))).isEqualTo(DecisionReason.NOT_WATCHED_YET);
        long shrunk = until(deployed.get(0), 1);

        assertThat(shrunk).isGreaterThanOrEqualTo(SECOND + LOOK_BACK);
    }

    @Test
    void adoptsRunningReplicasAsTheTarget() {
        deploy(1, config(0, 5));
        assertThat(autoscaler.target(deployed.get(0))).isZero();

        autoscaler.adopt(deployed.get(0), 4);

        assertThat(autoscaler.target(deployed.get(0))).isEqualTo(4);
        assertThat(autoscaler.dueMicros()).isEqualTo(Long.MIN_VALUE);
    }

    @Test
    void theNextDecisionCorrectsAnAdoptedTargetOutsideTheBounds() {
        deploy(1, config(0, 5));
        autoscaler.load().admit(A, true, true);
        heartbeat(A, 0);
        autoscaler.adopt(deployed.get(0), 9);

        assertThat(autoscaler.decide(1)).singleElement().satisfies(change -> {
            assertThat(change.decision().reason()).isEqualTo(DecisionReason.OUT_OF_BOUNDS);
            assertThat(change.decision().target()).isEqualTo(5);
        });
    }

    @Test
    void loadOfAnUnknownDeploymentIsKeptWithoutDecisions() {
        autoscaler.load().admit(A, true, true);
        autoscaler.load().record(Reported.first(A, 5, 5), 0);

        assertThat(autoscaler.decide(0)).isEmpty();
        assertThat(autoscaler.load().load(ECHO).ongoing()).isEqualTo(10);
        assertThatThrownBy(() -> autoscaler.target(ECHO))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("deployment must have been deployed, was: echo");
        assertThat(autoscaler.observeRunning(ECHO, 1)).isFalse();
    }

    @Test
    void theHistoryHasEachChangeWithItsReason() {
        deploy(1, config(0, 5));
        autoscaler.load().admit(A, true, true);
        report(deployed.get(0), 2, 0, 0);
        autoscaler.decide(0);

        assertThat(autoscaler.of(deployed.get(0)).history())
                .extracting(Decision::reason)
                .containsExactly(DecisionReason.COLD_START);
    }

    private void runThreeReplicasWithLoadForOne() {
        deploy(1, config(1, 5));
        autoscaler.load().admit(A, true, true);
        autoscaler.adopt(deployed.get(0), 3);
        autoscaler.observeRunning(deployed.get(0), 3);
        report(deployed.get(0), 0, 2, 0);
        autoscaler.decide(0);
        assertThat(lastReason(deployed.get(0))).isEqualTo(DecisionReason.WAITS_FOR_DOWNSCALE_DELAY);
    }

    private void deploy(int count, AutoscalingConfig config) {
        for (int i = 0; i < count; i++) {
            DeploymentId id = new DeploymentId("d" + i);
            deployed.add(id);
            autoscaler.deploy(id, config, Declared.SLOTS, 0);
        }
    }

    /** Decides at each deadline until there is none. */
    private long settle(long fromMicros) {
        long now = fromMicros;
        autoscaler.decide(now);
        for (int looks = 0; autoscaler.dueMicros() != Long.MAX_VALUE; looks++) {
            assertThat(looks).as("decisions until there is no deadline").isLessThan(200);
            now = autoscaler.dueMicros();
            autoscaler.decide(now);
        }
        return now;
    }

    /** Decides at each deadline until the target is reached, and returns the time of that decision. */
    private long until(DeploymentId deployment, int target) {
        for (int looks = 0; looks < 200; looks++) {
            long now = autoscaler.dueMicros();
            assertThat(now).as("a deadline before target %d", target).isNotEqualTo(Long.MAX_VALUE);
            autoscaler.decide(now);
            if (autoscaler.target(deployment) == target) {
                return now;
            }
        }
        throw new AssertionError("target " + target + " was not reached: "
                + autoscaler.of(deployment).history());
    }

    /** The reason of the latest decision in the history, which has every change of reason. */
    private DecisionReason lastReason(DeploymentId deployment) {
        List<Decision> history = autoscaler.of(deployment).history();
        return history.get(history.size() - 1).reason();
    }

    private List<DeploymentId> evaluatedSince(long sinceMicros) {
        return deployed.stream()
                .filter(id -> autoscaler.of(id).explain().atMicros() >= sinceMicros)
                .toList();
    }

    private void heartbeat(ProcessId process, long nowMicros) {
        long next = ++sequence;
        autoscaler
                .load()
                .record(
                        Reported.by(process, next)
                                .on(next - 1 == 1 ? 0 : next - 1)
                                .build(),
                        nowMicros);
    }

    private void report(DeploymentId deployment, int queued, int running, long nowMicros) {
        LoadSnapshot load = new LoadSnapshot(queued, running, 0, 0, 1, 0, 0, 0, 0);
        autoscaler
                .load()
                .record(
                        Reported.by(A, ++sequence)
                                .names(0, deployment.name())
                                .row(0, 1, load)
                                .build(),
                        nowMicros);
    }

    private static AutoscalingConfig config(int min, int max) {
        return RecordBuilder.of(AutoscalingConfig.class)
                .like(Declared.deployment().config())
                .with("minReplicas", min)
                .with("initialReplicas", OptionalInt.empty())
                .with("maxReplicas", max)
                .with("targetOngoingRequests", 2)
                .with("lookBackPeriod", Duration.ofSeconds(10))
                .with("upscaleDelay", Duration.ofSeconds(2))
                .with("downscaleDelay", Duration.ofSeconds(5))
                .with("upscalingFactor", 1)
                .with("downscalingFactor", 1)
                .with("aggregationFunction", AggregationFunction.MEAN)
                .with("policy", "ongoing-requests")
                .with("slo", ServiceLevelConfig.NONE)
                .with("panicWindow", PanicWindowConfig.DEFAULT)
                .with("targetTracking", TargetTrackingConfig.DEFAULT)
                .build();
    }
}
