package io.swell.cli.simulate;

import io.swell.cli.settings.SettingsFiles;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ServiceLevelConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.simulator.Conditions;
import io.swell.simulator.Contender;
import io.swell.simulator.Outcome;
import io.swell.simulator.SetPoint;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import io.swell.simulator.peers.Baseline;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RealRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** Creates the autoscalers that a simulation compares: Swell's policies, and the requested baselines. */
public final class Contenders {

    private static final String TARGET = "autoscaling.target-ongoing-requests";

    private static final String VIOLATIONS = "autoscaling.slo.violations";
    private static final List<Double> VIOLATION_RATES = List.of(0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1);

    private final Path file;
    private final DeploymentId id;
    private final Map<String, String> values;
    private final Duration slo;
    private final SwellSettings process;
    private final DeploymentConfig deployment;
    private final double phase;

    /**
     * Reads the file with the values of {@code --set}.
     *
     * @param slo a request that waits longer is late; empty for the deployment's own
     * @param phase of load reports, as a share of their interval
     */
    public Contenders(Path file, DeploymentId id, Map<String, String> values, Optional<Duration> slo, double phase) {
        this.file = file;
        this.id = id;
        this.values = values;
        this.process = read(Map.of());
        this.deployment = deployment(process);
        this.slo = slo.or(deployment.autoscaling()::sloWait)
                .orElseThrow(() -> BadInput.of("--slo", "must be given where autoscaling.slo.wait is not", null));
        this.phase = phase;
    }

    /** The simulated deployment. */
    public DeploymentConfig deployment() {
        return deployment;
    }

    /** In order: policies, baselines, and the best fixed size if a bound is requested. */
    public List<Contender> all(List<String> policies, List<Contender> baselines, Play.Extras extras) {
        List<Contender> contenders = new ArrayList<>();
        for (String policy : policies(policies, baselines)) {
            contenders.add(new Policy(contender(policy, process), extras.sweep() ? setPoints(policy) : List.of()));
        }
        contenders.addAll(baselines);
        Contender fixed = Baseline.bestFixedSize();
        if (extras.bound() && contenders.stream().noneMatch(each -> each.name().equals(fixed.name()))) {
            contenders.add(fixed);
        }
        if (extras.sweep()
                && contenders.stream().allMatch(each -> each.setPoints().isEmpty())) {
            String names =
                    String.join(", ", contenders.stream().map(Contender::name).toList());
            throw BadInput.of("--sweep", "must have a contender with a set-point, such as knative", names);
        }
        return contenders;
    }

    private List<String> policies(List<String> asked, List<Contender> baselines) {
        boolean isAsked = !asked.isEmpty();
        List<String> policies = isAsked || !baselines.isEmpty()
                ? asked
                : List.of(deployment.autoscaling().policy());
        String key = isAsked ? "--policy" : "swell.deployments." + deployment.id() + ".autoscaling.policy";
        for (String policy : policies) {
            check(key, policy);
        }
        return policies;
    }

    private static void check(String key, String policy) {
        try {
            AutoscalingPolicy.named(policy);
        } catch (IllegalArgumentException _) {
            String rule = "must be one of " + String.join(", ", AutoscalingPolicy.names()) + " or a class of your own";
            throw BadInput.of(key, rule, policy);
        }
    }

    private List<SetPoint> setPoints(String policy) {
        boolean isAdaptive = policy.equals(AutoscalingConfig.ADAPTIVE);
        List<Double> points = isAdaptive ? VIOLATION_RATES : SetPoint.SHARES;
        return points.stream()
                .map(value -> new SetPoint(
                        value,
                        isAdaptive
                                ? contender(policy, read(Map.of(VIOLATIONS, value)))
                                : contender(
                                        policy,
                                        read(Map.of(
                                                TARGET,
                                                value
                                                        * SlotConfig.of(deployment)
                                                                .first())))))
                .toList();
    }

    private SwellPolicy contender(String policy, SwellSettings settings) {
        DeploymentConfig played = deployment(settings);
        AutoscalingConfig promised = played.autoscaling()
                .withSlo(new ServiceLevelConfig(
                        Optional.of(slo), played.autoscaling().slo().violations()));
        return new SwellPolicy(
                policy,
                played.with(promised.withPolicy(policy)),
                settings.controller(),
                settings.metricsPusher(),
                phase);
    }

    /** The conditions of all runs. Without {@code warmReplicas}, the recorded number or one that fits the load runs at the start. */
    public Conditions conditions(
            LoadedTrace load, Duration coldStart, OptionalInt warmReplicas, UnaryOperator<Conditions> flags) {
        AutoscalingConfig bounds = deployment.autoscaling();
        Conditions conditions = flags.apply(Conditions.of(deployment, process, load.trace(), coldStart, slo))
                .warmFor(load.trace());
        int warm = warmReplicas.orElse(load.ran().map(RealRun::warmReplicas).orElse(conditions.warmReplicas()));
        if (warmReplicas.isPresent() && warm > bounds.maxReplicas()) {
            throw BadInput.of("--warm-replicas", "must be at most max-replicas, " + bounds.maxReplicas(), warm);
        }
        return conditions.withWarmReplicas(warm);
    }

    private SwellSettings read(Map<String, Double> setPoint) {
        Map<String, String> overrides = new LinkedHashMap<>();
        values.forEach((key, value) -> overrides.put(fullKey(key), value));
        setPoint.forEach((key, value) -> overrides.put(fullKey(key), String.valueOf(value)));
        return SettingsFiles.read(file).settings(overrides, setPoint.isEmpty() ? "--set" : "--sweep");
    }

    private String fullKey(String key) {
        return ConfigurationFile.fullKey(id, key);
    }

    private DeploymentConfig deployment(SwellSettings settings) {
        return settings.deployments().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> BadInput.of("--set", "must not remove the deployment", values));
    }

    /** One of Swell's policies, as configured, with its set-points. */
    private record Policy(SwellPolicy asConfigured, List<SetPoint> setPoints) implements Contender {

        @Override
        public String name() {
            return asConfigured.name();
        }

        @Override
        public Outcome play(Trace trace, Conditions conditions, Witness witness) {
            return asConfigured.play(trace, conditions, witness);
        }
    }
}
