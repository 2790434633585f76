package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.NodeCommand.Seal.Takes;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.machines.TrackedMachine;
import io.swell.controller.nodes.planning.Layout.Growth;
import io.swell.controller.nodes.planning.Relocation.Proposal;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives out the permits of {@code max-retiring}, and closes, seals and reopens nodes, during one plan. Nodes get them in the order of {@code
 * RetireReason}, and nodes that are not needed get the rest. {@link Replacements}, {@link NodeExchange} and {@link Consolidation} only
 * propose where the replicas would go.
 *
 * <p>A node is sealed only while enough other nodes serve for {@code min-nodes}.
 */
public final class Removals {

    private final Layout layout;
    private final boolean maySave;
    private final long now;
    private final Map<Pool, Integer> permitsTaken = new HashMap<>();
    private final Map<Pool, Integer> servingAboveMinimum = new HashMap<>();
    private final List<Proposal> replaced = new ArrayList<>();
    private final Map<ProcessId, Integer> positions = new HashMap<>();
    private final List<NodeCommand> commands = new ArrayList<>();

    /** Nodes that are only dearer or not needed go only if it {@code maySave}. */
    public Removals(Layout layout, boolean maySave, long now) {
        this.layout = layout;
        this.maySave = maySave;
        this.now = now;
    }

    /** Takes capacity for the retiring nodes that get a permit. To be called before spare capacity and minimums are planned. */
    public void retire(NodeExchange exchange) {
        for (Pool pool : layout.pools()) {
            for (HostState host : pool.retirements.inOrder()) {
                Room room = layout.openRoomOf(host);
                if (room != null && !room.has(Trait.ONLY_SAVES)) {
                    requireNonNull(room.mark).stays(replace(room, pool));
                }
            }
        }
        for (Proposal node : exchange.advance(layout, now)) {
            Pool pool = requireNonNull(node.room().pool);
            if (maySave && pool.mayClose() && hasPermit(pool)) {
                permitsTaken.merge(pool, 1, Integer::sum);
                layout.open.remove(node.room());
                replaced.add(node);
                exchange.accepted(node.room());
            }
        }
    }

    /** Returns what the node waits for. */
    private StayReason replace(Room room, Pool pool) {
        if (pool.isRollingOut()) {
            return new StayReason(Cause.AWAITS_ROLLOUT, pool.rollout());
        }
        if (!hasPermit(pool) && (room.member().serves() || room.has(Trait.PROVES_NEW_NODES))) {
            return new StayReason(Cause.AWAITS_PERMIT);
        }
        Relocation relocation = new Replacements(layout, now).relocate(room, pool);
        if (!relocation.isDone() && !room.has(Trait.EVICTS)) {
            relocation.undo();
            return relocation.obstacle().orElseGet(() -> Replacements.whyNoNode(pool));
        }
        relocation.commit();
        permitsTaken.merge(pool, 1, Integer::sum);
        layout.open.remove(room);
        if (!relocation.awaitsNode()) {
            replaced.add(relocation.proposal(room));
        }
        return new StayReason(Cause.AWAITS_REPLACEMENT);
    }

    private boolean hasPermit(Pool pool) {
        return pool.moving() + permitsTaken.getOrDefault(pool, 0)
                < pool.config().maxRetiring();
    }

    /** Turns the finished plan into commands. One call to each provider removes its sealed nodes and orders its new ones. */
    public List<NodeCommand> carryOut(Consolidation consolidation, boolean allReported) {
        layout.reopened.forEach(this::reopen);
        replaced.stream()
                .filter(node -> allReported && mayClose(node.room()))
                .forEach(node ->
                        close(node.room(), node.destinations(), node.room().has(Trait.EVICTS)));
        boolean awaitsNode = layout.pools().stream()
                .flatMap(pool -> layout.growth(pool).expected().stream())
                .anyMatch(room -> room.neededFor().isPresent());
        for (Pool pool : layout.pools()) {
            closeSurplus(pool, consolidation.surplus(pool));
            finish(pool);
            Growth growth = layout.growth(pool);
            pool.withdraw(Growth.unneeded(growth.coming), Growth.unneeded(growth.doubtful), maySave, now);
            boolean isShort = Growth.unneeded(growth.doubtful) < growth.doubtful.size() || !growth.denied.isEmpty();
            pool.lost.terminateNext(awaitsNode, isShort, now);
            pool.nextCall(growth.added.size(), now).ifPresent(commands::add);
        }
        return commands;
    }

    private boolean mayClose(Room room) {
        Pool pool = requireNonNull(room.pool);
        return pool.mayClose()
                && !(room.has(Trait.KEEPS_RESERVE) && layout.growth(pool).awaitsReserve(!pool.isAtMaximum()));
    }

