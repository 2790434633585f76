package io.swell.spring.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.NodeMain;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.properties.PropertyTree;
import io.swell.shared.config.properties.PropertyValues;
import io.swell.spring.SwellConfig;
import io.swell.spring.SwellDeployment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The configuration of an application's node.
 *
 * @param given all that is no default of a node: Spring's properties over {@code application.conf} over what the starter sets
 * @param properties Spring's properties alone
 * @param outsideTest in a test, what would be given without the starter's settings for tests; otherwise empty
 * @param complete {@code given} with the defaults
 */
public record NodeSettings(Config given, Config properties, Optional<Config> outsideTest, Config complete)
        implements SwellConfig {

    /** Off, since Spring's own hook ends the node at the right time. */
    public static final String SHUTDOWN_HOOKS = "akka.jvm-shutdown-hooks";

    /** The name of the properties that the starter sets in tests. */
    public static final String TEST_SOURCE = "Swell's settings for tests";

    private static final String DEPLOYMENTS = "swell.deployments";

    /** The process has got the complete configuration of its parent, with ports and files of its own. */
    public static NodeSettings ofPoolProcess() {
        Config given = ConfigFactory.defaultApplication();
        return new NodeSettings(given, ConfigFactory.empty(), Optional.empty(), NodeMain.withDefaults(given));
    }

    /**
     * Reads the properties that begin with {@code swell} or {@code akka}.
     *
     * @param beans the deployments that have a bean, each with the {@code max-ongoing-requests} of its annotation, or 0
     * @param launch settings that follow from how the application was started
     */
    public static NodeSettings read(
            ConfigurableEnvironment environment, Map<String, Integer> beans, Optional<Config> launch) {
        Config files = ConfigFactory.defaultApplication()
                .withFallback(launch.orElse(ConfigFactory.empty()))
                .withFallback(ConfigFactory.parseMap(Map.of(SHUTDOWN_HOOKS, false), "the starter"));
        Config defaults = NodeMain.withDefaults(files.withFallback(entriesOf(beans)));
        List<PropertySource<?>> sources = flatten(environment.getPropertySources());
        Collections.reverse(sources);
        Config properties = properties(sources, environment, defaults);
        Config given = properties.withFallback(files);
        boolean isTest = sources.removeIf(source -> source.getName().equals(TEST_SOURCE));
        Config declared =
                beans.isEmpty() ? given : given.withFallback(entriesOf(toDeclare(beans, NodeMain.withDefaults(given))));
        return new NodeSettings(
                declared,
                properties,
                isTest ? Optional.of(properties(sources, environment, defaults).withFallback(files)) : Optional.empty(),
                NodeMain.withDefaults(declared));
    }

    /** @param sources that with the lowest precedence first */
    private static Config properties(
            List<PropertySource<?>> sources, ConfigurableEnvironment environment, Config defaults) {
        return PropertyTree.merge(
                sources.stream().map(SourceProperties::of).toList(),
                defaults,
                environment::resolveRequiredPlaceholders);
    }

    private static List<PropertySource<?>> flatten(Iterable<PropertySource<?>> sources) {
        List<PropertySource<?>> flat = new ArrayList<>();
        for (PropertySource<?> source : sources) {
            flat.addAll(
                    source instanceof CompositePropertySource composite
                            ? flatten(composite.getPropertySources())
                            : List.of(source));
        }
        return flat;
    }

    private static Config entriesOf(Map<String, Integer> beans) {
        Map<String, Object> entries = new HashMap<>();
        beans.forEach((name, most) -> entries.put(
                name,
                most == 0 ? Map.of() : Map.of("max-ongoing-requests", most == SwellDeployment.AUTO ? "auto" : most)));
        return ConfigValueFactory.fromMap(entries, "@SwellDeployment").atPath(DEPLOYMENTS);
    }

    /**
     * A deployment without a bean or a handler class may be a bean's name, misspelled. Then no bean is declared by its annotation
     * alone, and the node names the nearest one.
     */
    private static Map<String, Integer> toDeclare(Map<String, Integer> beans, Config config) {
        if (!(config.getValue(DEPLOYMENTS) instanceof ConfigObject listed)) {
            return Map.of();
        }
        Map<String, Integer> declared = new HashMap<>(beans);
        if (!listed.entrySet().stream()
                .allMatch(each -> beans.containsKey(each.getKey())
                        || isServer(each.getKey(), config)
                        || (each.getValue() instanceof ConfigObject keys && keys.containsKey("handler")))) {
            declared.keySet().retainAll(listed.keySet());
        }
        return declared;
    }

    private static boolean isServer(String deployment, Config config) {
        return Stream.of("swell.spring.web.deployment", "swell.spring.grpc.deployment")
                .anyMatch(key -> valueOf(config, key).equals(Optional.of(deployment)));
    }

    @Override
    public Config get() {
        return complete;
    }

    /** Whether this node belongs to a node pool. */
    public boolean isInPool() {
        return !get().getString("swell.replica-host.pool").isEmpty();
    }

    /** Whether the configuration defines a node pool. */
    public boolean hasPools() {
        return get().getValue("swell.node-pools") instanceof ConfigObject pools && !pools.isEmpty();
    }

    /** The {@code handler-config} of a deployment, over that of {@code deployment-defaults}. */
    public Config handlerConfig(String deployment) {
        Config config = get();
        Config defaults = config.getConfig("swell.deployment-defaults.handler-config");
        String own = DEPLOYMENTS + "." + ConfigUtil.joinPath(deployment, "handler-config");
        return config.hasPath(own) ? config.getConfig(own).withFallback(defaults) : defaults;
    }

    /** Swell's properties that an actor system with this configuration would ignore. */
    public List<ConfigProblem> missingIn(Config system) {
        Config expected = get();
        return properties.entrySet().stream()
                .filter(property ->
                        ConfigUtil.splitPath(property.getKey()).getFirst().equals("swell"))
                .filter(property -> !property.getValue().origin().description().equals(TEST_SOURCE))
                .filter(property -> !valueOf(expected, property.getKey()).equals(valueOf(system, property.getKey())))
                .map(property -> new ConfigProblem(
                        property.getKey(),
                        "does not reach the application's actor system: create that with the bean SwellConfig",
                        "",
                        PropertyValues.text(property.getValue().origin())))
                .sorted(Comparator.comparing(ConfigProblem::key))
                .toList();
    }

    private static Optional<String> valueOf(Config config, String path) {
        return config.hasPath(path)
                ? Optional.of(config.getValue(path)).map(ConfigValue::unwrapped).map(Object::toString)
                : Optional.empty();
    }
}
