package io.swell.controller.fleet;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.crashes.Restraint;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.deployments.HostDoubt;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.deployments.ReplicaTrial;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.planning.StartLimit;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hosts and deployments at an instant, for the node planner. Idle actors are left out of open hosts, so they neither buy nor keep a node.
 *
 * @param hosts in order of process
 * @param allReported whether every member that may run replicas is among them
 */
public record FleetSnapshot(List<HostState> hosts, List<Demand> deployments, boolean allReported) {

    /**
     * One host.
     *
     * @param upNumber see {@link Host#upNumber}
     * @param refusedVersions by version, why its class cannot be used there
     * @param handlers those that it has registered; any while it is so new that more may follow
     * @param doubts by version, if its replicas have failed there
     * @param use as measured
     */
    public record HostState(
            ProcessId process,
            HostNode node,
            HostKind kind,
            int upNumber,
            Phase phase,
            boolean reachable,
            ResourceAmounts resources,
            List<Held> replicas,
            Map<String, String> refusedVersions,
            RegisteredHandlers handlers,
            Map<String, HostDoubt> doubts,
            Optional<HostUse> use,
            Occupancy occupancy) {

        private HostState without(Predicate<Held> isGone) {
            List<Held> left = replicas.stream().filter(isGone.negate()).toList();
            return new HostState(
                    process,
                    node,
                    kind,
                    upNumber,
                    phase,
                    reachable,
                    resources,
                    left,
                    refusedVersions,
                    handlers,
                    doubts,
                    use,
                    occupancy);
        }

        public boolean isUsedUp() {
            return use.filter(HostUse::usedUp).isPresent();
        }

        /** Whether a replica starts or runs there. */
        public boolean serves() {
            for (Held replica : replicas) {
                if (replica.serving()) {
                    return true;
                }
            }
            return false;
        }

        /** Whether it lacks the handler or its class. */
        public boolean lacks(Code code) {
            return code.isMissingIn(handlers) || refusedVersions.containsKey(code.version());
        }

        /** Whether missing replicas cannot count on its room. */
        public boolean rejects(Code code) {
            return code.isMissingIn(handlers) || rejects(code.version());
        }

        /** Whether it rejects that code, or its replicas have failed there lately. */
        public boolean doubts(Code code) {
            return code.isMissingIn(handlers) || doubts(code.version());
        }

        private boolean rejects(String version) {
            return doubts(version)
                    && (refusedVersions.containsKey(version)
                            || requireNonNull(doubts.get(version)).isAcute());
        }

        private boolean doubts(String version) {
            return (!refusedVersions.isEmpty() && refusedVersions.containsKey(version))
                    || (!doubts.isEmpty() && doubts.containsKey(version));
        }

        /** Only for code that it doubts. */
        public String whyRejects(Code code) {
            if (code.isMissingIn(handlers)) {
                return "it has not registered the handler";
            }
            String refusal = refusedVersions.get(code.version());
            return refusal != null
                    ? refusal
                    : requireNonNull(doubts.get(code.version())).cause();
        }

        /** All versions that it rejects. */
        public List<String> rejected() {
            return refusedVersions.isEmpty() && doubts.isEmpty()
                    ? List.of()
                    : Stream.concat(refusedVersions.keySet().stream(), doubts.keySet().stream())
                            .filter(this::rejects)
                            .toList();
        }
    }

    /**
     * What keeps replicas from a host, beside the resources that others reserve.
     *
     * @param neighbours whom it takes unless it is empty
     * @param isFull whether its heap is
     * @param unreservedBytes offered memory that is in use though no replica reserves it
     * @param grownBytes heap that its replicas have taken since their start, as for caches
     */
    public record Occupancy(Neighbours neighbours, boolean isFull, double unreservedBytes, double grownBytes) {

        public static final Occupancy NONE = new Occupancy(Neighbours.ORDINARY, false, 0, 0);

        /** As if its idle actors had given way. */
        static Occupancy of(Host host) {
            double freed = host.idle() == 0 ? 0 : host.heldByIdle().getOrDefault(Packing.MEMORY, 0.0);
            double grownOfIdle = freed - host.idleBytes();
            return new Occupancy(
                    host.idle() == host.size() ? Neighbours.ORDINARY : host.neighbours(),
                    host.spareHeap() + freed <= 0,
                    Math.max(0, host.unreservedBytes() - grownOfIdle),
                    Math.max(0, host.grownBytes() - grownOfIdle));
        }
    }

