package io.swell.controller.decision;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.shared.config.AggregationFunction;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures a full decision: look-back window, policy, scaling factors, coverage, delay and bounds. The load changes a
 * little before each decision. In one case there are enough replicas; in the other more are wanted, and wait for the
 * upscale delay.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class DecisionBench {

    @Param({"MEAN", "MAX"})
    public AggregationFunction function = AggregationFunction.MEAN;

    private final Coverage coverage = Coverage.complete(10);
    private DeploymentScaler enough = state(10);
    private DeploymentScaler waiting = state(4);
    private long nowMicros;
    private long integralMicros;
    private int ongoing;

    @Setup
    public void declare() {
        enough = state(10);
        waiting = state(4);
    }

    @Benchmark
    public Object movingMeanEnough() {
        return enough.decide(look(10));
    }

    @Benchmark
    public Object movingMeanWaiting() {
        return waiting.decide(look(4));
    }

    private Observation look(int running) {
        nowMicros += 20_000;
        integralMicros += 20_000L * ongoing;
        ongoing = 18 + (int) (nowMicros / 20_000 * 7919 % 3);
        return new Observation(nowMicros, 0, ongoing, integralMicros, running, coverage);
    }

    private DeploymentScaler state(int target) {
        String declared =
                """
                {"autoscaling": {"initial-replicas": %s, "max-replicas": 1000, "aggregation-function": "%s",
                 "upscale-delay": "90d", "downscale-delay": "90d"}}""";
        AutoscalingConfig config = DeploymentText.read(new DeploymentId("bench"), declared.formatted(target, function))
                .autoscaling();
        return new DeploymentScaler(
                new DeploymentId("bench"),
                DecisionRules.of(config, 5, 500_000),
                new PolicyInUse(AutoscalingPolicy.named(config.policy()), PolicyLimit.NONE),
                20);
    }
}
