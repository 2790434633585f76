package io.swell.spring.checks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares what replicas reserve with what a node offers by its configuration.
 *
 * @param offered by name of the resource
 * @param hostsReplicas whether the node has the role {@code replica}
 * @param isAlone whether its configuration leads to no other node
 */
record NodeCapacity(Map<String, Double> offered, boolean hostsReplicas, boolean isAlone) {

    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final double MEBIBYTE = 1 << 20;

    static NodeCapacity of(Config config) {
        Config resources = config.getConfig("swell.replica-host.resources");
        Map<String, Double> offered = new HashMap<>();
        resources.root().forEach((name, value) -> {
            if (value.valueType() != ConfigValueType.NULL) {
                offered.put(name, amount(name, resources));
            }
        });
        return new NodeCapacity(
                offered,
                config.getStringList("akka.cluster.roles").contains("replica"),
                config.getList("akka.cluster.seed-nodes").isEmpty()
                        && !config.hasPath("akka.management.cluster.bootstrap.contact-point-discovery.service-name"));
    }

    private static double amount(String name, Config resources) {
        String key = ConfigUtil.joinPath(name);
        if (resources.getString(key).equals("auto")) {
            return name.equals(CPU) ? Runtime.getRuntime().availableProcessors() : ResourceAmounts.autoMemory();
        }
        return name.equals(MEMORY) ? resources.getBytes(key).doubleValue() : resources.getDouble(key);
    }

    static boolean sharesCpu(DeploymentConfig deployment) {
        return deployment.autoscaling().overlays().shareWhenQuiet()
                && deployment.resources().amounts().containsKey(CPU);
    }

    /** What a first replica cannot do without. One that shares CPU starts on any host. */
    private static Map<String, Double> needOf(DeploymentConfig deployment) {
        Map<String, Double> need = new HashMap<>(deployment.resources().amounts());
        if (sharesCpu(deployment)) {
            need.remove(CPU);
        }
        return need;
    }

    private static boolean fits(Map<String, Double> need, Map<String, Double> capacity) {
        return need.entrySet().stream().allMatch(it -> it.getValue() <= capacity.getOrDefault(it.getKey(), 0.0) + 1e-9);
    }

    boolean mayHost(DeploymentConfig deployment) {
        return hostsReplicas && fits(needOf(deployment), offered);
    }

    /** One sentence for each deployment that fits nowhere, and one if the others do not fit together on a node that is alone. */
    List<String> shortages(List<DeploymentConfig> deployments, List<NodePoolConfig> pools) {
        List<String> shortages = new ArrayList<>();
        Map<String, Double> total = new HashMap<>();
        List<String> counted = new ArrayList<>();
        for (DeploymentConfig deployment : deployments) {
            Map<String, Double> need = needOf(deployment);
            int replicas = deployment.autoscaling().minReplicas();
            if (pools.stream()
                    .anyMatch(pool ->
                            pool.maxNodes() > 0 && fits(need, pool.resources().amounts()))) {
                continue;
            }
            if (!fits(need, offered)) {
                shortages.add("a replica of " + deployment.id() + " reserves " + text(need) + ", and a node offers "
                        + text(offered) + ", so it never starts; change swell.deployments." + deployment.id()
                        + ".resources or swell.replica-host.resources, or add a node or a node pool that fits");
            } else if (replicas > 0 && !need.isEmpty()) {
                need.forEach((name, amount) -> total.merge(name, amount * replicas, Double::sum));
                counted.add(deployment.id().name());
            }
        }
        if (isAlone && !fits(total, offered)) {
            shortages.add("the minimum replicas of " + String.join(", ", counted) + " reserve " + text(total)
                    + ", and the only node offers " + text(offered) + ", so some never start; lower their resources,"
                    + " raise swell.replica-host.resources, or add nodes or a node pool");
        }
        return shortages;
    }

    /** As in {@code cpu 0.5, memory 512 MiB}. */
    static String text(Map<String, Double> amounts) {
        return amounts.isEmpty()
                ? "nothing"
                : new TreeMap<>(amounts)
                        .entrySet().stream()
                                .map(it -> it.getKey() + " "
                                        + (it.getKey().equals(MEMORY)
                                                ? Math.round(it.getValue() / MEBIBYTE) + " MiB"
                                                : BigDecimal.valueOf(it.getValue())
                                                        .stripTrailingZeros()
                                                        .toPlainString()))
                                .collect(Collectors.joining(", "));
    }
}