    /**
     * A replica that takes room.
     *
     * @param serving false if it drains or ends, or is only another attempt on a host that rejects it
     * @param isPinned see {@link Replica#isPinned}
     */
    public record Held(DeploymentId deployment, ResourceAmounts resources, boolean serving, boolean isPinned) {

        public boolean isServer() {
            return resources.amounts().containsKey(ResourceAmounts.SERVER);
        }
    }

    /**
     * The room that one version of a deployment needs.
     *
     * @param resources that one replica reserves
     * @param needed replicas for which nodes are bought
     * @param placed replicas that start or run on open hosts
     * @param replacements further replicas that an update must start before it can drain old ones, and that found no room
     * @param canMove whether its replicas may be replaced elsewhere now: no update or trial runs, and no start hangs
     * @param isFailing whether its starts fail, or its replicas crash soon after
     * @param lacksRoom whether a replica found no room
     * @param isStarved whether further replicas need a node whose processors are not used up
     * @param declared resources of one replica; may be more than it reserves
     * @param hasOwnReserve whether its policy plans for the start of a node, so that {@code spare = auto} keeps no room for it
     * @param redundant replicas of its minimum that must not all be on one node; 0 for none
     */
    public record Demand(
            DeploymentId deployment,
            Code code,
            ResourceAmounts resources,
            int needed,
            int placed,
            int replacements,
            boolean canMove,
            boolean isFailing,
            boolean lacksRoom,
            boolean isStarved,
            ResourceAmounts declared,
            boolean hasOwnReserve,
            int redundant,
            Neighbours neighbours) {

        public int missing() {
            return Math.max(0, needed - placed) + replacements;
        }
    }

    /** The fleet as if these deployments had only the replicas that they need. */
    public FleetSnapshot withoutSurplusOf(Set<DeploymentId> chosen) {
        if (chosen.isEmpty()) {
            return this;
        }
        Map<DeploymentId, Integer> surplus = new HashMap<>();
        deployments.stream()
                .filter(demand -> chosen.contains(demand.deployment()))
                .forEach(demand -> surplus.merge(demand.deployment(), demand.placed() - demand.needed(), Integer::sum));
        Predicate<Held> isSurplus =
                replica -> replica.serving() && surplus.merge(replica.deployment(), -1, Integer::sum) >= 0;
        // Nodes that could be removed lose their replicas first.
        Map<ProcessId, HostState> changed = new HashMap<>();
        hosts.stream()
                .filter(host -> host.phase() == Phase.OPEN)
                .sorted(Comparator.comparing((HostState host) -> host.kind() != HostKind.PLAIN
                                || host.node().pool().isEmpty())
                        .thenComparingInt(host -> host.replicas().size()))
                .forEachOrdered(host -> changed.put(host.process(), host.without(isSurplus)));
        return new FleetSnapshot(
                hosts.stream()
                        .map(host -> changed.getOrDefault(host.process(), host))
                        .toList(),
                deployments,
                allReported);
    }

    static FleetSnapshot of(
            Hosts hosts,
            Collection<DeploymentState> deployments,
            ToIntFunction<DeploymentId> needed,
            Predicate<DeploymentId> hasOwnReserve,
            long now) {
        List<Demand> demands = new ArrayList<>(deployments.size());
        Map<Host, Map<String, HostDoubt>> doubts = new HashMap<>();
        for (DeploymentState deployment : deployments) {
            if (deployment.isDeployed() && deployment.hasTarget()) {
                noteDoubts(deployment, hosts, doubts, now);
                DeploymentId id = deployment.id();
                demands.add(demand(deployment, needed.applyAsInt(id), hasOwnReserve.test(id), hosts, now));
                deployment.trial().ifPresent(trial -> demands.add(demand(deployment, trial)));
            }
        }
        return new FleetSnapshot(
                hosts.all().stream()
                        .map(host -> state(host, hosts.kindOf(host), doubts.getOrDefault(host, Map.of()), now))
                        .toList(),
                demands,
                hosts.haveAllReported());
    }

