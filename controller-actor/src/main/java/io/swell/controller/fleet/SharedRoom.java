package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.NodeRoom;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a deployment can use of the present hosts, and what it takes from others there. */
public final class SharedRoom {

    private final Hosts hosts;
    private final Map<DeploymentId, DeploymentState> deployments;
    private final Set<DeploymentId> lackingRoom;

    private final Function<DeploymentId, @Nullable Set<ProcessId>> hostsOfPools;

    /**
     * @param lackingRoom the deployments with replicas that have found no host
     * @param hostsOfPools gives null unless the deployment's actors belong to local pools
     */
    SharedRoom(
            Hosts hosts,
            Map<DeploymentId, DeploymentState> deployments,
            Set<DeploymentId> lackingRoom,
            Function<DeploymentId, @Nullable Set<ProcessId>> hostsOfPools) {
        this.hostsOfPools = hostsOfPools;
        this.hosts = hosts;
        this.deployments = deployments;
        this.lackingRoom = lackingRoom;
    }

    /** The processors of the hosts that take its replicas; at least one. */
    public double processorsFor(DeploymentId id) {
        DeploymentState deployment = deployments.get(id);
        double sum = 0;
        for (Host host : hosts.all()) {
            if (takes(host, deployment)) {
                HostUse use = host.use();
                sum += use == null ? Packing.cpu(host.resources()) : use.processors();
            }
        }
        return Math.max(1, sum);
    }

    /** The hosts that take its replicas; at least one. */
    public int hostsFor(DeploymentId id) {
        DeploymentState deployment = deployments.get(id);
        return (int) Math.max(
                1, hosts.all().stream().filter(host -> takes(host, deployment)).count());
    }

    private boolean takes(Host host, @Nullable DeploymentState deployment) {
        if (deployment == null || !deployment.isDeployed()) {
            return false;
        }
        Set<ProcessId> ofPools = hostsOfPools.apply(deployment.id());
        return ofPools == null ? host.takesReplicas() && !host.rejects(deployment.code()) : ofPools.contains(host.id());
    }

    /**
     * How many of its long computing jobs may share a core: one while a node can be added, and otherwise one more than on the emptiest
     * host. With a single host, waiting gains nothing, so that is 0, for any number.
     *
     * @param mayAddReplicas false if only the hosts of its present replicas count
     */
    public int jobsPerCore(DeploymentId id, boolean mayAddReplicas) {
        DeploymentState deployment = deployments.get(id);
        if (deployment == null || !deployment.isDeployed() || hostsOfPools.apply(id) != null) {
            return 0;
        }
        if (mayAddReplicas && hosts.supply().mayGrowFor(deployment.template().resources(), deployment.code())) {
            return 1;
        }
        Stream<Host> candidates = mayAddReplicas
                ? hosts.all().stream()
                : deployment.withIdle(Replica::isServing).stream()
                        .map(Replica::host)
                        .distinct();
        int count = 0;
        int fewest = Integer.MAX_VALUE;
        for (Iterator<Host> each = candidates.iterator(); each.hasNext() && (count < 2 || fewest > 0); ) {
            Host host = each.next();
            if (takes(host, deployment)) {
                count++;
                fewest = Math.min(fewest, longJobsPerCore(id, host.use()));
            }
        }
        return count < 2 ? 0 : fewest + 1;
    }

    private static int longJobsPerCore(DeploymentId id, @Nullable HostUse use) {
        return use == null
                ? 0
                : CallUse.of(id, List.of(use)).longJobs() / (int) Math.max(1, Math.ceil(use.processors()));
    }

    /**
     * The share of the hosts' offered CPU that they have. It is below 1 only for containers with a limit of less than one CPU, since
     * Java rounds that up. Replicas are placed by what is offered, so a replica there has only this share of what it declares.
     */
    public double realShareOfCpu() {
        double offered = 0;
        double real = 0;
        for (Host host : hosts.all()) {
            offered += Packing.cpu(host.resources());
            real += realCpu(host);
        }
        return real > 0 ? real / offered : 1;
    }

    private static double realCpu(Host host) {
        double offered = Packing.cpu(host.resources());
        HostUse use = host.use();
        return use != null && use.processors() < 1 ? Math.min(offered, use.processors()) : offered;
    }

    /** In the processors that hosts offer, as replicas are placed by those, and as far as they have them. */
    public NodeRoom roomFor(DeploymentId id) {
        DeploymentState deployment = deployments.get(id);
        if (deployment == null || !deployment.isDeployed()) {
            return new NodeRoom(0, 0, 0);
        }
        double present = 0;
        for (Host host : hosts.all()) {
            HostUse use = host.use();
            if (takes(host, deployment)) {
                double ofOthers = use == null
                        ? 0
                        : use.deployments().stream()
                                .filter(share -> !share.deployment().equals(id))
                                .mapToDouble(HostUse.Share::cpu)
                                .sum();
                present += Math.max(0, realCpu(host) - ofOthers);
            }
        }
        if (hostsOfPools.apply(id) != null) {
            return new NodeRoom(present, 0, 0);
        }
        return hosts.supply()
                .roomFor(deployment.template().resources(), present)
                .withRealShare(realShareOfCpu());
    }

    public boolean lacksRoom(DeploymentId id) {
        return lackingRoom.contains(id);
    }

    /** Whether a replica of another deployment has found no host, and would fit on one without this deployment's replicas. */
    public boolean keepsNeighbourOut(DeploymentId id) {
        DeploymentState own = deployments.get(id);
        if (own == null || lackingRoom.stream().allMatch(id::equals)) {
            return false;
        }
        Map<Host, Map<String, Double>> held = new HashMap<>();
        for (Replica replica : own.withIdle(Replica::isServing)) {
            Map<String, Double> there = held.computeIfAbsent(replica.host(), first -> new HashMap<>());
            replica.held().amounts().forEach((kind, amount) -> there.merge(kind, amount, Double::sum));
        }
        return lackingRoom.stream()
                .filter(other -> !other.equals(id))
                .map(deployments::get)
                .filter(other -> other != null && other.isDeployed())
                .anyMatch(other ->
                        held.entrySet().stream().anyMatch(each -> isKeptOut(other, each.getKey(), each.getValue())));
    }

    private static boolean isKeptOut(DeploymentState other, Host host, Map<String, Double> held) {
        ResourceAmounts need = other.reserved(other.template());
        boolean lacksHeap = host.isHeapFull() && held.containsKey(Packing.MEMORY);
        return host.takesReplicas()
                && !host.rejects(other.code())
                && (lacksHeap || !host.wouldFit(need, Map.of()))
                && host.wouldFit(need, held);
    }
}
