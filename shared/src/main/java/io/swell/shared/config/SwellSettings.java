package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ConfigurationLimits;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * @param nodePools in order of name
 */
@InternalApi
public record SwellSettings(
        ControllerSettings controller,
        MetricsPusherSettings metricsPusher,
        HandleSettings handle,
        ReplicaHostSettings replicaHost,
        RecorderSettings recorder,
        ManagementSettings management,
        List<DeploymentConfig> deployments,
        List<BudgetConfig> budgets,
        List<NodePoolConfig> nodePools) {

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
        nodePools = nodePools.stream()
                .sorted(Comparator.comparing(NodePoolConfig::name))
                .toList();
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

    /**
     * Reads everything under {@code swell}, section by section. Rules about several sections are checked only if all
     * sections are valid.
     */
    private static final class SettingsReader {

        private final Config root;
        private final List<ConfigProblem> problems = new ArrayList<>();
        private final ConfigSection swell;

        /**
         * Resolves substitutions.
         *
         * @throws InvalidConfiguration if a substitution has no value
         */
        SettingsReader(Config root) {
            try {
                this.root = ServerDeployments.withOffers(ConfigurationLimits.resolve("configuration", root));
            } catch (ConfigException e) {
                throw InvalidConfiguration.unreadable("configuration", e);
            }
            this.swell = ConfigSection.swell(this.root, problems);
        }

        SwellSettings read() {
            Optional<SwellSettings> settings = readSections();
            if (settings.isEmpty() || !problems.isEmpty()) {
                throw new InvalidConfiguration(problems);
            }
            return settings.get();
        }

        private Optional<SwellSettings> readSections() {
            Optional<ControllerSettings> controller = readController();
            Optional<MetricsPusherSettings> pusher = MetricsPusherSettings.read(swell.section("metrics-pusher"));
            Optional<HandleSettings> handle = HandleSettings.read(swell.section("handle"));
            Optional<ReplicaHostSettings> host = readReplicaHost();
            Optional<RecorderSettings> recorder = RecorderSettings.read(swell.section("recorder"));
            Optional<ManagementSettings> management = ManagementSettings.read(swell.section("management"));
            // Only for their problems; nodes read these again when they start.
            ClusterSettings.read(swell.section("cluster"));
            HttpSettings.read(swell.section("http"));
            ConfigSection metrics = swell.section("metrics");
            metrics.build(() -> metrics.read("histograms", ValueType.TRUTH));
            swell.duration("longest-job"); // deployments have it as their default
            swell.read("start-with-routers", ValueType.TRUTH);
            ConfigSection values = swell.section("values");
            boolean copiesLocal = values.read("copy-local", ValueType.TRUTH);
            long maxSize = values.read("max-size", ValueType.MEMORY_SIZE).longValue();
            values.build(() -> {
                new Require()
                        .that(
                                maxSize >= (8 << 20) && maxSize <= (1 << 30),
                                "max-size",
                                "must be from 8MiB to 1GiB",
                                maxSize)
                        .orThrow();
                return copiesLocal;
            });
            List<NodePoolConfig> pools = NodePoolConfig.readAll(swell, problems);
            List<DeploymentConfig> deployments =
                    readDeployments(host.map(ReplicaHostSettings::resources).orElse(ResourceAmounts.NONE), pools);
            List<BudgetConfig> budgets = BudgetConfig.readAll(swell, problems);
            permitSectionsOfOtherModules();
            boolean complete = controller.isPresent()
                    && pusher.isPresent()
                    && handle.isPresent()
                    && host.isPresent()
                    && recorder.isPresent()
                    && management.isPresent();
            return swell.build(() -> complete
                            ? Optional.of(new SwellSettings(
                                    controller.get(),
                                    pusher.get(),
                                    handle.get(),
                                    host.get(),
                                    recorder.get(),
                                    management.get(),
                                    deployments,
                                    problems.isEmpty() ? budgets : List.of(),
                                    pools))
                            : Optional.<SwellSettings>empty())
                    .flatMap(settings -> settings);
        }

        private Optional<ControllerSettings> readController() {
            ConfigSection section = swell.section("controller");
            Optional<ControllerSettings> controller = ControllerSettings.read(section);
            controller.ifPresent(it -> requireDispatcher(section, it.dispatcher()));
            return controller;
        }

        private Optional<ReplicaHostSettings> readReplicaHost() {
            ConfigSection section = swell.section("replica-host");
            Optional<ReplicaHostSettings> host = ReplicaHostSettings.read(section);
            host.ifPresent(it -> requireDispatcher(section, it.dispatcher()));
            return host;
        }

        private void requireDispatcher(ConfigSection section, String path) {
            section.require(isConfigured(path), "dispatcher", "must be the path of a dispatcher");
        }

        private boolean isConfigured(String path) {
            try {
                return root.hasPath(path) && root.getValue(path) instanceof ConfigObject;
            } catch (ConfigException.BadPath _) {
                return false;
            }
        }

        private List<DeploymentConfig> readDeployments(ResourceAmounts host, List<NodePoolConfig> pools) {
            DeploymentsReader reader = new DeploymentsReader(swell, host, pools, problems);
            ConfigObject declared = swell.section("deployments").freeForm();
            problems.addAll(RouterEntry.problemsIn(root, declared.keySet()));
            return reader.readAll(declared);
        }

        /** Accepts sections of {@code swell} that another module's reference.conf defines; that module reads them. */
        private void permitSectionsOfOtherModules() {
            if (ConfigFactory.defaultReferenceUnresolved().root().get("swell") instanceof ConfigObject sections) {
                sections.keySet().forEach(swell::permit);
                if (root.root().get("swell") instanceof ConfigObject declared) {
                    declared.forEach((key, value) -> refuseDeployment(key, value, sections));
                }
            }
        }

        private void refuseDeployment(String key, ConfigValue value, ConfigObject sections) {
            if (!sections.containsKey(key) && DeploymentsReader.isLikeADeployment(value)) {
                swell.require(false, key, "looks like a deployment, and must stand under swell.deployments");
                swell.permit(key);
            }
        }
    }
}
