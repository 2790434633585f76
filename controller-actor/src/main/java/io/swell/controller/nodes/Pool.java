package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Kind;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.fleet.Packing;
import io.swell.controller.nodes.Consolidation.Surplus;
import io.swell.controller.nodes.Layout.Growth;
import io.swell.controller.nodes.Roster.Entry;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the planner remembers of one pool from one plan to the next, and the commands that follow for it from a plan. */
final class Pool {

    /** Stands for processors or memory that the pool does not declare, until a node has shown how much it has. */
    private static final double PLENTY = 1e18;

    final Roster roster;
    final ProviderLine line;
    final StartTimes startTimes;
    final OrderBackoff backoff = new OrderBackoff();
    final NodeLedger ledger = new NodeLedger();

    private final NodePoolConfig config;
    private final DemandGrowth growth = new DemandGrowth();
    private final Set<String> refusedVersions = new HashSet<>();
    /** Since when the pool has had one node too many, two, and so on. Which node that is may change meanwhile. */
    private final List<Long> surplusSince = new ArrayList<>();

    private List<HostState> hosts = List.of();
    private ResourceAmounts size;
    private String managedBy = "";
    private double spare;
    /** Why it keeps one node although {@code min-nodes} is 0; empty if it does not. */
    private String keepsOneFor = "";

    private long orderNeededMicros;

    Pool(NodePoolConfig config) {
        this.config = config;
        this.startTimes = new StartTimes(Times.micros(config.startTime()));
        this.roster = new Roster(backoff, startTimes, Times.micros(config.startTimeout()));
        this.line = new ProviderLine(config.name(), Times.micros(config.pollInterval()), roster, backoff);
        this.size = declaredOver(Map.of("cpu", PLENTY, "memory", PLENTY));
    }

    NodePoolConfig config() {
        return config;
    }

    /** What a new node will offer. */
    ResourceAmounts size() {
        return size;
    }

    private ResourceAmounts declaredOver(Map<String, Double> others) {
        Map<String, Double> amounts = new HashMap<>(others);
        amounts.putAll(config.resources().amounts());
        return new ResourceAmounts(amounts);
    }

    /** Versions whose handler the pool's nodes lack. */
    Set<String> refusedVersions() {
        return refusedVersions;
    }

    /** The members that name this pool. */
    List<HostState> hosts() {
        return hosts;
    }

    /** Another autoscaler that sizes the pool; empty for none. */
    String managedBy() {
        return managedBy;
    }

    private boolean isOwn() {
        return managedBy.isEmpty();
    }

    /**
     * Takes in its members.
     *
     * @param anonymous see {@link Roster#giveUpOverdue}
     */
    void observe(List<HostState> members, List<Long> anonymous, boolean allReported, long now) {
        hosts = members;
        line.listing().ifPresent(listing -> managedBy = Roster.shortened(listing.managedBy()));
        roster.observe(members, now).forEach(joined -> checkSize(joined, now));
        if (!members.isEmpty()) {
            size = declaredOver(members.get(members.size() - 1).resources().amounts());
            refusedVersions.clear();
            refusedVersions.addAll(members.get(0).refusedVersions());
            members.forEach(host -> refusedVersions.retainAll(host.refusedVersions()));
        }
        if (isOwn() && line.listing().isPresent()) {
            roster.giveUpOverdue(anonymous, allReported, now);
            roster.cancelOverdue(problem(), now);
        }
    }

    /** Smaller nodes than declared would be ordered again and again for a replica that fits on none. */
    private void checkSize(HostState host, long now) {
        new TreeMap<>(config.resources().amounts()).forEach((name, declared) -> {
            double offered = host.resources().amounts().getOrDefault(name, 0.0);
            if (Packing.roomFor(declared, offered, offered) < 1) {
                backoff.halt(
                        "node %s offers %s %s, but the pool declares %s"
                                .formatted(host.node().id(), name, plain(offered), plain(declared)),
                        now);
            }
        });
    }

    private static String plain(double amount) {
        return BigDecimal.valueOf(amount).stripTrailingZeros().toPlainString();
    }

    /** Why the provider does not carry out orders; empty for no reason. */
    String problem() {
        return line.listing().map(NodeListing::problem).map(Roster::shortened).orElse("");
    }

    /** Whether the node is ending or marked for removal, so that plans must not count on it. */
    boolean isGoing(HostState host) {
        Entry entry = roster.find(host.node().id());
        return entry != null && (entry.isUnwanted() || entry.isEnding());
    }

    int coming() {
        return isOwn() ? roster.coming() : 0;
    }

