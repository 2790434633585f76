package io.swell.shared.config;

import com.typesafe.config.Config;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All settings under {@code swell}.
 *
 * <p>Two rules concern several sections. A look-back period must have at least two pusher intervals, so that no
 * decision depends on a single report. A report must expire after two pusher intervals at the earliest, so that a
 * report that is a little late does not make its process count as missing.
 *
 * @param deployments in order of name
 * @param budgets in order of name
 */
public record SwellSettings(
        ControllerSettings controller,
        MetricsPusherSettings metricsPusher,
        HandleSettings handle,
        ReplicaHostSettings replicaHost,
        RecorderSettings recorder,
        ManagementSettings management,
        List<DeploymentConfig> deployments,
        List<BudgetConfig> budgets) {

    public SwellSettings {
        deployments = deployments.stream()
                .sorted(Comparator.comparing(DeploymentConfig::id))
                .toList();
        Duration twoIntervals = metricsPusher.interval().multipliedBy(2);
        String rule = "must be at least 2 x metrics-pusher.interval";
        Require require = new Require()
                .that(
                        controller.reportExpiry().compareTo(twoIntervals) >= 0,
                        "controller.report-expiry",
                        rule,
                        controller.reportExpiry(),
                        "metrics-pusher.interval");
        for (DeploymentConfig deployment : deployments) {
            Duration lookBack = deployment.autoscaling().lookBackPeriod();
            String key = "deployments." + deployment.id() + ".autoscaling.look-back-period";
            require.that(lookBack.compareTo(twoIntervals) >= 0, key, rule, lookBack, "metrics-pusher.interval");
        }
        budgets = budgets.stream()
                .sorted(Comparator.comparing(BudgetConfig::name))
                .toList();
        checkBudgets(budgets, deployments, require);
        require.orThrow();
    }

    private static void checkBudgets(List<BudgetConfig> budgets, List<DeploymentConfig> deployments, Require require) {
        Map<DeploymentId, DeploymentConfig> deployed = deployments.stream()
                .collect(Collectors.toMap(DeploymentConfig::id, Function.identity(), (one, twin) -> one));
        budgets.forEach(budget -> budget.withDeployments(deployed, require));
        BudgetConfig.withoutOverlap(budgets, require);
    }

    /**
     * Reads everything under {@code swell}.
     *
     * @param root as from {@code ConfigFactory.load()}, that is with {@code reference.conf}, which has all defaults
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static SwellSettings fromConfig(Config root) {
        return new SettingsReader(root).read();
    }
}
