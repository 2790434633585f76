package io.swell.shared.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Origins;
import java.util.List;
import java.util.Set;

/** Lowers the default of a deployment's {@code resources.cpu} to a whole node, where the pools' nodes have less than one CPU. */
final class SmallNodes {

    private static final String CPU = "resources.cpu";

    /** A pool with any other resource is kept for the replicas that need it. */
    private static final Set<String> ORDINARY = Set.of("cpu", "memory", ResourceAmounts.SERVER);

    private SmallNodes() {}

    /**
     * The content of {@code deployment-defaults} for nodes of these sizes.
     *
     * @param host what this node offers, and so the nodes of a pool that declares no size
     */
    static ConfigObject fit(ConfigObject defaults, ResourceAmounts host, List<NodePoolConfig> pools) {
        double largest = pools.stream()
                .filter(pool -> ORDINARY.containsAll(pool.resources().amounts().keySet()))
                .map(pool -> pool.declaresSize() ? pool.resources() : host)
                .mapToDouble(offered -> offered.amounts().getOrDefault("cpu", 1.0))
                .max()
                .orElse(1);
        boolean isUnwritten = ConfigSection.find(defaults, CPU)
                .filter(cpu ->
                        Origins.isReference(cpu.origin()) && Integer.valueOf(1).equals(cpu.unwrapped()))
                .isPresent();
        return isUnwritten && largest < 1
                ? defaults.toConfig()
                        .withValue(CPU, ConfigValueFactory.fromAnyRef(largest, "the size of a node"))
                        .root()
                : defaults;
    }
}
