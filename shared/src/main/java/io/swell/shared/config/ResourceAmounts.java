package io.swell.shared.config;

import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Amounts of resources by name: {@code cpu}, {@code memory} in bytes, or any other.
 *
 * @param amounts positive and finite; a name that is missing is 0
 */
public record ResourceAmounts(Map<String, Double> amounts) {

    public static final ResourceAmounts NONE = new ResourceAmounts(Map.of());

    /**
     * The resource that the replica of a server takes, and of which a node behind the load balancer offers 1. So placement and pools
     * need no rule for servers.
     *
     * @hidden users write {@code server = true}
     */
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    public static final String SERVER = "swell-server";

    public ResourceAmounts {
        amounts = Map.copyOf(amounts);
        Require require = new Require();
        new TreeMap<>(amounts).forEach((name, amount) -> require.positive(ConfigUtil.joinPath(name), amount));
        require.orThrow();
    }

    boolean hasServer() {
        return amounts.containsKey(SERVER);
    }

    ResourceAmounts withServer(boolean has) {
        Map<String, Double> changed = new HashMap<>(amounts);
        changed.compute(SERVER, (name, before) -> has ? 1.0 : null);
        return new ResourceAmounts(changed);
    }

    /** The bytes that this JVM offers to replicas with {@code memory = auto}. */
    public static double autoMemory() {
        return ReplicaHostSettings.offeredOf(Runtime.getRuntime().maxMemory());
    }

    /**
     * Reads the content of {@code resources}. A null removes a default.
     *
     * @param auto values of the word {@code auto}, by name
     */
    static Optional<ResourceAmounts> read(ConfigSection section, Map<String, Supplier<Double>> auto) {
        return section.build(() -> {
            Map<String, Double> amounts = new HashMap<>();
            for (String name : section.keys()) {
                section.optional(name, typeOf(name, auto)).ifPresent(amount -> amounts.put(name, amount));
            }
            return new ResourceAmounts(amounts);
        });
    }

    private static ValueType<Double> typeOf(String name, Map<String, Supplier<Double>> auto) {
        ValueType<Double> plain = name.equals("memory") ? ValueType.MEMORY_SIZE : ValueType.NUMBER;
        Supplier<Double> meaning = auto.get(name);
        if (meaning == null) {
            return plain;
        }
        return new ValueType<>(
                plain.rule() + " or auto",
                plain.standIn(),
                value -> isAuto(value) ? meaning.get() : plain.parse().apply(value));
    }

    static boolean isAuto(ConfigValue value) {
        return "auto".equals(value.unwrapped());
    }
}
