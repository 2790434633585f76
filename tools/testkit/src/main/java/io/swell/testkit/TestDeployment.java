package io.swell.testkit;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.autoscaling.metric.MetricOverReplicas;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.MetricName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A deployment as its policy sees it, for tests of policies without a cluster. It begins at time 0 with one replica and no
 * load. All processes report.
 *
 * <pre>{@code
 * AutoscalingContext context = TestDeployment.of("autoscaling.look-back-period = 10s")
 *         .load(4, 0).after(Duration.ofSeconds(5))
 *         .load(12, 2).after(Duration.ofSeconds(5))
 *         .metric("backlog", 150, 250)
 *         .context();   // ongoing() is 8
 * }</pre>
 */
public final class TestDeployment {

    private record Period(long endMicros, long micros, double ongoing) {}

    private record Counts(long arrivals, long ends, long lateWaits) implements RequestCounts {}

    private final DeploymentConfig config;
    private final Map<String, MetricOverReplicas> metrics = new HashMap<>();

    /** Those that end within the look-back period, oldest first. */
    private final Deque<Period> periods = new ArrayDeque<>();

    private RequestCounts counts = RequestCounts.NONE;
    private long nowMicros;
    private double integralMicros;
    private double ongoing;
    private double queued;
    private int running = 1;
    private int target = 1;

    private TestDeployment(DeploymentConfig config) {
        this.config = config;
    }

    /**
     * A deployment with these settings over Swell's defaults.
     *
     * @param hocon the content of {@code swell.deployments.NAME}, such as {@code autoscaling.max-replicas = 5}
     * @throws io.swell.shared.config.InvalidConfiguration if a setting is wrong
     */
    public static TestDeployment of(String hocon) {
        return new TestDeployment(
                SwellSettings.fromConfig(ConfigFactory.parseString("swell.deployments.test {\n" + hocon + "\n}")
                                .withFallback(ConfigFactory.defaultReference())
                                .resolve())
                        .deployments()
                        .getFirst());
    }

    public DeploymentConfig config() {
        return config;
    }

    /**
     * Sets the load from now on.
     *
     * @param ongoing requests that wait or run
     * @param queued those of them that wait
     */
    public TestDeployment load(double ongoing, double queued) {
        this.ongoing = ongoing;
        this.queued = queued;
        return this;
    }

    /** Sets the replicas that run, and those that the deployment should have. */
    public TestDeployment replicas(int running, int target) {
        this.running = running;
        this.target = target;
        return this;
    }

    /** Sets what replicas have recorded under this name: one value for each. Without values, the metric is absent. */
    public TestDeployment metric(String name, double... values) {
        MetricName.require(name);
        if (values.length == 0) {
            metrics.remove(name);
        } else {
            metrics.put(
                    name,
                    new MetricOverReplicas(values.length, Arrays.stream(values).sum()));
        }
        return this;
    }

    /** Adds to the {@linkplain AutoscalingContext#counts counts}. */
    public TestDeployment count(long arrivals, long ends, long lateWaits) {
        counts = new Counts(counts.arrivals() + arrivals, counts.ends() + ends, counts.lateWaits() + lateWaits);
        return this;
    }

    /** Lets time pass with the present load. */
    public TestDeployment after(Duration time) {
        long micros = TimeUnit.MICROSECONDS.convert(time);
        if (micros <= 0) {
            throw new IllegalArgumentException("time must be at least a microsecond, was: " + time);
        }
        nowMicros += micros;
        integralMicros += ongoing * micros;
        periods.addLast(new Period(nowMicros, micros, ongoing));
        while (periods.getFirst().endMicros() <= lookBackStart()) {
            periods.removeFirst();
        }
        return this;
    }

    /** What the policy sees now. Later changes do not affect it. */
    public AutoscalingContext context() {
        Map<String, MetricOverReplicas> recorded = Map.copyOf(metrics);
        Observation seen = new Observation(
                nowMicros,
                queued,
                ongoing,
                Math.round(integralMicros),
                running,
                Coverage.complete(1),
                counts,
                name -> Optional.ofNullable(recorded.get(name)));
        double aggregated = periods.isEmpty() ? ongoing : overLookBack();
        return new AutoscalingContext(
                        config.autoscaling(), config.maxOngoingRequests(), seen, aggregated, aggregated, target)
                .named(config.id().name());
    }

    private double overLookBack() {
        DoubleSummaryStatistics loads =
                periods.stream().mapToDouble(Period::ongoing).summaryStatistics();
        return switch (config.autoscaling().aggregationFunction()) {
            case MAX -> loads.getMax();
            case MIN -> loads.getMin();
            case MEAN ->
                periods.stream()
                                .mapToDouble(
                                        it -> it.ongoing() * Math.min(it.micros(), it.endMicros() - lookBackStart()))
                                .sum()
                        / (nowMicros - lookBackStart());
        };
    }

    private long lookBackStart() {
        return Math.max(
                0,
                nowMicros - TimeUnit.MICROSECONDS.convert(config.autoscaling().lookBackPeriod()));
    }
}
