package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ConfigurationLimits;
import io.swell.shared.config.hocon.HoconFiles;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A configuration file, which every command reads in the same way. It is the configuration of a whole process, with
 * {@code swell} or another known section at the top, or declares deployments only, as in {@code summarizer { … }};
 * these are moved to {@code swell.deployments}, and {@code deployment-defaults} beside them to {@code swell}.
 *
 * <p>System properties override the file, as in {@code -Dswell.deployments.summarizer.replicas=3}. Substitutions may
 * use environment variables. Nothing is fetched from a URL.
 */
@InternalApi
public final class ConfigurationFile {

    /** Top-level sections of libraries on the class path, such as {@code swell} and {@code akka}. */
    private static final Set<String> KNOWN_SECTIONS =
            ConfigFactory.defaultReferenceUnresolved().root().keySet();

    /** The key of {@link DeploymentsReader#DEFAULTS} within {@code swell}. */
    private static final String DEFAULTS = "deployment-defaults";

    /** Contents of pipes, which can be read only once, while a command may read its configuration again. */
    private static final Map<Path, ConfigurationFile> PIPES = new ConcurrentHashMap<>();

    private final Path file;
    private final Config config;
    private final List<String> notes;

    private ConfigurationFile(Path file, Config config, List<String> notes) {
        this.file = file;
        this.config = config;
        this.notes = List.copyOf(notes);
    }

    /**
     * Reads HOCON or JSON, compressed with gzip or not.
     *
     * @throws InvalidConfiguration if it is neither
     */
    public static ConfigurationFile read(Path file) {
        return ConfigurationLimits.within(
                file.toString(),
                () -> Files.isRegularFile(file) ? parse(file) : PIPES.computeIfAbsent(file, ConfigurationFile::parse));
    }

    /** For a file of another format, whose content the caller has read. */
    public static ConfigurationFile of(Path file, Config content, List<String> notes) {
        return new ConfigurationFile(file, content, notes);
    }

    private static ConfigurationFile parse(Path file) {
        HoconFiles files = new HoconFiles();
        try {
            Config parsed = files.read(file);
            List<String> notes = new ArrayList<>(files.missing());
            if (parsed.root().keySet().stream().anyMatch(KNOWN_SECTIONS::contains)) {
                notes.addAll(misplaced(file, parsed));
                return new ConfigurationFile(file, parsed, notes);
            }
            Config resolved = ConfigurationLimits.resolve(file.toString(), parsed);
            boolean isBare = resolved.root().values().stream().anyMatch(DeploymentsReader::mayBeADeployment);
            return new ConfigurationFile(file, isBare ? moved(resolved) : resolved, notes);
        } catch (ConfigException e) {
            throw InvalidConfiguration.unreadable(file.toString(), e);
        }
    }

    /** The content of a file of deployments, where a process has it. */
    private static Config moved(Config bare) {
        Config deployments = bare.withoutPath(DEFAULTS).atPath(DeploymentsReader.DEPLOYMENTS);
        return bare.hasPath(DEFAULTS)
                ? deployments.withValue(DeploymentsReader.DEFAULTS, bare.getValue(DEFAULTS))
                : deployments;
    }

    /** Finds deployments beside {@code swell}, where they are not read. */
    private static List<String> misplaced(Path file, Config parsed) {
        ConfigObject root;
        try {
            root = withDefaults(file, parsed).root();
        } catch (ConfigException _) {
            return List.of(); // the command resolves it again, over its own defaults, and reports what is wrong
        }
        List<String> notes = new ArrayList<>();
        new TreeMap<>(root).forEach((name, value) -> {
            if (!KNOWN_SECTIONS.contains(name) && DeploymentsReader.isLikeADeployment(value)) {
                String key = ConfigUtil.joinPath(name);
                String problem = name.equals(DEFAULTS)
                        ? " is not read; it must stand under swell ("
                        : " looks like a deployment and is not read; it must stand under swell.deployments (";
                notes.add(key + problem + Origins.text(value.origin()) + ")");
            }
        });
        return notes;
    }

    /** The content of a file below system properties and over Swell's defaults, resolved. */
    private static Config withDefaults(Path file, Config parsed) {
        return ConfigurationLimits.resolve(
                file.toString(),
                ConfigFactory.defaultOverrides()
                        .withFallback(parsed)
                        .withFallback(ConfigFactory.defaultReferenceUnresolved()));
    }

    /** Warnings about ignored parts that may have been meant, one sentence each. */
    public List<String> notes() {
        return notes;
    }

    /** How often processes report load, if the file sets it; otherwise empty. */
    public Optional<Duration> reportInterval() {
        Duration interval = anySettings().metricsPusher().interval();
        boolean isSet = !Origins.isReference(withDefaults(file, config)
                .getValue("swell.metrics-pusher.interval")
                .origin());
        return isSet ? Optional.of(interval) : Optional.empty();
    }

    /**
     * A pool of the file.
     *
     * @param namesProvider whether the file says anything about its provider
     */
    public record DeclaredPool(NodePoolConfig config, boolean namesProvider) {}

    /**
     * The pools of the file, which need not declare a deployment.
     *
     * @throws InvalidConfiguration with everything that is wrong
     */
    public List<DeclaredPool> pools() {
        return anySettings().nodePools().stream()
                .map(pool -> new DeclaredPool(pool, namesProvider(pool)))
                .toList();
    }

