package io.swell.shared.config;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ConfigurationLimits;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads deployments over their defaults. Without {@code autoscaling} a deployment has a fixed number of replicas, which
 * becomes both bounds before anything else is read.
 */
final class DeploymentsReader {

    static final String DEPLOYMENTS = "swell.deployments";
    static final String DEFAULTS = "swell.deployment-defaults";
    private static final List<String> BOUNDS = List.of("min-replicas", "initial-replicas", "max-replicas");

    /** The keys of a deployment. */
    private static final Set<String> KEYS =
            ConfigFactory.defaultReference().getObject(DEFAULTS).keySet();

    private static final Set<String> AUTOSCALING_KEYS = ConfigFactory.defaultReference()
            .getObject(DEFAULTS + ".autoscaling")
            .keySet();

    private final ConfigObject defaults;
    private final List<ConfigProblem> problems;
    private final Map<Object, Object> parts = new HashMap<>();

    /** By the text that declares them. Reading one takes longer than starting its replica, and most of ten thousand are alike. */
    private final Map<String, DeploymentConfig> valid = new HashMap<>();

    /**
     * Checks the defaults.
     *
     * @param swell with {@code deployment-defaults}
     * @param host what this node offers. Like the sizes of the pools, it may lower a default
     * @param problems receives what is wrong
     */
    DeploymentsReader(
            ConfigSection swell, ResourceAmounts host, List<NodePoolConfig> pools, List<ConfigProblem> problems) {
        this(SmallNodes.fit(swell.section("deployment-defaults").freeForm(), host, pools), problems);
        if (!defaults.isEmpty()) {
            ConfigSection section = new ConfigSection(DEFAULTS, defaults, defaults, problems);
            DeploymentConfig.read(new DeploymentId("defaults"), section);
        }
    }

    /** For defaults that are known to be valid. */
    DeploymentsReader(ConfigObject defaults, List<ConfigProblem> problems) {
        this.defaults = defaults;
        this.problems = problems;
    }

    /** Reads the valid deployments, in order of name. A null removes a deployment. */
    List<DeploymentConfig> readAll(ConfigObject declared) {
        List<DeploymentConfig> deployments = new ArrayList<>();
        new TreeMap<>(declared).forEach((name, value) -> {
            if (value.valueType() != ConfigValueType.NULL) {
                read(name, value).ifPresent(deployments::add);
            }
        });
        return deployments;
    }

    /** Whether it is an object with keys of a deployment and no others. */
    static boolean isLikeADeployment(ConfigValue value) {
        return value instanceof ConfigObject object && !object.isEmpty() && KEYS.containsAll(object.keySet());
    }

    /** Whether it may be meant as a deployment: it has a key of one, perhaps misspelt, or is empty. */
    static boolean mayBeADeployment(ConfigValue value) {
        return value instanceof ConfigObject object
                && (object.isEmpty()
                        || !nestedNames(object).isEmpty()
                        || object.keySet().stream().anyMatch(DeploymentsReader::mayBeAKey));
    }

    private static boolean mayBeAKey(String key) {
        return NearestKey.isNear(key, KEYS) || NearestKey.isNear(key, AUTOSCALING_KEYS);
    }

    private Optional<DeploymentConfig> read(String name, ConfigValue declared) {
        String path = DEPLOYMENTS + "." + ConfigUtil.joinPath(name);
        String origin = Origins.text(declared.origin());
        if (!DeploymentId.isLegal(name)) {
            problems.add(new ConfigProblem(path, DeploymentId.RULE, name, origin));
            return Optional.empty();
        }
        if (!(declared instanceof ConfigObject object)) {
            problems.add(new ConfigProblem(path, "must be an object", ConfigSection.shown(declared), origin));
            return Optional.empty();
        }
        List<String> nested = nestedNames(object);
        if (!nested.isEmpty()) {
            nested.forEach(inner -> problems.add(new ConfigProblem(
                    path + "." + inner,
                    name.equals("deployments")
                            ? "must stand under swell.deployments"
                            : "must have a name without dots, such as "
                                    + (name + "." + inner).replaceAll("[^a-z0-9]+", "-"),
                    "",
                    origin)));
            return Optional.empty();
        }
        return readOrCopy(new DeploymentId(name), path, object);
    }

    private Optional<DeploymentConfig> readOrCopy(DeploymentId id, String path, ConfigObject declared) {
        if (!ConfigurationLimits.hasFewLevels(declared)) {
            return read(id, path, declared);
        }
        String text = declared.render(ConfigRenderOptions.concise());
        DeploymentConfig alike = valid.get(text);
        if (alike != null) {
            return Optional.of(alike.named(id));
        }
        int earlierProblems = problems.size();
        Optional<DeploymentConfig> config = read(id, path, declared);
        if (problems.size() == earlierProblems) {
            config.ifPresent(first -> valid.put(text, first));
        }
        return config;
    }

    /** Finds {@code team.checkout { … }}, which HOCON reads as an object {@code team} with deployments in it. */
    private static List<String> nestedNames(ConfigObject outer) {
        if (outer.keySet().stream().anyMatch(KEYS::contains)) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        new TreeMap<>(outer).forEach((name, value) -> {
            if (isLikeADeployment(value)) {
                names.add(name);
            } else if (value instanceof ConfigObject inner) {
                nestedNames(inner).forEach(deeper -> names.add(name + "." + deeper));
            }
        });
        return names;
    }

    private Optional<DeploymentConfig> read(DeploymentId id, String path, ConfigObject declared) {
        ConfigObject merged = ServerDeployments.overDefaults(declared, defaults);
        if (!ConfigurationLimits.hasFewLevels(merged)) {
            problems.add(new ConfigProblem(path, ConfigurationLimits.LEVELS_RULE, "", Origins.text(declared.origin())));
            return Optional.empty();
        }
        boolean scales = declared.containsKey("autoscaling");
        ConfigSection section = new ConfigSection(path, declared, scales ? merged : fixed(merged), problems);
        section.require(!scales || !declared.containsKey("replicas"), "replicas", "must not stand beside autoscaling");
        section.require(
                !scales || !ServerDeployments.lacksGoal(declared, merged), "autoscaling", ServerDeployments.NEEDS_GOAL);
        return DeploymentConfig.read(id, section).map(this::share);
    }

    private static ConfigObject fixed(ConfigObject merged) {
        ConfigValue replicas = merged.get("replicas");
        if (replicas == null) {
            return merged;
        }
        ConfigObject bounds = ConfigFactory.empty().root();
        for (String bound : BOUNDS) {
            bounds = bounds.withValue(bound, replicas);
        }
        return bounds.atKey("autoscaling").withFallback(merged).root();
    }

    /** Most of ten thousand deployments are declared alike: sharing equal parts saves half a kilobyte for each. */
    private DeploymentConfig share(DeploymentConfig config) {
        return new DeploymentConfig(
                config.id(),
                first(config.handler()),
                first(config.handlerConfig()),
                config.maxOngoingRequests(),
                config.maxQueuedRequests(),
                first(config.resources()),
                first(config.gracefulShutdownTimeout()),
                first(config.abandonedRequestTimeout()),
                first(config.routing()),
                first(config.autoscaling()),
                config.hosted(),
                config.drainAwaitsCalls(),
                config.measuresSlots(),
                config.dedicatedNodes(),
                config.hasDefaultSlots());
    }

    @SuppressWarnings("unchecked") // equal parts have the same type
    private <T> T first(T part) {
        return (T) parts.computeIfAbsent(part, same -> same);
    }
}
