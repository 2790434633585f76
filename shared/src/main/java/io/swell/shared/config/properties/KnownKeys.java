package io.swell.shared.config.properties;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The known keys at one level of the node's configuration, against which Spring's properties are matched.
 *
 * @param path with {@code *} for a name of the user's; empty for the root
 * @param value the default; null if there is none
 */
public record KnownKeys(
        ConfigObject root, String path, @Nullable ConfigValue value) {

    /** Sections whose entries the user names, and the key of an entry's defaults. */
    public static final Map<String, String> ENTRY_DEFAULTS = Map.of(
            "swell.deployments", "deployment-defaults",
            "swell.node-pools", "node-pool-defaults",
            "swell.budgets.*.deployments", "budget-defaults");

    private static final Pattern NAMES = Pattern.compile(
            "swell\\.(deployments|node-pools|node-providers|budgets|budgets\\.\\*\\.deployments|.*\\.autoscaling\\.schedule)");

    /** Sections whose keys mean something only to the user's code or machines. */
    private static final Pattern FREE =
            Pattern.compile("swell\\..*\\.(handler-config|policy-config|provider-config|resources)(\\..*)?");

    private static final Pattern HUMP = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|_");

    /** @param defaults resolved */
    static KnownKeys of(ConfigObject defaults) {
        return new KnownKeys(defaults, "", defaults);
    }

    /** The form in which spellings of one key are equal. */
    public static String uniform(String key) {
        return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    Set<String> keys() {
        return value instanceof ConfigObject object ? object.keySet() : Set.of();
    }

    boolean isList() {
        return value instanceof ConfigList;
    }

    boolean isSwells() {
        return path.startsWith("swell");
    }

    boolean isUsers() {
        return path.contains(".handler-config") || path.contains(".policy-config") || path.contains(".provider-config");
    }

    /** The spelling of a key that has no default here: Swell's have hyphens, and others stay as they are. */
    String spell(String key) {
        boolean isKept = !isSwells()
                || NAMES.matcher(path).matches()
                || FREE.matcher(path).matches();
        return isKept ? key : HUMP.matcher(key).replaceAll("-").toLowerCase(Locale.ROOT);
    }

    KnownKeys below(String key) {
        if (value instanceof ConfigList list) {
            return new KnownKeys(root, path + ".*", list.isEmpty() ? null : list.getFirst());
        }
        ConfigValue own = value instanceof ConfigObject object ? object.get(key) : null;
        if (!NAMES.matcher(path).matches()) {
            return new KnownKeys(root, path.isEmpty() ? key : path + "." + key, own);
        }
        Optional<ConfigValue> defaults = Optional.ofNullable(ENTRY_DEFAULTS.get(path))
                .map(section -> root.toConfig().getValue("swell." + section));
        return new KnownKeys(
                root,
                path + ".*",
                own == null
                        ? defaults.orElse(null)
                        : defaults.map(own::withFallback).orElse(own));
    }
}
