package io.swell.shared.config;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.input.DurationText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The settings of a pool that may change while the cluster runs, as a line of JSON. The provider and its settings are never among
 * them: they name classes and programs that the controller runs, so only the nodes' files may set them.
 */
@InternalApi
public final class PoolSettingsText {

    private static final String DEFAULTS = "swell.node-pool-defaults";
    private static final String AUTO = "auto";

    /** Swell's defaults, without the system properties of this process. */
    private static final ConfigObject REFERENCE = ConfigFactory.defaultReferenceUnresolved()
            .withOnlyPath(DEFAULTS)
            .resolve(ConfigResolveOptions.noSystem())
            .getObject(DEFAULTS);

    private PoolSettingsText() {}

    public static String of(NodePoolConfig pool) {
        return ConfigValueFactory.fromMap(values(pool)).render(ConfigRenderOptions.concise());
    }

    /**
     * Reads a text over Swell's defaults.
     *
     * @param declared the pool in this node's file, which gives name and provider
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static NodePoolConfig read(NodePoolConfig declared, String json) {
        ConfigObject given = DeploymentText.parse(json);
        Set<String> changeable = values(declared).keySet();
        List<ConfigProblem> problems = new ArrayList<>();
        for (String key : REFERENCE.keySet()) {
            if (given.containsKey(key) && !changeable.contains(key)) {
                problems.add(new ConfigProblem(
                        declared.path() + "." + key,
                        "cannot be applied: providers are set in the nodes' files",
                        "",
                        ""));
                given = given.withoutKey(key);
            }
        }
        ConfigObject whole = given.withFallback(REFERENCE);
        return NodePoolConfig.read(declared.name(), new ConfigSection(declared.path(), whole, whole, problems))
                .filter(read -> problems.isEmpty())
                .orElseThrow(() -> new InvalidConfiguration(problems))
                .withProviderOf(declared);
    }

    /** Differences in order of key; the providers are not compared. */
    public static List<Difference> differences(NodePoolConfig before, NodePoolConfig after) {
        return DeploymentText.differences(values(before), values(after));
    }

    /** Tells whether two processes have the same provider for a pool, without showing its settings. The same in every JVM. */
    public static int providerHash(NodePoolConfig pool) {
        return Objects.hash(pool.provider(), pool.providerConfig().root().unwrapped());
    }

    private static Map<String, Object> values(NodePoolConfig pool) {
        Map<String, Object> values = new HashMap<>();
        values.put("resources", pool.resources().withServer(false).amounts());
        values.put("min-nodes", pool.minNodes());
        values.put("max-nodes", pool.maxNodes());
        values.put("spare", pool.spare().isPresent() ? pool.spare().getAsInt() : AUTO);
        values.put("keep-empty", pool.keepEmpty().map(DurationText::of).orElse(null));
        values.put("price-per-hour", pool.pricePerHour());
        values.put("start-time", pool.guessesStartTime() ? AUTO : DurationText.of(pool.startTime()));
        values.put("start-timeout", DurationText.of(pool.startTimeout()));
        values.put("poll-interval", DurationText.of(pool.pollInterval()));
        values.put("call-timeout", DurationText.of(pool.callTimeout()));
        values.put("version", pool.version());
        values.put("move-replicas", pool.moveReplicas());
        values.put("max-retiring", pool.maxRetiring());
        return values;
    }
}
