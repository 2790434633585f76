package io.swell.controller.nodes.machines;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The planner's state of one pool between plans. */
public final class Pool {

    /** A listing that is slow or throttled for less than this, or than a node's start, is no reason to buy from a dearer pool. */
    private static final long LISTING_PATIENCE_MICROS = Times.MINUTE;

    /** What a start takes beside its JVM's: the platform launches a pod, which then finds the cluster, joins and reports. A local
     * process makes up for that by its AOT cache. */
    private static final long LAUNCH_MICROS = 10 * Times.SECOND;

    /** Providers whose nodes are usually machines of a cloud. A JVM's start says little about theirs. */
    private static final Set<String> BOOT_MACHINES = Set.of("command", "external");

    public final MachineTracker machines;
    public final ProviderLine line;
    public final StartTimes startTimes;
    public final NodeSize nodeSize;
    public final Retirements retirements;
    public final OrderBackoff backoff = new OrderBackoff();
    public final Rejections rejections = new Rejections();
    public final PoolHandlers handlers = new PoolHandlers();
    public final LostMachines lost = new LostMachines(this);

    final OperatorStop stop = new OperatorStop();

    private final ForeignMembers foreign = new ForeignMembers();
    private final DemandGrowth growth = new DemandGrowth();
    /** Since when the pool has had one node too many, two, and so on. Which node that is may change meanwhile. */
    private final List<Long> surplusSince = new ArrayList<>();

    private NodePoolConfig config;
    private List<HostState> hosts = List.of();
    private OptionalLong jvmStartMicros = OptionalLong.empty();
    private String managedBy = "";
    private boolean onlyRecommends;
    private Map<ProcessId, DeploymentId> undeclaredServers = Map.of();
    private String rollout = "";
    private long rolloutBeganMicros;
    private boolean servesCallers;
    private int providersMinimum;
    private int providersMaximum = NodeListing.NO_MAXIMUM;
    private int mostByConnections = Integer.MAX_VALUE;
    private double spare;
    /** Why it keeps one node although {@code min-nodes} is 0. */
    private Optional<StayReason> keptFor = Optional.empty();

    private int kept;

    private int openNodes;
    private long listingsBeforeRoll = Long.MAX_VALUE;
    private long orderNeededMicros;

    public Pool(NodePoolConfig config) {
        this.config = config;
        this.startTimes = new StartTimes(Times.micros(config.startTime()));
        this.machines = new MachineTracker(backoff, startTimes, Times.micros(config.startTimeout()));
        this.line = new ProviderLine(config.name(), Times.micros(config.pollInterval()), machines, backoff);
        this.retirements = new Retirements(this, new Roll(config));
        this.nodeSize = new NodeSize(config);
    }

    /** The pool that these nodes of one size would be, if another autoscaler sized it. */
    public static Pool impliedBy(List<HostState> members, long now) {
        HostState first = members.getFirst();
        Duration unused = Duration.ofMinutes(1);
        Pool pool = new Pool(new NodePoolConfig(
                first.node().pool(),
                "external",
                ConfigFactory.empty(),
                first.resources(),
                0,
                0,
                OptionalInt.of(0),
                Optional.empty(),
                0,
                unused,
                unused,
                unused,
                unused,
                /* version= */ "",
                /* moveReplicas= */ true,
                /* maxRetiring= */ 1,
                /* guessesStartTime= */ false));
        pool.managedBy = "another autoscaler";
        pool.observe(members, now);
        return pool;
    }

    public void reconfigure(NodePoolConfig changed) {
        if (!changed.resources().equals(config.resources())) {
            nodeSize.forget(changed);
        }
        config = changed;
        assumeStartTime();
        machines.giveUpAfter(Times.micros(changed.startTimeout()));
        line.pollEvery(Times.micros(changed.pollInterval()));
    }

    /** Takes in how long the controller's own JVM took to start Swell, which a node's JVM will need too. */
    public void observeJvmStart(long micros) {
        jvmStartMicros = OptionalLong.of(micros);
        assumeStartTime();
    }

