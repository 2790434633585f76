package io.swell.simulator.swell;

import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Cores;
import io.swell.simulator.Heap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The processors of a simulated node. Once a second, they are measured and divided anew among its deployments. */
final class PlayedProcessors {

    private record Tenant(Cores cores, SmoothedUse smoothed) {}

    private final double count;
    private final Map<PlayedDeployment, Tenant> tenants = new LinkedHashMap<>();

    PlayedProcessors(NodePoolConfig pool) {
        this.count = Cores.of(pool);
    }

    Cores of(PlayedDeployment deployment) {
        return tenants.computeIfAbsent(
                        deployment, first -> new Tenant(new Cores(count, deployment.requests.now()), new SmoothedUse()))
                .cores();
    }

    /** A deployment then gets what the others have left, or its threads' fair part if that is more. */
    HostUse measure(ToIntFunction<PlayedDeployment> replicas) {
        Map<PlayedDeployment, Cores.Use> uses = new LinkedHashMap<>();
        List<HostUse.Share> shares = new ArrayList<>();
        tenants.forEach((deployment, tenant) -> {
            Cores.Use use = tenant.cores().take(deployment.requests.now());
            uses.put(deployment, use);
            shares.add(tenant.smoothed().add(use, deployment.config.id(), replicas.applyAsInt(deployment), count));
        });
        shares.removeIf(share -> share.replicas() == 0);
        double cpu = uses.values().stream().mapToDouble(Cores.Use::cpu).sum();
        double runnable =
                cpu + uses.values().stream().mapToDouble(Cores.Use::waiting).sum();
        uses.forEach((deployment, use) -> {
            double own = use.cpu() + use.waiting();
            double fair = count * Math.max(1, own) / (runnable - own + Math.max(1, own));
            deployment.requests.resize(of(deployment), Math.max(fair, count - (cpu - use.cpu())));
        });
        double taken = 0;
        double held = 0;
        for (Map.Entry<PlayedDeployment, Cores.Use> each : uses.entrySet()) {
            Heap heap = each.getKey().conditions.heap();
            taken = Math.max(taken, heap.taken());
            held += heap.perRequest() * each.getValue().calls();
        }
        return new HostUse(
                count, cpu, shares.stream().anyMatch(HostUse.Share::starved), 0, 0, shares, Math.min(1, taken + held));
    }
}