    /** Closes the nodes that have waited for {@code keep-empty}, in order. An empty node needs no permit. */
    private void closeSurplus(Pool pool, List<Proposal> surplus) {
        pool.countSurplus(pool.isOwn() ? surplus.size() : 0, now); // a take-over begins with the nodes that run
        int waiting = 0;
        for (Proposal node : surplus) {
            boolean moves = !node.destinations().isEmpty();
            if (waiting == 0
                    && maySave
                    && pool.mayClose()
                    && now >= pool.closesMicros(0)
                    && (!moves || hasPermit(pool))) {
                close(node.room(), node.destinations(), false);
                pool.surplusClosed();
                permitsTaken.merge(pool, moves ? 1 : 0, Integer::sum);
            } else {
                positions.put(node.room().process(), waiting++);
            }
        }
    }

    /** The node's position among the surplus nodes of its pool that stay open; -1 if it is none of them. */
    public int positionOf(HostState host) {
        return positions.getOrDefault(host.process(), -1);
    }

    private void reopen(Room room) {
        TrackedMachine machine = room.machine();
        if (machine != null && machine.isUnwanted()) {
            machine.recall();
        } else {
            commands.add(new NodeCommand.Open(room.process()));
        }
    }

    /** A suspended pool renews no seal, so their leases run out. */
    private void finish(Pool pool) {
        servingAboveMinimum.put(pool, pool.servingAboveMinimum());
        for (Room room : layout.roomsOf(pool).toList()) {
            TrackedMachine machine = room.machine();
            if (pool.isForeign(room.member())) {
                closeIfOpen(room);
            } else if (machine != null && machine.isRecalled()) {
                bringBack(room, machine);
            } else if (!pool.line.isSuspended()) {
                finish(room, pool);
            }
        }
    }

    /** The node takes requests immediately, and replicas once no call to the provider can end it. */
    private void bringBack(Room room, TrackedMachine machine) {
        boolean isSafe = !machine.termination().mayTakeEffect(now);
        if (room.member().phase() == Phase.SEALED) {
            commands.add(new NodeCommand.Seal(room.process(), isSafe ? Takes.REQUESTS_AND_REPLICAS : Takes.REQUESTS));
        } else if (isSafe) {
            machine.keep();
            commands.add(new NodeCommand.Open(room.process()));
        } else {
            closeIfOpen(room);
        }
    }

    /** Seals a closed node that is empty, and closes one that ends anyway, such as one that joined after it was given up. */
    private void finish(Room room, Pool pool) {
        HostState host = room.member();
        boolean isClosed = host.phase() == Phase.CLOSED;
        if (host.phase() == Phase.OPEN && pool.isGoing(host)) {
            close(room, Map.of(), false);
        } else if (isClosed && room.mark != null && room.has(Trait.EVICTS) && !room.mark.hasPermit()) {
            // It was closed for another reason, which let its replicas wait for room.
            room.mark.stays(new StayReason(Cause.AWAITS_REPLACEMENT));
            close(room, Map.of(), true);
        } else if (host.phase() == Phase.SEALED && host.reachable()) {
            renewSeal(room, pool);
        } else if (isClosed && host.replicas().isEmpty() && !layout.reopened.contains(room) && !pool.isRollingOut()) {
            seal(host, pool);
        }
    }

    private void seal(HostState host, Pool pool) {
        if (pool.isGoing(host)) {
            commands.add(new NodeCommand.Seal(host.process(), Takes.NOTHING));
        } else if (!pool.isOwn() || !pool.isMatched(host)) {
            commands.add(new NodeCommand.Open(host.process())); // nothing would remove it
        } else if (servingAboveMinimum.getOrDefault(pool, 0) > 0) {
            servingAboveMinimum.merge(pool, -1, Integer::sum);
            pool.machines.dismiss(host.node().id());
            commands.add(new NodeCommand.Seal(host.process(), Takes.NOTHING));
        }
    }

    /** A sealed node takes requests while its removal does not go on, and while the pool has too few others. */
    private void renewSeal(Room room, Pool pool) {
        TrackedMachine machine = room.machine();
        if (machine == null) {
            // Without a listing, nothing would remove it or recall it.
            if (pool.line.isDown(now)) {
                commands.add(new NodeCommand.Seal(room.process(), Takes.REQUESTS_AND_REPLICAS));
            }
            return;
        }
        boolean serves = false;
        if (!machine.isEnding()) {
            serves = pool.isRollingOut()
                    || !pool.isOwn()
                    || pool.line.isDown(now)
                    || machine.termination().isResting(now);
            if (servingAboveMinimum.getOrDefault(pool, 0) < 0) {
                servingAboveMinimum.merge(pool, 1, Integer::sum);
                serves = true;
            }

            machine.termination().setPaused(serves);
        }
        commands.add(new NodeCommand.Seal(room.process(), serves ? Takes.REQUESTS : Takes.NOTHING));
    }

    private void closeIfOpen(Room room) {
        if (room.member().phase() == Phase.OPEN) {
            close(room, Map.of(), false);
        }
    }

    private void close(Room room, Map<DeploymentId, List<ProcessId>> destinations, boolean evicts) {
        commands.add(new NodeCommand.Close(room.process(), destinations, evicts));
    }
}
