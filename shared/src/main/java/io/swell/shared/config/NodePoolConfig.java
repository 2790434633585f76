package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of a node pool: nodes of one size that Swell adds and removes.
 *
 * @param provider a name under {@code swell.node-providers}, or a class
 * @param providerConfig the pool's section with the provider's name, or {@code provider-config} for a class; over its defaults
 * @param resources what each node offers to replicas; what is missing is learned from its nodes
 * @param spare nodes' worth of room that is kept free; empty for as much as the load grows while a node starts
 * @param keepEmpty how long a node that is not needed stays; empty for twice the time that a node takes to start
 * @param pricePerHour of one node, in any currency
 * @param startTime from the order of a node to its first report, until that has been measured
 * @param startTimeout a node that has not joined by then is given up
 * @param pollInterval how often the provider is asked for its nodes
 * @param callTimeout a call to the provider is interrupted after this time
 * @param version of the code that its nodes run; when it changes, all nodes are replaced. Empty for none
 * @param moveReplicas whether running replicas are moved to save money
 * @param maxRetiring most nodes whose replicas are replaced at a time
 * @param guessesStartTime whether {@code start-time} is {@code auto}. {@code startTime} is then the longest guess
 */
public record NodePoolConfig(
        String name,
        String provider,
        Config providerConfig,
        ResourceAmounts resources,
        int minNodes,
        int maxNodes,
        OptionalInt spare,
        Optional<Duration> keepEmpty,
        double pricePerHour,
        Duration startTime,
        Duration startTimeout,
        Duration pollInterval,
        Duration callTimeout,
        String version,
        boolean moveReplicas,
        int maxRetiring,
        boolean guessesStartTime) {

    /** What a machine of a cloud takes to boot and join. */
    private static final Duration LONGEST_GUESS = Duration.ofSeconds(60);

    private static final int LONGEST_VERSION = 200;

    private static final String CUSTOM_SECTION = "provider-config";

    private static final ValueType<OptionalInt> SPARE = new ValueType<>(
            "must be auto or a whole number of nodes",
            OptionalInt.empty(),
            value -> "auto".equals(value.unwrapped())
                    ? OptionalInt.empty()
                    : OptionalInt.of(ValueType.WHOLE_NUMBER.parse().apply(value)));

    private static final ValueType<Optional<Duration>> START_TIME = new ValueType<>(
            ValueType.DURATION.rule() + ", or auto",
            Optional.empty(),
            value -> "auto".equals(value.unwrapped())
                    ? Optional.empty()
                    : Optional.of(ValueType.DURATION.parse().apply(value)));

    /** HOCON reads 1.10 as a number, and keeps its text. */
    private static final ValueType<String> VERSION =
            new ValueType<>("must be text", "", value -> value.atKey("it").getString("it"));

    public NodePoolConfig {
        new Require()
                .notBlank("provider", provider)
                .atLeast(0, "min-nodes", minNodes)
                .between(0, 1_000, "max-nodes", maxNodes)
                .that(
                        maxNodes == 0 || maxNodes >= minNodes,
                        "max-nodes",
                        "must not be below min-nodes",
                        maxNodes,
                        "min-nodes")
                .atLeast(0, "spare", spare.orElse(0))
                .that(
                        maxNodes == 0 || spare.orElse(0) <= maxNodes,
                        "spare",
                        "must not be above max-nodes",
                        spare.orElse(0),
                        "max-nodes")
                .timerOrZero("keep-empty", keepEmpty.orElse(Duration.ZERO))
                .that(
                        pricePerHour >= 0 && Double.isFinite(pricePerHour),
                        "price-per-hour",
                        "must be finite and not negative",
                        pricePerHour)
                .timerOrZero("start-time", startTime)
                .timer("start-timeout", startTimeout)
                .between("100ms", "1m", "poll-interval", pollInterval)
                .timer("call-timeout", callTimeout)
                .that(
                        version.length() <= LONGEST_VERSION && version.chars().noneMatch(Character::isISOControl),
                        "version",
                        "must be one line of at most " + LONGEST_VERSION + " characters",
                        version)
                .between(1, 1_000, "max-retiring", maxRetiring)
                .orThrow();
    }

    /** Whether {@code resources} says anything about the size of its nodes. */
    public boolean declaresSize() {
        return !resources.withServer(false).amounts().isEmpty();
    }

    /** The full key of the pool, for messages. */
    public String path() {
        return pathOf(name);
    }

    /** The full key of {@link #providerConfig}, for messages. */
    public String providerPath() {
        return path() + "." + sectionOf(provider);
    }

    /** Also takes over whether its nodes run a server, which only their files can change. */
    NodePoolConfig withProviderOf(NodePoolConfig other) {
        return new NodePoolConfig(
                name,
                other.provider,
                other.providerConfig,
                resources.withServer(other.resources.hasServer()),
                minNodes,
                maxNodes,
                spare,
                keepEmpty,
                pricePerHour,
                startTime,
                startTimeout,
                pollInterval,
                callTimeout,
                version,
                moveReplicas,
                maxRetiring,
                guessesStartTime);
    }

    private static String pathOf(String name) {
        return "swell.node-pools." + ConfigUtil.joinPath(name);
    }

    private static String sectionOf(String provider) {
        return provider.contains(".") ? CUSTOM_SECTION : provider;
    }

    /** Reads the valid pools of the section {@code swell}, in order of name. A null removes a pool. */
    static List<NodePoolConfig> readAll(ConfigSection swell, List<ConfigProblem> problems) {
        ConfigObject defaults = swell.section("node-pool-defaults").freeForm();
        ConfigSection pools = swell.section("node-pools");
        List<NodePoolConfig> read = new ArrayList<>();
        for (String name : pools.keys()) {
            if (!pools.isNull(name)) {
                pools.require(DeploymentId.isLegal(name), name, DeploymentId.RULE);
                pools.object(name)
                        .map(declared -> declared.withFallback(defaults))
                        .flatMap(pool -> read(name, new ConfigSection(pathOf(name), pool, pool, problems)))
                        .ifPresent(read::add);
            }
        }
        return read;
    }

    static Optional<NodePoolConfig> read(String name, ConfigSection section) {
        permitProviderSections(section);
        String provider = section.text("provider");
        String own = sectionOf(provider);
        section.require(!section.isNull("max-nodes"), "max-nodes", "must be set: it limits what the pool can cost");
        Optional<Duration> startTime = section.read("start-time", START_TIME);
        return section.build(() -> new NodePoolConfig(
                name,
                provider,
                section.isNull(own)
                        ? ConfigFactory.empty()
                        : section.section(own).freeForm().toConfig(),
                section.part(ResourceAmounts.read(section.section("resources"), Map.of()), ResourceAmounts.NONE),
                section.wholeNumber("min-nodes"),
                section.optionalWholeNumber("max-nodes").orElse(1),
                section.read("spare", SPARE),
                section.optionalDuration("keep-empty"),
                section.number("price-per-hour"),
                startTime.orElse(LONGEST_GUESS),
                section.duration("start-timeout"),
                section.duration("poll-interval"),
                section.duration("call-timeout"),
                section.read("version", VERSION),
                section.read("move-replicas", ValueType.TRUTH),
                section.wholeNumber("max-retiring"),
                startTime.isEmpty()));
    }

    /** The module of each provider adds its section to the defaults, and checks it. */
    private static void permitProviderSections(ConfigSection section) {
        ConfigSection.find(ConfigFactory.defaultReferenceUnresolved().root(), "swell.node-pool-defaults")
                .ifPresent(defaults -> ((ConfigObject) defaults).keySet().forEach(section::permit));
    }
}
