package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.load.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules that every policy must keep under random load. A failure names its seed. */
class EveryPolicyTest {

    private static final int SEEDS = 60;

    static Set<String> policies() {
        return AutoscalingPolicy.names();
    }

    @ParameterizedTest
    @MethodSource("policies")
    void staysWithinItsBounds(String policy) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int lower = random.nextInt(4);
            int upper = Math.max(1, lower) + random.nextInt(20);
            for (Decision decision : play(policy, seed, lower, upper)) {
                assertThat(decision.target()).as("seed %d", seed).isBetween(lower, upper);
                assertThat(decision.desired()).as("seed %d", seed).isBetween(0.0, 1e9);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("policies")
    void theSamePastGivesTheSameDecisions(String policy) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertThat(play(policy, seed, 0, 30)).as("seed %d", seed).isEqualTo(play(policy, seed, 0, 30));
        }
    }

    @ParameterizedTest
    @MethodSource("policies")
    void neverFails(String policy) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertThat(play(policy, seed, 0, 30))
                    .as("seed %d", seed)
                    .extracting(Decision::reason)
                    .doesNotContain(DecisionReason.POLICY_FAILED, DecisionReason.POLICY_ANSWER_INVALID);
        }
    }

    @ParameterizedTest
    @MethodSource("policies")
    void reachesEnoughReplicasForAConstantLoad(String policy) {
        SplittableRandom random = new SplittableRandom(1);
        ObservedLoad observed = new ObservedLoad(random);
        DeploymentScaler state = state(policy, 1, 100);
        for (int second = 0; second < 1_800; second++) {
            state.decide(observed.after(1_000_000, 20, state.target()));
        }
        assertThat(state.target())
                .as("replicas for 20 requests, at 2 to 5 each")
                .isBetween(4, 11);
    }

    private static List<Decision> play(String policy, int seed, int lower, int upper) {
        SplittableRandom random = new SplittableRandom(seed);
        DeploymentScaler state = state(policy, lower, upper);
        ObservedLoad observed = new ObservedLoad(random);
        List<Decision> decisions = new ArrayList<>();
        int load = 0;
        for (int i = 0; i < 400; i++) {
            load = random.nextInt(8) == 0 ? random.nextInt(random.nextInt(10) == 0 ? 5_000 : 60) : load;
            long micros = random.nextInt(40) == 0 ? random.nextLong(10_000_000_000L) : random.nextLong(3_000_000);
            state.decide(observed.after(micros, load, Math.max(0, state.target() - random.nextInt(3))));
            decisions.add(state.explain());
        }
        return decisions;
    }

    private static DeploymentScaler state(String policy, int lower, int upper) {
        return Timeline.scaler(
                deployment().bounds(lower, upper).slo(0.5, 0.01).policy(policy).config(),
                Declared.SLOTS,
                AutoscalingPolicy.named(policy),
                500_000,
                20);
    }

    /** The observations of a controller over time. Its counters never fall, and some requests are late. */
    private static final class ObservedLoad implements RequestCounts {

        private final SplittableRandom random;
        private long nowMicros;
        private long integralMicros;
        private long arrivals;
        private long ends;
        private long late;
        private int ongoing;

        ObservedLoad(SplittableRandom random) {
            this.random = random;
        }

        Observation after(long micros, int load, int running) {
            nowMicros += micros;
            integralMicros += ongoing * micros;
            long came = random.nextLong(1 + load);
            arrivals += came + Math.max(0, load - ongoing);
            ends += came + Math.max(0, ongoing - load);
            late += random.nextInt(5) == 0 ? came : 0;
            ongoing = load;
            int queued = Math.max(0, load - running * Declared.SLOTS);
            return Observations.counted(nowMicros, queued, load, integralMicros, running, Coverage.complete(3), this);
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
            return late;
        }
    }
}