    private boolean namesProvider(NodePoolConfig pool) {
        Config whole = withDefaults(file, config);
        String own = whole.hasPath(pool.path() + ".provider") ? pool.path() : "swell.node-pool-defaults";
        return whole.hasPath(pool.providerPath())
                || !Origins.isReference(whole.getValue(own + ".provider").origin());
    }

    /** Whether the file declares pools and no deployment. False if it is invalid. */
    public boolean hasOnlyPools() {
        try {
            SwellSettings settings = anySettings();
            return settings.deployments().isEmpty() && !settings.nodePools().isEmpty();
        } catch (InvalidConfiguration _) {
            return false;
        }
    }

    private SwellSettings anySettings() {
        return resolved(ConfigFactory.defaultOverrides()
                .withFallback(config)
                .withFallback(ConfigFactory.defaultReferenceUnresolved()));
    }

    /**
     * A text that the file sets, valid or not.
     *
     * @param section of {@code swell.deployments}, or the defaults of deployments
     * @param origin {@code file:line}
     */
    public record DeclaredText(String section, String text, String origin) {}

    /**
     * All texts that deployments and their defaults set for a key, such as {@code autoscaling.policy}. They are found
     * even if other values are invalid, so that all problems can be reported together.
     */
    public List<DeclaredText> declared(String key) {
        Config whole;
        try {
            whole = withDefaults(file, config);
        } catch (ConfigException _) {
            return List.of(); // settings() reports it
        }
        Map<String, ConfigValue> sections = new TreeMap<>();
        sections.put(DeploymentsReader.DEFAULTS, whole.getValue(DeploymentsReader.DEFAULTS));
        if (whole.getValue(DeploymentsReader.DEPLOYMENTS) instanceof ConfigObject deployments) {
            deployments.forEach((name, value) ->
                    sections.put(DeploymentsReader.DEPLOYMENTS + "." + ConfigUtil.joinPath(name), value));
        }
        List<DeclaredText> found = new ArrayList<>();
        sections.forEach((section, value) -> ConfigSection.find(value, key)
                .filter(text -> text.valueType() == ConfigValueType.STRING)
                .ifPresent(text -> found.add(
                        new DeclaredText(section, text.unwrapped().toString(), Origins.text(text.origin())))));
        return found;
    }

    /** The content of the file, without defaults; substitutions are not resolved yet. */
    public Config config() {
        return config;
    }

    /**
     * The settings of a process with this configuration, over Swell's defaults.
     *
     * @return settings with at least one deployment
     * @throws InvalidConfiguration with everything that is wrong
     */
    public SwellSettings settings() {
        return settings(Map.of(), "");
    }

    /**
     * The same with some values replaced.
     *
     * @param overrides new values by their full keys, see {@link DeploymentText#value} and {@link #fullKey}
     * @param origin where they come from, for messages
     * @return settings with at least one deployment
     * @throws InvalidConfiguration with everything that is wrong
     */
    public SwellSettings settings(Map<String, String> overrides, String origin) {
        Config declared = ConfigFactory.defaultOverrides().withFallback(config);
        for (Map.Entry<String, String> override : overrides.entrySet()) {
            declared = declared.withValue(override.getKey(), DeploymentText.value(override.getValue(), origin));
        }
        return settingsOf(declared.withFallback(ConfigFactory.defaultReferenceUnresolved()));
    }

    /** The settings of a process that has this configuration over {@code root}. */
    SwellSettings settingsOver(Config root) {
        return settingsOf(ConfigFactory.defaultOverrides().withFallback(config).withFallback(root));
    }

    private SwellSettings resolved(Config unresolved) {
        Config whole;
        try {
            whole = ConfigurationLimits.resolve(file.toString(), unresolved);
        } catch (ConfigException e) {
            throw InvalidConfiguration.unreadable(file.toString(), e);
        }
        return ConfigurationLimits.within(file.toString(), () -> SwellSettings.fromConfig(whole));
    }

    private SwellSettings settingsOf(Config unresolved) {
        SwellSettings settings = resolved(unresolved);
        if (settings.deployments().isEmpty()) {
            throw new InvalidConfiguration(
                    List.of(new ConfigProblem(file.toString(), "must declare a deployment", "", "")));
        }
        return settings;
    }

    /**
     * Completes the key of a deployment's setting, which may be given within the deployment, as {@code
     * autoscaling.max-replicas}, or within its {@code autoscaling}, as {@code max-replicas}. A key that starts with
     * {@code swell} is complete.
     */
    public static String fullKey(DeploymentId deployment, String key) {
        if (key.startsWith("swell.")) {
            return key;
        }
        String section = DeploymentsReader.DEPLOYMENTS + "." + ConfigUtil.joinPath(deployment.name());
        Config defaults = ConfigFactory.defaultReference().getConfig(DeploymentsReader.DEFAULTS);
        String first = key.contains(".") ? key.substring(0, key.indexOf('.')) : key;
        boolean isOfAutoscaling = !defaults.hasPathOrNull(first) && defaults.hasPathOrNull("autoscaling." + first);
        return section + (isOfAutoscaling ? ".autoscaling." : ".") + key;
    }
}
