package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.accounting.NodeLedger;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.Retirements.Mark;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.Strangers;
import io.swell.controller.nodes.machines.Strangers.Stranger;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.nodes.machines.TrackedMachine;
import io.swell.controller.nodes.planning.Consolidation;
import io.swell.controller.nodes.planning.Layout;
import io.swell.controller.nodes.planning.Removals;
import io.swell.controller.nodes.planning.Room;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The node planner's latest result, from which the status explains each node. It is put into words only when someone asks.
 *
 * @param hold why no node is removed now; empty if nodes are
 */
record Plan(
        Layout layout,
        Consolidation consolidation,
        Strangers strangers,
        Removals removals,
        Optional<HoldReason> hold,
        Optional<LongestDrain> longestDrain,
        long atMicros) {

    /** Keep a status within one message. */
    private static final int MOST_NODES = 300;

    private static final int MOST_NAMED = 5;

    NodesStatus status(Map<Pool, NodeLedger> ledgers) {
        Set<Pool> pools = ledgers.keySet();
        int most = MOST_NODES / (pools.size() + 1);
        return new NodesStatus(
                pools.stream()
                        .map(pool -> status(pool, requireNonNull(ledgers.get(pool)), most))
                        .toList(),
                layout.roomsOf(null).limit(most).map(this::outside).toList(),
                layout.misfits().stream()
                        .limit(MOST_NAMED)
                        .map(demand -> misfit(demand, pools))
                        .toList());
    }

    private int wanted(Pool pool) {
        return consolidation.nodesWanted(pool, pool.isOwn() || !layout.isShort(pool));
    }

    private PoolStatus status(Pool pool, NodeLedger ledger, int mostNodes) {
        NodePoolConfig config = pool.config();
        Stream<NodeStatus> members = layout.roomsOf(pool).map(room -> member(room, pool));
        Stream<NodeStatus> absent = pool.machines.all().stream()
                .filter(machine -> machine.host() == null)
                .map(this::absent);
        return new PoolStatus(
                config.name(),
                config.provider(),
                config.minNodes(),
                config.maxNodes(),
                ledger.nodes(),
                Math.min(wanted(pool), pool.mostByConnections()),
                pool.spare(),
                pool.startTimes.usualMicros() / 1_000,
                pool.managedBy(),
                troubles(pool, true),
                Stream.concat(members, absent)
                        .sorted(Comparator.comparing(NodeStatus::id))
                        .limit(mostNodes)
                        .toList(),
                ledger.usage(),
                ledger.timeline(),
                Optional.empty(),
                Optional.empty(),
                SizeText.of(pool, layout, wanted(pool)));
    }

    /** The time until the pool's next node should join; empty if none is on its way, or the pool has trouble. */
    OptionalLong arrivalMicros(Pool pool) {
        if (pool.coming() == 0 || !troubles(pool, true).isEmpty()) {
            return OptionalLong.empty();
        }
        long requested = pool.machines.all().stream()
                .filter(TrackedMachine::isComing)
                .mapToLong(TrackedMachine::sinceMicros)
                .min()
                .orElse(atMicros);
        return OptionalLong.of(Math.max(0, requested + pool.startTimes.usualMicros() - atMicros));
    }

    /** @param withLate whether to name nodes that are merely late */
    List<String> troubles(Pool pool, boolean withLate) {
        List<String> troubles = new ArrayList<>(pool.line.troubles());
        troubles.add(
                pool.isStopped()
                        ? "an operator has scaled it to 0; Swell adds no node until that count is raised"
                        : "");
        troubles.add(pool.problem());
        pool.machines.all().stream()
                .filter(machine -> machine.isComing() || (machine.isSurge() && machine.host() == null))
                .filter(machine -> !machine.problem().isEmpty()
                        || (withLate && machine.isComing() && pool.machines.isLate(machine, atMicros)))
                .limit(MOST_NAMED)
                .forEach(machine -> troubles.add("node " + machine.id() + " " + notJoined(machine)));
        troubles.add(pool.backoff.trouble(atMicros));
        if (pool.isOwn() && layout.isShort(pool) && wanted(pool) > pool.mostNodes()) {
            troubles.add("needs " + wanted(pool) + " nodes, but " + pool.maximumInWords());
        }
        if (pool.hasRunOut(atMicros) && pool.problem().isEmpty()) {
            troubles.add(pool.machines.orders.areStuck() ? "the provider does not launch the requested nodes" : "");
        }
        pool.hosts().stream()
                .filter(host -> host.serves() && !host.node().leak().isEmpty())
                .limit(MOST_NAMED)
                .forEach(host -> troubles.add(
                        "on node " + host.node().id() + ", " + host.node().leak()));
        pool.undeclaredServer()
                .ifPresent(server -> troubles.add("its nodes serve " + server
                        + ", so none is removed until the controller's configuration has swell.deployments." + server
                        + ".server = true"));
        troubles.add(unmatched(pool));
        troubles.add(blockade(pool));
        pool.line
                .listing()
                .flatMap(NodeListing::gracePeriod)
                .ifPresent(grace -> longestDrain.ifPresent(drain -> troubles.add(drain.problem(grace))));
        pool.retirements.roll.whyStopped().ifPresent(why -> troubles.add("the roll has stopped: " + why));
        layout.openRoomsOf(pool)
                .filter(room -> room.mark != null && room.mark.isBlocked() && !pool.isShrinking())
                .limit(1)
                .forEach(room -> troubles.add("node " + room.member().node().id() + " is " + whyRetires(room, pool)));
        troubles.removeIf(String::isEmpty);
        return troubles;
    }

    /** What has kept nodes from going for unusually long. It follows from the nodes' state, so it holds between failing calls too. */
    private String blockade(Pool pool) {
        if (pool.isRollingOut()) {
            return pool.isOwn() && pool.isRolloutOverdue(atMicros)
                    ? pool.rollout() + " does not finish, and no node is removed until it does: complete it or undo it"
                    : "";
        }
        return pool.machines.all().stream()
                .filter(machine -> pool.mayChange() && machine.isStuck())
                .findFirst()
                .map(machine -> "the provider does not end node " + machine.id())
                .orElse("");
    }

    private String unmatched(Pool pool) {
        return pool.machines.all().stream()
                .filter(machine -> machine.stage() == TrackedMachine.Stage.ANONYMOUS
                        || (machine.isSpared() && machine.isOverdue()))
                .map(machine -> strangers.onMachineFrom(machine.sinceMicros()))
                .findFirst()
                .orElseGet(() -> strangers.claiming(pool.config().name(), atMicros))
                .findFirst()
                .map(who -> ReasonText.of(who)
                        + (who.mismatch() == Strangers.Mismatch.FOREIGN
                                ? ", so it counts as no capacity"
                                : "; no running machine is ended unless it is known to be empty"))
                .orElse("");
    }

    private String notJoined(TrackedMachine machine) {
        String time = Times.words(atMicros - machine.sinceMicros());
        if (!machine.problem().isEmpty()) {
            return "does not start: " + machine.problem();
        }
        if (machine.stage() == TrackedMachine.Stage.LOST) {
            return "was lost " + time + " ago" + (machine.mayServe() ? ", and may still be serving" : "");
        }
        return machine.runs()
                ? "runs, but has not joined the cluster " + time + " after it was requested"
                : "does not run yet, " + time + " after it was requested";
    }

    private NodeStatus absent(TrackedMachine machine) {
        Optional<Stranger> who = strangers.onMachineFrom(machine.sinceMicros()).findFirst();
        if (who.isPresent() && machine.isSpared() && !machine.isComing()) {
            return new NodeStatus(
                    machine.id(), "", "open", 0, 0, "it may be serving, since " + ReasonText.of(who.get()));
        }
        if (machine.isSurge() && !machine.isUnwanted()) {
            String why = machine.problem().isEmpty() ? "a rollout has added it to replace a node" : notJoined(machine);
            return new NodeStatus(machine.id(), "", "starting", 0, 0, why);
        }
        return machine.isComing()
                ? new NodeStatus(machine.id(), "", "starting", 0, 0, notJoined(machine))
                : new NodeStatus(machine.id(), "", "ending", 0, 0, "waits for the provider to end it");
    }

    private NodeStatus outside(Room room) {
        HostState host = room.member();
        String pool = host.node().pool();
        String why = pool.isEmpty() ? "it is in no pool" : "its pool " + pool + " is not configured";
        return describe(room, why);
    }

    private NodeStatus member(Room room, Pool pool) {
        HostState host = room.member();
        if (!host.reachable()) {
            return describe(room, "waits for the cluster to reach or remove it");
        }
        return describe(room, room.mark == null ? whyIsThere(host, pool) : whyRetires(room, pool));
    }

    private String whyRetires(Room room, Pool pool) {
        Mark mark = requireNonNull(room.mark);
        return ReasonText.of(mark.reason)
                + (mark.detail.isEmpty() ? "" : " (" + mark.detail + ")")
                + ": "
                + (room.member().phase() == Phase.OPEN
                        ? ReasonText.of(mark.whyStays())
                        : whyIsThere(room.member(), pool));
    }

    private String whyIsThere(HostState host, Pool pool) {
        TrackedMachine machine = pool.machineOf(host);
        if (pool.isForeign(host)) {
            return "it runs on no machine of the provider, so it gets no replicas";
        }
        if (machine != null && machine.isRecalled()) {
            return "its removal is called off";
        }
        boolean isEmptied = host.phase() == Phase.SEALED
                || (host.phase() == Phase.CLOSED && host.replicas().isEmpty());
        if (isEmptied && pool.isRollingOut()) {
            return "waits for " + pool.rollout();
        }
        if (isEmptied && !pool.isGoing(host) && pool.servingAboveMinimum() <= 0) {
            return "waits for its replacement, since " + ReasonText.of(pool.whyFewest());
        }
        if (isEmptied && machine != null && machine.termination().isPaused()) {
            return "takes requests until its removal can go on";
        }
        return switch (host.phase()) {
            case OPEN -> whyOpen(host, pool);
            case CLOSED ->
                host.serves()
                        ? "its replicas serve until they are replaced"
                        : "waits for "
                                + host.node()
                                        .awaited()
                                        .orElse("its requests and jobs to finish: "
                                                + host.node().requestsAtRisk() + " left");
            case SEALED ->
                host.node().requestsAtRisk() > 0
                        ? "waits for " + host.node().awaited().orElse("the calls and streams that enter through it")
                        : "waits for the provider to end it";
            case LEAVING -> "it was told to end";
        };
    }

    private String whyOpen(HostState host, Pool pool) {
        Optional<StayReason> reason = consolidation.whyStays(host.process());
        if (reason.isPresent()) {
            String subject = String.valueOf(reason.get().subject());
            boolean isForServer = reason.get().cause() == StayReason.Cause.NO_ROOM
                    && host.replicas().stream()
                            .anyMatch(held ->
                                    held.isServer() && held.deployment().name().equals(subject));
            return isForServer ? "needed for the requests of " + subject : ReasonText.of(reason.get());
        }
        if (!pool.isOwn()) {
            return "not needed, but " + pool.managedBy() + " sizes the pool";
        }
        int position = removals.positionOf(host);
        if (position < 0) {
            return "not needed; it is being closed";
        }
        long left = pool.closesMicros(position) - atMicros;
        if (left > 0) {
            return "not needed; keep-empty ends in " + Times.words(left);
        }
        if (pool.isRollingOut()) {
            return "not needed, but waits for " + pool.rollout();
        }
        return "not needed, but " + hold.map(ReasonText::of).orElse("another node moves its replicas first");
    }

    private NodeStatus describe(Room room, String why) {
        HostState host = room.member();
        String state = switch (host.phase()) {
            case OPEN -> "open";
            case CLOSED -> "closed";
            case SEALED -> "sealed";
            case LEAVING -> "ending";
        };
        return new NodeStatus(
                host.node().id(),
                host.process().address(),
                host.reachable() ? state : "unreachable",
                host.replicas().size(),
                used(host),
                why);
    }

    private static double used(HostState host) {
        double used = 0;
        for (Map.Entry<String, Double> offered : host.resources().amounts().entrySet()) {
            double taken = host.replicas().stream()
                    .filter(held -> !held.isServer())
                    .map(Held::resources)
                    .mapToDouble(held -> held.amounts().getOrDefault(offered.getKey(), 0.0))
                    .sum();
            used = Math.max(used, taken / offered.getValue());
        }
        return Math.min(1, used);
    }

    private static String misfit(Demand demand, Collection<Pool> pools) {
        List<Pool> fitting =
                pools.stream().filter(pool -> pool.fits(demand.declared())).toList();
        String why = "its replicas do not start on new nodes either; another is tried later";
        if (fitting.isEmpty()) {
            why = "no pool has nodes with " + Packing.words(demand.declared())
                    + "; write that in the resources of a pool that has it, or lower the deployment's";
        } else if (fitting.stream().allMatch(pool -> pool.handlers.lacks(demand.code()))) {
            why = "the newest node of each pool that fits has not registered its handler";
        }
        return "no node is requested for " + demand.deployment() + ": " + why;
    }
}
