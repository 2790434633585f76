package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.id.DeploymentId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tracks a rolling replacement of a pool's nodes: which nodes are outdated, and whether a failure has stopped the roll. A node is
 * outdated if it was listed when the roll began, so it need not know its own version, and every provider can be rolled.
 */
public final class Roll {

    private final Set<String> outdated = new HashSet<>();
    /** Deployments that ran on outdated nodes. Others may fail for reasons that the roll has nothing to do with. */
    private final Set<DeploymentId> ranBefore = new HashSet<>();

    private String version;
    private Map<String, Double> resources;
    private boolean isDue;
    private int rolled;
    private Optional<String> stopped = Optional.empty();

    Roll(NodePoolConfig config) {
        this.version = config.version();
        this.resources = config.resources().amounts();
    }

    /** Orders a roll of all nodes in the next listing. */
    public void order() {
        isDue = true;
        stopped = Optional.empty();
    }

    public void cancel(NodePoolConfig config) {
        version = config.version();
        resources = config.resources().amounts();
        isDue = false;
        outdated.clear();
        stopped = Optional.empty();
    }

    /**
     * Begins the roll that {@link #isDue}. If only the pool's size has changed, nodes that have the new size stay.
     *
     * @param machines with a listing from after the order, and with all members
     */
    void begin(NodePoolConfig config, MachineTracker machines) {
        Map<String, Double> declared = config.resources().amounts();
        boolean takesAll = isDue || !version.equals(config.version());
        for (TrackedMachine machine : machines.all()) {
            HostState host = machine.host();
            boolean hasNewSize =
                    host != null && host.resources().amounts().entrySet().containsAll(declared.entrySet());
            if (!machine.isEnding() && (takesAll || !hasNewSize)) {
                outdated.add(machine.id());
            }
        }
        version = config.version();
        resources = declared;
        isDue = false;
        rolled = outdated.size();
        stopped = Optional.empty();
        ranBefore.clear();
    }

    /** Whether a roll will begin with the next listing. */
    boolean isDue(NodePoolConfig config) {
        return isDue
                || !version.equals(config.version())
                || !resources.equals(config.resources().amounts());
    }

    /** Forgets the nodes that are gone, or that no roll can remove. */
    void retain(Predicate<String> isLeft) {
        outdated.removeIf(isLeft.negate());
        stopped = outdated.isEmpty() ? Optional.empty() : stopped;
    }

    /** A new node or its replicas did not come up. The outdated nodes then stay, until the next roll. */
    void stop(String why) {
        if (isRunning()) {
            stopped = Optional.of(why);
        }
    }

    /** Stops if a deployment that ran on outdated nodes fails on a new one, and runs on no other new one. */
    void checkReplicas(List<HostState> members, List<Demand> demands) {
        if (!isRunning()) {
            return;
        }
        List<HostState> renewed =
                members.stream().filter(host -> !isOutdated(host.node().id())).toList();
        members.stream()
                .filter(host -> isOutdated(host.node().id()))
                .flatMap(host -> host.replicas().stream())
                .filter(Held::serving)
                .forEach(replica -> ranBefore.add(replica.deployment()));
        List<Demand> wereRunning = demands.stream()
                .filter(demand -> ranBefore.contains(demand.deployment()))
                .toList();
        for (HostState host : renewed) {
            for (Demand demand : wereRunning) {
                if (host.rejects(demand.code()) && renewed.stream().noneMatch(other -> runs(other, demand))) {
                    stop("replicas of " + demand.deployment() + " fail on the new node "
                            + host.node().id() + ": " + ProviderText.shortened(host.whyRejects(demand.code())));
                }
            }
        }
    }

    private static boolean runs(HostState host, Demand demand) {
        return !host.rejects(demand.code())
                && host.replicas().stream()
                        .anyMatch(replica ->
                                replica.serving() && replica.deployment().equals(demand.deployment()));
    }

    boolean isRunning() {
        return !outdated.isEmpty() && stopped.isEmpty();
    }

    public boolean isOutdated(String node) {
        return outdated.contains(node);
    }

    public Optional<String> whyStopped() {
        return stopped;
    }

    public Optional<RollProgress> progress(NodePoolConfig config, int nodes, Supplier<String> waitsFor) {
        if (isDue(config)) {
            return Optional.of(new RollProgress(nodes, nodes, false, "waits for the provider's list of nodes"));
        }
        return outdated.isEmpty()
                ? Optional.empty()
                : Optional.of(new RollProgress(rolled, outdated.size(), !isRunning(), stopped.orElseGet(waitsFor)));
    }

    PoolOrders orders(String pool, Set<String> drained, Optional<Boolean> expectsNodes) {
        return new PoolOrders(
                pool, version, resources, isDue, outdated, rolled, stopped.orElse(""), drained, expectsNodes);
    }

    void restore(PoolOrders orders) {
        version = orders.version();
        resources = orders.resources();
        isDue = orders.rollIsDue();
        outdated.addAll(orders.outdated());
        rolled = orders.rolled();
        stopped = Optional.of(orders.stopped()).filter(why -> !why.isEmpty());
    }
}