    private static void noteDoubts(
            DeploymentState deployment, Hosts hosts, Map<Host, Map<String, HostDoubt>> doubts, long now) {
        if (deployment.backoff().hasFailingHosts()) {
            boolean isFailing = deployment.isFailing();
            for (Host host : hosts.all()) {
                HostDoubt doubt = deployment.backoff().doubt(deployment.id(), host, isFailing, now);
                if (doubt != null) {
                    doubts.computeIfAbsent(host, first -> new HashMap<>())
                            .put(deployment.template().version(), doubt);
                }
            }
        }
    }

    private static boolean isAttempt(Replica replica, @Nullable HostDoubt doubt) {
        return replica.isStarting() && doubt != null && doubt.isAcute();
    }

    private static Demand demand(DeploymentState deployment, int needed, boolean hasOwnReserve, Hosts hosts, long now) {
        boolean fails = deployment.isFailing();
        int attempts = deployment.backoff().hasFailingHosts()
                ? deployment.count(replica -> deployment.isCurrent(replica)
                        && !replica.host().isVacated()
                        && isAttempt(replica, deployment.backoff().doubt(deployment.id(), replica.host(), fails, now)))
                : 0;
        int placed = deployment.placed() - attempts;
        int outdated = deployment.count(replica -> replica.isServing() && deployment.isOutdated(replica));
        int ending = deployment.count(replica ->
                !replica.isServing() && !replica.drainsLong() && replica.host().takesReplicas());
        int starting = deployment.count(Replica::isStarting) - attempts;
        int target = deployment.hang().limit(deployment.target());
        int replacements = Math.min(outdated, deployment.pending() - Math.max(0, target - placed)) - ending;
        boolean isStuck = deployment.count(replica -> Replica.LongStart.STUCK.is(replica, now)) > 0;
        // Such actors are placed after the plan, also on a host that seems full.
        boolean awaitsPlacement = placed > 0 && deployment.needsNoProcessors() && deployment.pending() == 0;
        int toBuyFor = deployment.worthNodes(awaitsPlacement ? Math.min(needed, placed) : needed);
        ResourceAmounts declared =
                deployment.trackRecord().withHeap(deployment.template().resources());
        return new Demand(
                deployment.id(),
                deployment.code(),
                deployment.reserved(deployment.template()),
                StartLimit.replicasToBuyFor(new StartLimit.Purchase(deployment, toBuyFor, placed, starting, outdated)),
                placed,
                Math.max(fails && outdated > 0 && starting == 0 && placed >= needed ? 1 : 0, replacements),
                outdated == 0
                        && !isStuck
                        && deployment.tried() == null
                        && deployment.restraint().starts() != Restraint.Starts.NONE,
                fails,
                deployment.pending() > 0,
                deployment.needsOtherProcessors(hosts),
                declared,
                hasOwnReserve,
                deployment.redundant(),
                deployment.neighbours(deployment.template()));
    }

    private static Demand demand(DeploymentState deployment, ReplicaTrial trial) {
        ReplicaTemplate tried = trial.template();
        int placed = deployment.count(replica -> replica.isServing() && deployment.isTried(replica));
        return new Demand(
                deployment.id(),
                tried.codeOf(deployment.id()),
                deployment.reserved(tried),
                trial.trouble().isEmpty() ? trial.replicas() : 0,
                placed,
                0,
                false,
                false,
                false,
                false,
                tried.resources(),
                false,
                0,
                deployment.neighbours(tried));
    }

    private static HostState state(Host host, HostKind kind, Map<String, HostDoubt> doubts, long now) {
        List<Held> held = new ArrayList<>(host.size());
        for (Replica replica : host.replicas()) {
            if (replica.givesWay() && !host.isVacated()) {
                continue;
            }
            held.add(new Held(
                    replica.id().deployment(),
                    replica.held(),
                    replica.isServing()
                            && (!replica.isIdle() || replica.isPinned())
                            && (doubts.isEmpty() || !isAttempt(replica, doubts.get(replica.version()))),
                    replica.isPinned()));
        }
        return new HostState(
                host.id(),
                host.node(),
                kind,
                host.upNumber(),
                host.phase(),
                host.isReachable(),
                host.resources(),
                held,
                Hosts.refusedBy(host),
                now - host.joinedMicros() < Host.REGISTERS_MICROS ? RegisteredHandlers.ANY : host.handlers(),
                doubts,
                Optional.ofNullable(host.use()),
                Occupancy.of(host));
    }
}