    private void assumeStartTime() {
        long longest = Times.micros(config.startTime());
        boolean guesses = config.guessesStartTime() && !BOOT_MACHINES.contains(config.provider());
        long launch = config.provider().equals("processes") ? 0 : LAUNCH_MICROS;
        long likely = guesses && jvmStartMicros.isPresent() ? jvmStartMicros.getAsLong() + launch : longest;
        startTimes.assume(Math.min(likely, longest), longest);
    }

    public NodePoolConfig config() {
        return config;
    }

    /** What a new node will offer. */
    public ResourceAmounts size() {
        return nodeSize.expected();
    }

    /** A replica fits no pool. If this one has no node, its next may be larger than its last. */
    public void doubtSize(long now) {
        if (machines.total() == 0 && hosts.isEmpty()) {
            nodeSize.doubt(now);
        }
    }

    /** The members that name this pool, without the foreign ones. */
    public List<HostState> hosts() {
        return hosts;
    }

    /** While a server on its nodes has {@code recommend-only}, Swell leaves the pool as it is. */
    public void onlyRecommend(boolean only) {
        onlyRecommends = only;
    }

    public void observeUndeclared(Map<ProcessId, DeploymentId> servers) {
        undeclaredServers = servers;
    }

    /** A server that one of its nodes serves, but that is no deployment. */
    public Optional<DeploymentId> undeclaredServer() {
        return hosts.stream()
                .map(host -> undeclaredServers.get(host.process()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** What sizes the pool instead of Swell, such as another autoscaler; empty for nothing. */
    public String managedBy() {
        if (isStopped()) {
            return "its operator (scaled to 0)";
        }
        return managedBy.isEmpty() && onlyRecommends ? "its operator (recommend-only)" : managedBy;
    }

    /** Whether an operator has scaled it to 0. */
    public boolean isStopped() {
        return stop.isStopped();
    }

    /** Whether Swell sizes the pool. */
    public boolean isOwn() {
        return managedBy().isEmpty();
    }

    /** Whether Swell sizes the pool, and knows its nodes. */
    public boolean mayChange() {
        return isOwn() && line.listing().isPresent();
    }

    /** Whether nodes may be closed now. During a rollout the empty ones are its new nodes, which it waits for. */
    public boolean mayClose() {
        return mayChange() && !isRollingOut();
    }

    /** What is replacing the pool's nodes, other than Swell; empty for nothing. */
    public String rollout() {
        return rollout;
    }

    public boolean isRollingOut() {
        return !rollout.isEmpty();
    }

    /** Whether the rollout has taken much longer than starting each node once. */
    public boolean isRolloutOverdue(long now) {
        long expected = Math.max(1, machines.live()) * startTimes.overdueMicros();
        return isRollingOut() && now - rolloutBeganMicros >= Math.max(Times.MINUTE, expected);
    }

    /** Whether calls enter the cluster through its nodes, or did through the last ones that it had. */
    public boolean servesCallers() {
        return servesCallers;
    }

    /** Takes in its members. */
    public void observe(List<HostState> members, long now) {
        line.listing().ifPresent(listing -> {
            managedBy = ProviderText.shortened(listing.managedBy());
            rolloutBeganMicros = isRollingOut() ? rolloutBeganMicros : now;
            rollout = ProviderText.shortened(listing.rollout());
            providersMinimum = listing.minimum();
            providersMaximum = listing.maximum();
            stop.listed(listing, minimum());
        });
        if (isStopped()) {
            backoff.forget(); // the nodes that it took did not fail
        }
        foreign.observe(managedBy.isEmpty() && !onlyRecommends ? members : List.of(), machines, line.listings());
        hosts = members.stream().filter(host -> !isForeign(host)).toList();
        openNodes =
                (int) hosts.stream().filter(host -> host.phase() == Phase.OPEN).count();
        servesCallers = hosts.isEmpty()
                ? servesCallers
                : hosts.stream().anyMatch(host -> host.node().servesCallers());
        machines.observe(members, foreign, now).stream()
                .filter(this::isCurrent)
                .forEach(joined -> checkSize(joined, now));
        rejections.observe(machines.all(), now);
        handlers.observe(machines.all());
        for (int i = hosts.size() - 1; i >= 0; i--) {
            if (isCurrent(hosts.get(i))) {
                nodeSize.observe(hosts.get(i).resources().amounts());
                break;
            }
        }
    }

    private boolean isCurrent(HostState host) {
        return !retirements.roll.isOutdated(host.node().id()) && !retirements.roll.isDue(config);
    }

    /** Gives up nodes that do not come, and begins, stops or ends a roll. To be called after all pools have observed their members. */
    public void judge(LongUnaryOperator strangers, boolean allReported, List<Demand> demands, long now) {
        machines.spare(strangers, allReported && !line.isInDoubt(), now);
        if (!isOwn()) {
            retirements.roll.cancel(config); // the other autoscaler replaces the nodes
            machines.takeFailedStarts();
        }
        if (!mayChange()) {
            return;
        }
        machines.judge(problem(), now);
        machines.limitTo(config.maxNodes());
        Roll roll = retirements.roll;
        roll.retain(id -> machines.find(id) != null);
        retirements.drained.removeIf(id -> machines.find(id) == null);
        retirements.drained.stream()
                .map(machines::find)
                .filter(machine -> machine != null && machine.host() == null && !machine.isSpared())
                .forEach(machine -> machines.dismiss(machine.id()));
        machines.takeFailedStarts().stream()
                .filter(start -> !roll.isOutdated(start.node()))
                .forEach(start -> roll.stop(start.why()));
        listingsBeforeRoll = roll.isDue(config) ? Math.min(listingsBeforeRoll, line.listings()) : Long.MAX_VALUE;
        if (line.listings() > listingsBeforeRoll && allReported) {
            roll.begin(config, machines);
            listingsBeforeRoll = Long.MAX_VALUE;
            nodeSize.forget(config);
            backoff.forget();
            rejections.forget();
            handlers.forget(now);
        }
        roll.checkReplicas(hosts, demands);
    }

    /** Smaller nodes than declared would be ordered again and again for a replica that fits on none. */
    private void checkSize(HostState host, long now) {
        new TreeMap<>(config.resources().amounts()).forEach((name, declared) -> {
            double offered = host.resources().amounts().getOrDefault(name, 0.0);
            if (Packing.roomFor(declared, offered, offered) < 1) {
                String why = "node %s offers %s %s, but the pool declares %s"
                        .formatted(
                                host.node().id(), name, Packing.amount(name, offered), Packing.amount(name, declared));
                backoff.halt(why, now);
                retirements.roll.stop(why);
            }
        });
    }

    /** Why the provider does not carry out orders; empty for no reason. */
    public String problem() {
        return line.listing()
                .map(NodeListing::problem)
                .map(ProviderText::shortened)
                .orElse("");
    }

    /** Whether the node is ending or marked for removal, so that plans must not count on it. */
    public boolean isGoing(HostState host) {
        TrackedMachine machine = machines.find(host.node().id());
        return machine != null && machine.isGoing();
    }

    /** Whether the member is known to be one certain machine of the provider's list. */
    public boolean isMatched(HostState host) {
        TrackedMachine machine = machines.find(host.node().id());
        return machine != null && !machine.isShared();
    }

    /** Whether the member counts for the minimum. If there is no listing to go by, all do. */
    public boolean owns(HostState host) {
        return !isOwn() || line.listings() == 0 || machines.find(host.node().id()) != null;
    }

    /** Whether the member is known to run on none of the provider's machines. */
    public boolean isForeign(HostState host) {
        return foreign.contains(host);
    }

    /** Null unless the member is the present process of a listed machine. */
    public @Nullable TrackedMachine machineOf(HostState host) {
        TrackedMachine machine = machines.find(host.node().id());
        HostState present = machine == null ? null : machine.host();
        return present != null && present.process().equals(host.process()) ? machine : null;
    }

    /** The id of the node with that id or address; empty if the pool has none. */
    public String idOf(String node) {
        return machines.find(node) != null
                ? node
                : hosts.stream()
                        .filter(host -> host.node().id().equals(node)
                                || host.process().address().equals(node))
                        .map(host -> host.node().id())
                        .findFirst()
                        .orElse("");
    }

    public int coming() {
        return isOwn() ? machines.coming() : 0;
    }

    public int doubtful() {
        return isOwn() ? machines.doubtful() : 0;
    }

    /** Sets the nodes that the {@code max-connections} of its deployments allow. */
    public void limitByConnections(int nodes) {
        mostByConnections = nodes;
    }

    public int mostByConnections() {
        return mostByConnections;
    }

    /** {@code max-nodes}, the provider's own limit, or that of the connections. */
    public int mostNodes() {
        return Math.min(mostByConnections, Math.min(config.maxNodes(), providersMaximum));
    }

    public String maximumInWords() {
        if (mostByConnections < Math.min(config.maxNodes(), providersMaximum)) {
            return "max-connections allows " + mostByConnections;
        }
        return providersMaximum < config.maxNodes()
                ? "the provider allows " + providersMaximum
                : "max-nodes is " + config.maxNodes();
    }

    public boolean isAtMaximum() {
        return machines.total() >= mostNodes();
    }

    /** Whether a node is on its way out, and will make room for another. */
    public boolean isShrinking() {
        return openNodes < hosts.size()
                || machines.all().stream().anyMatch(machine -> machine.isEnding() || machine.isToRemove());
    }

    /** Whether the provider had no node lately, so that other pools come first. */
    public boolean hasRunOut(long now) {
        return backoff.hasRunOut(now);
    }

    /** How many nodes may be ordered now, or as soon as the provider has answered. */
    public int headroom(long now) {
        int most = laterHeadroom(now);
        return backoff.isCautious(now) ? Math.max(0, Math.min(most, 1 - machines.coming())) : most;
    }

    /** The same once a node has joined: after a failure, the pool orders one node first. */
    public int laterHeadroom(long now) {
        boolean isListed = line.listing().isPresent()
                || (!line.isSuspended()
                        && line.unlistedMicros(now) < Math.max(LISTING_PATIENCE_MICROS, startTimes.usualMicros()));
        if (!isOwn() || !isListed || backoff.isPaused(now) || machines.orders.areStuck()) {
            return 0;
        }
        return Math.max(0, mostNodes() - machines.total());
    }

    public boolean fits(ResourceAmounts need) {
        return need.amounts().entrySet().stream().allMatch(amount -> {
            double offered = nodeSize.known().amounts().getOrDefault(amount.getKey(), 0.0);
            return Packing.roomFor(amount.getValue(), offered, offered) >= 1;
        });
    }

    /** Whether a node is on its way or could be ordered. That is assumed until the first listing. */
    public boolean mayGrow(long now) {
        return isOwn()
                && !line.cannotList()
                && (line.listing().isEmpty() || coming() + doubtful() > 0 || headroom(now) > 0);
    }

    /** Notes the demand on the pool, and returns the room to keep free; both in nodes. */
    public double spareFor(double demand, long now) {
        if (config.spare().isEmpty()) {
            growth.observe(demand, startTimes.usualMicros(), now);
        }
        double wanted =
                config.spare().isEmpty() ? growth.usual() : config.spare().getAsInt();
        spare = config.maxNodes() == 0 ? 0 : wanted;
        return spare;
    }

    public double spare() {
        return spare;
    }

    /** Sets the nodes that it keeps even if they are empty, beside its configured minimum. */
    public void keep(int nodes, Optional<StayReason> purpose) {
        kept = nodes;
        keptFor = purpose;
    }

    public int fewestNodes() {
        int fewest = Math.max(config.minNodes(), Math.max(providersMinimum, kept));
        return Math.min(fewest, config.maxNodes());
    }

    private int minimum() {
        return Math.min(config.minNodes(), mostNodes());
    }

    /**
     * How many of its nodes may stop taking requests; negative if too few take them. A pool whose minimum is its maximum can replace a
     * node only by doing without it.
     */
    public int servingAboveMinimum() {
        long serving = hosts.stream()
                .filter(host -> host.phase() == Phase.OPEN || host.phase() == Phase.CLOSED)
                .filter(host -> host.reachable() && owns(host) && !isGoing(host))
                .count();
        return (int) serving - Math.max(0, Math.min(fewestNodes(), mostNodes() - 1));
    }

    /** Ends a plan: the call to the provider that is due, which orders so many more nodes. */
    public Optional<NodeCommand.Call> nextCall(int more, long now) {
        Optional<NodeCommand.Call> call =
                line.next(more, new ProviderLine.Limits(isOwn(), minimum(), isAtMaximum()), now);
        line.listing().ifPresent(listing -> stop.planned(listing, mayBecomeEmpty()));
        return call;
    }

    /** Without a minimum that is known before the provider is called, so that it is saved in time. */
    private boolean mayBecomeEmpty() {
        return machines.all().stream().noneMatch(machine -> machine.runs() && !machine.isGoing())
                && (line.isLowering()
                        || (minimum() == 0 && machines.all().stream().anyMatch(TrackedMachine::isUnwanted)));
    }

    /** Whether the pool is at its minimum, so that its nodes are paid for even if they are empty. */
    public boolean keepsAll() {
        return openNodes <= fewestNodes();
    }

    /**
     * Why an open node stays even if it is empty; nothing if it need not.
     *
     * @param open nodes that the pool would have with it
     */
    public Optional<StayReason> whyKeeps(HostState host, int open) {
        if (host.kind() != HostKind.PLAIN) {
            return Optional.of(new StayReason(Cause.MAY_RUN_CONTROLLER));
        }
        if (isOwn() && !isMatched(host)) {
            return Optional.of(
                    new StayReason(machines.find(host.node().id()) == null ? Cause.UNLISTED : Cause.SHARED_ID));
        }
        return open > fewestNodes() ? Optional.empty() : Optional.of(whyFewest());
    }

    /** What sets {@link #fewestNodes}. */
    public StayReason whyFewest() {
        if (providersMinimum > config.minNodes() && providersMinimum >= kept) {
            return new StayReason(Cause.PROVIDERS_MINIMUM, providersMinimum);
        }
        return keptFor.filter(_ -> kept > config.minNodes()).orElse(new StayReason(Cause.MIN_NODES, config.minNodes()));
    }

    public long keepEmptyMicros() {
        return config.keepEmpty().map(Times::micros).orElse(defaultKeepEmptyMicros(startTimes.usualMicros()));
    }

    /** At most a minute. After a peak, the policy has held the replicas of the node for minutes already. */
    public static long defaultKeepEmptyMicros(long startMicros) {
        return Math.min(Times.MINUTE, 2 * startMicros);
    }

    /** When the surplus node at that position may be closed. */
    public long closesMicros(int position) {
        return surplusSince.get(position) + keepEmptyMicros();
    }

    /** Closed nodes whose replicas have not been replaced yet. Those that only finish jobs hold up no other. */
    public int moving() {
        return (int) hosts.stream()
                .filter(host -> host.phase() == Phase.CLOSED && host.serves())
                .count();
    }

    /** Begins {@code keep-empty} for each further node that the pool has too many. */
    public void countSurplus(int nodes, long now) {
        surplusSince
                .subList(Math.min(nodes, surplusSince.size()), surplusSince.size())
                .clear();
        surplusSince.addAll(Collections.nCopies(nodes - surplusSince.size(), now));
    }

    public void surplusClosed() {
        surplusSince.remove(0);
    }

    /** Whether {@code move-replicas} allows it. */
    public boolean mayEmpty(HostState host) {
        return config.moveReplicas() || !host.serves();
    }

    /** Takes back stuck orders, once so many coming and doubtful nodes have not been needed for {@code keep-empty}. */
    public void withdraw(int coming, int doubtful, boolean mayRemove, long now) {
        if (coming + doubtful == 0 || !mayRemove || isRollingOut()) {
            orderNeededMicros = now;
        } else if (now - orderNeededMicros >= keepEmptyMicros()) {
            machines.withdrawStuck(coming, doubtful);
        }
    }
}