    /** How many nodes may be ordered now. */
    int headroom(long now) {
        if (!isOwn() || line.listing().isEmpty() || backoff.isPaused(now)) {
            return 0;
        }
        int belowMaximum = config.maxNodes() - roster.total();
        return Math.max(0, backoff.isCautious(now) ? Math.min(belowMaximum, 1 - roster.coming()) : belowMaximum);
    }

    boolean fits(ResourceAmounts need) {
        return need.amounts().entrySet().stream().allMatch(amount -> {
            double offered = size.amounts().getOrDefault(amount.getKey(), 0.0);
            return Packing.roomFor(amount.getValue(), offered, offered) >= 1;
        });
    }

    /** Whether a node is on its way or could be ordered. That is assumed until the first listing. */
    boolean mayGrow(long now) {
        return isOwn() && !line.cannotList() && (line.listing().isEmpty() || coming() > 0 || headroom(now) > 0);
    }

    /** Notes the demand on the pool, and returns the room to keep free; both in nodes. */
    double spareFor(double demand, long now) {
        if (config.spare().isEmpty()) {
            growth.observe(demand, startTimes.usualMicros(), now);
        }
        spare = config.spare().isEmpty() ? growth.usual() : config.spare().getAsInt();
        return spare;
    }

    double spare() {
        return spare;
    }

    /** @param purpose empty for none */
    void keepOneFor(String purpose) {
        keepsOneFor = purpose;
    }

    int fewestNodes() {
        return Math.max(config.minNodes(), keepsOneFor.isEmpty() ? 0 : 1);
    }

    /**
     * Why an open node stays even if it is empty; nothing if it need not.
     *
     * @param open nodes that the pool would have with it
     */
    String whyKeeps(HostState host, int open) {
        if (host.kind() != Kind.PLAIN) {
            return "it may run the controller";
        }
        if (isOwn() && roster.find(host.node().id()) == null) {
            return "the provider does not list it";
        }
        if (open > fewestNodes()) {
            return "";
        }
        return config.minNodes() > 0 ? "min-nodes is " + config.minNodes() : keepsOneFor;
    }

    long keepEmptyMicros() {
        return config.keepEmpty().map(Times::micros).orElse(2 * startTimes.usualMicros());
    }

    /** When the surplus node at that position may be closed. */
    long closesMicros(int position) {
        return surplusSince.get(position) + keepEmptyMicros();
    }

    /**
     * Closes the surplus nodes that have waited for {@code keep-empty}, and returns those that still wait. One node at a time moves
     * replicas.
     */
    List<Surplus> close(List<Surplus> surplus, boolean mayRemove, List<NodeCommand> commands, long now) {
        surplusSince
                .subList(Math.min(surplus.size(), surplusSince.size()), surplusSince.size())
                .clear();
        while (surplusSince.size() < surplus.size()) {
            surplusSince.add(now);
        }
        if (!mayRemove || !isOwn() || line.listing().isEmpty()) {
            return surplus;
        }
        boolean isMoving = hosts.stream().anyMatch(host -> host.phase() == Phase.CLOSED && host.serves());
        int closed = 0;
        for (Surplus node : surplus) {
            boolean moves = !node.destinations().isEmpty();
            if (now < closesMicros(0) || (moves && isMoving)) {
                break;
            }
            commands.add(new NodeCommand.Close(node.host().process(), node.destinations()));
            surplusSince.remove(0);
            isMoving |= moves;
            closed++;
        }
        return surplus.subList(closed, surplus.size());
    }

    /**
     * Seals closed nodes that are empty, and closes those that end anyway, such as one that joined after it was given up.
     *
     * @param reopened are left alone
     */
    void seal(Set<HostState> reopened, List<NodeCommand> commands) {
        if (line.isSuspended()) {
            return;
        }
        for (HostState host : hosts) {
            if (host.phase() == Phase.OPEN && isGoing(host)) {
                commands.add(new NodeCommand.Close(host.process(), Map.of()));
            } else if (host.phase() == Phase.CLOSED && host.replicas().isEmpty() && !reopened.contains(host)) {
                if (isGoing(host) || (isOwn() && roster.find(host.node().id()) != null)) {
                    roster.dismiss(host.node().id());
                    commands.add(new NodeCommand.Seal(host.process()));
                } else {
                    commands.add(new NodeCommand.Open(host.process())); // nothing would remove it
                }
            }
        }
    }

    /** Orders what the plan has added, takes back what is stuck and no longer needed, and removes what is sealed. */
    void call(Growth planned, boolean mayRemove, List<NodeCommand> commands, long now) {
        if (planned.unneededComing() == 0 || !mayRemove) {
            orderNeededMicros = now;
        } else if (now - orderNeededMicros >= keepEmptyMicros()) {
            roster.withdrawStuck(planned.unneededComing(), !problem().isEmpty());
        }
        line.next(planned.added.size(), isOwn(), now).ifPresent(commands::add);
    }
}
