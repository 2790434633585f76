package io.swell.shared.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Refuses configurations that would exceed the stack or the memory: a few characters can open thousands of levels, and each
 * substitution can double what the one before it stands for.
 */
public final class ConfigurationLimits {

    /** Of a deployment. More could exceed the stack of the thread that reads them, which would end the controller's JVM. */
    public static final int MOST_LEVELS = 100;

    public static final String LEVELS_RULE = "must have at most " + MOST_LEVELS + " levels";

    /** In characters; as long as the longest file. */
    private static final long LARGEST = HoconFiles.LONGEST;

    private static final String SIZE_RULE =
            "must have at most " + LARGEST + " characters after substitutions such as ${name} are replaced";

    private ConfigurationLimits() {}

    /**
     * Reads something that may be endless.
     *
     * @param source name for the message
     * @throws InvalidConfiguration if the stack or the memory does not suffice
     */
    public static <T> T within(String source, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (StackOverflowError _) {
            throw refused(source, LEVELS_RULE);
        } catch (OutOfMemoryError _) {
            throw refused(source, SIZE_RULE);
        }
    }

    /**
     * Resolves substitutions.
     *
     * @throws com.typesafe.config.ConfigException if one has no value
     * @throws InvalidConfiguration if the result is too large
     */
    public static Config resolve(String source, Config config) {
        Config resolved = within(source, config::resolve);
        if (within(source, () -> size(resolved.root(), new IdentityHashMap<>())) > LARGEST) {
            throw refused(source, SIZE_RULE);
        }
        return resolved;
    }

    /** @param known sizes of values that several substitutions share: only texts are copied */
    private static long size(ConfigValue value, Map<ConfigValue, Long> known) {
        Long before = known.get(value);
        if (before != null) {
            return before;
        }
        long size = 1;
        if (value instanceof ConfigObject || value instanceof ConfigList) {
            for (ConfigValue each : children(value)) {
                size = Math.min(size + size(each, known), LARGEST + 1);
            }
        } else if (value.unwrapped() instanceof String text) {
            size += text.length();
        }
        known.put(value, size);
        return size;
    }

    /** Counted as in JSON: objects and lists within each other. */
    public static boolean hasFewLevels(ConfigValue value) {
        return hasAtMost(MOST_LEVELS, value);
    }

    private static boolean hasAtMost(int levels, ConfigValue value) {
        boolean isNested = value instanceof ConfigObject || value instanceof ConfigList;
        return !isNested || (levels > 0 && children(value).stream().allMatch(each -> hasAtMost(levels - 1, each)));
    }

    private static Collection<ConfigValue> children(ConfigValue value) {
        return value instanceof ConfigObject object
                ? object.values()
                : value instanceof ConfigList list ? list : List.of();
    }

    private static InvalidConfiguration refused(String source, String rule) {
        return new InvalidConfiguration(List.of(new ConfigProblem(source, rule, "", "")));
    }
}
