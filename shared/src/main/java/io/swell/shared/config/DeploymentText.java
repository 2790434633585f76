package io.swell.shared.config;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigurationLimits;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.DurationText;
import io.swell.shared.jackson.JacksonParts;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One deployment's configuration as a line of JSON, to be sent and saved: the keys whose values are not Swell's defaults. All nodes
 * read it over the same defaults, independently of their files and system properties, and so get the same configuration. It is JSON
 * and not HOCON, because HOCON can include files of the reader.
 */
@InternalApi
public final class DeploymentText {

    /** Writes each component of a record under its name with hyphens, unless an annotation there says otherwise. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .addModule(new JacksonParts.Optionals())
            .addModule(new SimpleModule()
                    .addSerializer(Duration.class, as(DurationText::of))
                    .addSerializer(Config.class, as(config -> config.root().unwrapped()))
                    .addSerializer(ZoneId.class, as(ZoneId::getId))
                    .addSerializer(Enum.class, as(word -> word.name().toLowerCase(Locale.ROOT)))
                    .addSerializer(ResourceAmounts.class, as(ResourceAmounts::amounts)))
            .build();

    private static final String AUTOSCALING = "autoscaling";
    private static final String KEEP = "keep-after-peak";

    /** Swell's defaults. {@code ConfigFactory.defaultReference()} would add the system properties of this process. */
    private static final Config REFERENCE = ConfigFactory.defaultReferenceUnresolved()
            .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true))
            .withOnlyPath(DeploymentsReader.DEFAULTS)
            .resolve(ConfigResolveOptions.noSystem());

    private static final DeploymentConfig PLAIN = read(new DeploymentId("defaults"), "{\"autoscaling\":{}}");
    private static final Map<String, Object> DEFAULTS = defaults();

    private DeploymentText() {}

    /**
     * A key that two configurations have different values for.
     *
     * @param key within the deployment, as in {@code autoscaling.max-replicas}
     * @param before as HOCON has it; {@code null} where it was not set, and {@code (hidden)} for a text of {@code handler-config}
     * @param after the same
     */
    public record Difference(String key, String before, String after) {

        @Override
        public String toString() {
            return key + ": " + before + " → " + after;
        }
    }

    /** The text of a configuration. */
    public static String of(DeploymentConfig config) {
        Map<String, Object> values = values(config);
        Map<String, Object> differing = without(DEFAULTS, values);
        if (config.isServer()) {
            ServerDeployments.OWN_DEFAULTS.keySet().forEach(key -> differing.put(key, values.get(key)));
        }
        if (!config.hasDefaultSlots()) { // once it is written, even the default value limits an actor
            differing.putIfAbsent("max-ongoing-requests", config.maxOngoingRequests());
        }
        differing.putIfAbsent(AUTOSCALING, new LinkedHashMap<>()); // else the number of replicas would be fixed
        if (config.autoscaling().hasWrittenKeepAfterPeak()) { // even the default value then keeps actors
            section(differing, AUTOSCALING)
                    .put(KEEP, section(values, AUTOSCALING).get(KEEP));
        }
        if (config.autoscaling().hasWrittenMinimumOfOne()) { // it turns the actor on a second node off
            section(differing, AUTOSCALING).put("min-replicas", 1);
        }
        if (config.autoscaling().hasWrittenMaximum()) { // even the default value then starts before a broadcast
            section(differing, AUTOSCALING)
                    .put("max-replicas", config.autoscaling().maxReplicas());
        }
        return ConfigValueFactory.fromMap(differing).render(ConfigRenderOptions.concise());
    }

    /** Swell's {@code swell.deployment-defaults}, over which texts are read. */
    public static ConfigObject reference() {
        return REFERENCE.getObject(DeploymentsReader.DEFAULTS);
    }

    /**
     * Reads a text over Swell's defaults.
     *
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static DeploymentConfig read(DeploymentId id, String json) {
        ConfigObject declared = parse(json);
        List<ConfigProblem> problems = new ArrayList<>();
        DeploymentsReader reader = new DeploymentsReader(reference(), problems);
        List<DeploymentConfig> read =
                reader.readAll(ConfigFactory.empty().root().withValue(id.name(), declared));
        if (read.size() != 1 || !problems.isEmpty()) {
            throw new InvalidConfiguration(problems);
        }
        return read.getFirst();
    }

    /**
     * Reads many texts over Swell's defaults. Keys that are not known are passed over, since a later version may
     * have written them; a text that breaks a rule is left out.
     */
    public static List<DeploymentConfig> readSound(Map<DeploymentId, String> texts) {
        List<ConfigProblem> ignored = new ArrayList<>();
        DeploymentsReader reader = new DeploymentsReader(reference(), ignored);
        Map<String, List<DeploymentId>> alike = new HashMap<>(); // most of ten thousand deployments are
        texts.forEach((id, json) ->
                alike.computeIfAbsent(json, text -> new ArrayList<>()).add(id));
        Map<String, Object> declared = new HashMap<>();
        alike.forEach((json, ids) -> {
            try {
                declared.put(ids.getFirst().name(), parse(json).unwrapped());
            } catch (InvalidConfiguration _) {
                // leaves out a text that cannot be read
            }
        });
        List<DeploymentConfig> sound = new ArrayList<>(texts.size());
        for (DeploymentConfig first : reader.readAll(ConfigValueFactory.fromMap(declared))) {
            alike.getOrDefault(texts.get(first.id()), List.of()).forEach(id -> sound.add(first.named(id)));
        }
        return sound;
    }

    /** Differences in order of key. A written default of {@code max-ongoing-requests} is none, since a stored text may leave it out. */
    public static List<Difference> differences(DeploymentConfig before, DeploymentConfig after) {
        return differences(values(before), values(after));
    }

    /** The same for any values, with sections as maps. */
    static List<Difference> differences(Map<String, Object> before, Map<String, Object> after) {
        Map<String, Object> old = flat(before);
        Map<String, Object> changed = flat(after);
        TreeSet<String> keys = new TreeSet<>(old.keySet());
        keys.addAll(changed.keySet());
        return keys.stream()
                .filter(key -> !Objects.equals(written(old.get(key)), written(changed.get(key))))
                .map(key -> new Difference(key, shown(key, old.get(key)), shown(key, changed.get(key))))
                .toList();
    }

    /** How a configuration differs from Swell's defaults, in order of key. */
    public static List<Difference> differencesFromDefaults(DeploymentConfig config) {
        return differences(PLAIN, config);
    }

    /**
     * The value of a text that is written as in a {@link Difference}: null, a list in JSON, or any other value.
     *
     * @param source where it comes from, for messages
     * @throws InvalidConfiguration if it begins like a list and is not JSON
     */
    public static ConfigValue value(String text, String source) {
        return text.startsWith("[")
                ? Objects.requireNonNull(
                        parse("{\"list\":" + text + "}", source).get("list"))
                : ConfigValueFactory.fromAnyRef(text.equals("null") ? null : text, source);
    }

    static ConfigObject parse(String json) {
        return parse(json, "configuration");
    }

    private static ConfigObject parse(String json, String source) {
        requireFewLevels(json);
        try {
            ConfigParseOptions options =
                    ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON).setOriginDescription(source);
            return ConfigurationLimits.within(
                    source, () -> ConfigFactory.parseString(json, options).root());
        } catch (ConfigException e) {
            throw InvalidConfiguration.unreadable(source, e);
        }
    }

    private static void requireFewLevels(String json) {
        try (JsonParser tokens = JSON.createParser(json)) {
            int levels = 0;
            for (JsonToken next = tokens.nextToken(); next != null; next = tokens.nextToken()) {
                levels += next.isStructStart() ? 1 : next.isStructEnd() ? -1 : 0;
                if (levels > ConfigurationLimits.MOST_LEVELS) {
                    throw new InvalidConfiguration(
                            List.of(new ConfigProblem("configuration", ConfigurationLimits.LEVELS_RULE, "", "")));
                }
            }
        } catch (IOException _) {
            // not JSON, or not quite: parsing reports why, and may read on where this stops
        }
    }

    private static Map<String, Object> defaults() {
        Map<String, Object> defaults = values(PLAIN);
        section(defaults, AUTOSCALING).remove("policy"); // its default depends on slo.wait
        return defaults;
    }

    /** Every key with its value, sections as maps. */
    private static Map<String, Object> values(DeploymentConfig config) {
        Map<String, Object> values = JSON.convertValue(config, new TypeReference<>() {});
        values.remove("id");
        values.put("resources", config.resources().withServer(false).amounts());
        if (config.drainAwaitsCalls()) {
            values.remove("graceful-shutdown-timeout"); // once it is written, even the default value is exact
        }
        if (config.measuresSlots()) {
            values.put("max-ongoing-requests", "auto");
            values.put("max-auto-requests", config.maxOngoingRequests());
        }
        values.put(HandlerSecrets.KEY, parse(config.handlerConfig()).unwrapped());
        return values;
    }

    private static <T> JsonSerializer<T> as(Function<T, Object> written) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider others) throws IOException {
                others.defaultSerializeValue(written.apply(value), out);
            }
        };
    }

    /** The values that differ from the defaults; null for keys that only the defaults have. */
    private static Map<String, Object> without(Map<String, Object> defaults, Map<String, Object> values) {
        Map<String, Object> differing = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            if (value instanceof Map && defaults.get(key) instanceof Map) {
                Map<String, Object> inner = without(section(defaults, key), section(values, key));
                if (!inner.isEmpty()) {
                    differing.put(key, inner);
                }
            } else if (!defaults.containsKey(key) || !Objects.equals(value, defaults.get(key))) {
                differing.put(key, value);
            }
        });
        defaults.keySet().stream().filter(key -> !values.containsKey(key)).forEach(key -> differing.put(key, null));
        return differing;
    }

    @SuppressWarnings("unchecked") // all maps here have texts as keys
    private static Map<String, Object> section(Map<String, Object> values, String key) {
        return (Map<String, Object>) Objects.requireNonNull(values.get(key));
    }

    private static Map<String, Object> flat(Map<String, Object> values) {
        Map<String, Object> flat = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            String name = ConfigUtil.joinPath(key);
            if (value instanceof Map) {
                flat(section(values, key)).forEach((inner, its) -> flat.put(name + "." + inner, its));
            } else if (value != null) {
                flat.put(name, value);
            }
        });
        return flat;
    }

    private static String shown(String key, @Nullable Object value) {
        return key.startsWith(HandlerSecrets.KEY + ".") && HandlerSecrets.hasText(value)
                ? HandlerSecrets.HIDDEN
                : Objects.requireNonNullElse(written(value), "null");
    }

    private static @Nullable String written(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        if (value instanceof String text) {
            return text.isBlank() ? "\"" + text + "\"" : text;
        }
        boolean isWhole = value instanceof Double number && number == Math.rint(number) && Math.abs(number) < 1e15;
        return isWhole
                ? Long.toString(((Double) value).longValue())
                : ConfigValueFactory.fromAnyRef(value).render(ConfigRenderOptions.concise());
    }
}
