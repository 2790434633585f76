package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ConfigurationLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads everything under {@code swell}, section by section. Rules about several sections are checked only if all
 * sections are valid.
 */
final class SettingsReader {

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
            this.root = ConfigurationLimits.resolve("configuration", root);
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
        ClusterSettings.read(swell.section("cluster")); // only for its problems; nodes read it again when they start
        List<DeploymentConfig> deployments = readDeployments();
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
                                problems.isEmpty() ? budgets : List.of()))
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
        } catch (ConfigException.BadPath e) {
            return false;
        }
    }

    private List<DeploymentConfig> readDeployments() {
        return new DeploymentsReader(swell, problems)
                .readAll(swell.section("deployments").freeForm());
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
