package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.status.DecisionText;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentText;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a queue second by second, with replicas of four slots that start at once. */
class BacklogPolicyTest {

    private static final class PlayedQueue implements RequestCounts {
        final DeploymentScaler scaler;
        final int serviceSeconds;
        final Queue<Integer> endTimes = new ArrayDeque<>();
        int slots = 4;
        int now;
        int waiting;
        int peak;
        long arrivals;
        long ends;
        long integralMicros;

        PlayedQueue(int drainSeconds, int serviceSeconds) {
            AutoscalingConfig config = DeploymentText.read(Timeline.ID, """
                    {"autoscaling": {"min-replicas": 0, "upscale-delay": "3s", "downscale-delay": "30s",
                     "backlog": {"drain-within": "%ss"}}}""".formatted(drainSeconds))
                    .autoscaling();
            this.scaler = Timeline.scaler(config, 4, AutoscalingPolicy.named(config.policy()), 1_000_000, 10);
            this.serviceSeconds = serviceSeconds;
            play(1, 0);
        }

        PlayedQueue play(int seconds, int arrivingPerSecond) {
            for (int i = 0; i < seconds; i++) {
                now++;
                integralMicros += (waiting + endTimes.size()) * 1_000_000L;
                waiting += arrivingPerSecond;
                arrivals += arrivingPerSecond;
                for (; !endTimes.isEmpty() && endTimes.element() <= now; ends++) {
                    endTimes.remove();
                }
                for (; waiting > 0 && endTimes.size() < slots * scaler.target(); waiting--) {
                    endTimes.add(now + serviceSeconds);
                }
                scaler.decide(Observations.counted(
                        now * 1_000_000L,
                        waiting,
                        waiting + endTimes.size(),
                        integralMicros,
                        scaler.target(),
                        Coverage.complete(1),
                        this));
                peak = Math.max(peak, scaler.target());
            }
            return this;
        }

        @Override
        public long arrivals() {
            return arrivals;
        }

        @Override
        public long ends() {
            return ends;
        }

        @Override
        public long lateWaits() {
            return 0;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 300, 600})
    void drainsABatchInAboutTheGivenTime(int drainSeconds) {
        PlayedQueue queue = new PlayedQueue(drainSeconds, 10).play(1, 1_000);

        assertThat(queue.play(drainSeconds / 2, 0).waiting).isPositive();
        assertThat(queue.play(drainSeconds / 2 + 20, 0).waiting).isZero();
        assertThat(queue.play(200, 0).scaler.target()).isZero();
        assertThat(queue.scaler.dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void countsOnlyTheMeasuredSlotsThatHaveServed() {
        PlayedQueue queue = new PlayedQueue(60, 1);
        queue.scaler.account().reconfigure(new SlotConfig(200, SlotConfig.Kind.AUTO, 1));
        queue.scaler.account().watch(new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0), 0, null);
        queue.slots = queue.scaler.slots().present();

        assertThat(queue.play(1, 3_000).play(30, 0).peak)
                .as("50 slots are needed")
                .isGreaterThan(5);
    }

    @Test
    void keepsUpWithSteadyArrivalsWithoutAStandingBacklog() {
        PlayedQueue queue = new PlayedQueue(120, 10).play(1_800, 3);

        assertThat(queue.waiting).isZero();
        assertThat(queue.scaler.target()).as("30 busy slots").isEqualTo(8);
    }

    @Test
    void keepsBusyReplicasThoughTheQueueIsEmpty() {
        PlayedQueue queue = new PlayedQueue(10, 3_000).play(1, 20).play(2_900, 0);

        assertThat(queue.waiting).isZero();
        assertThat(queue.scaler.target()).isEqualTo(5);
        assertThat(queue.peak).as("no more slots than jobs").isEqualTo(5);
    }

    @Test
    void explainsTheBacklogAndTheTimeToDrain() {
        PlayedQueue queue = new PlayedQueue(600, 10).play(1, 1_000).play(300, 0);

        assertThat(DecisionText.of(queue.scaler.explain()))
                .contains(queue.waiting + " waiting", " s each, drained in about ", "drain-within is 10m");
    }
}
