package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.nodes.Room.Shape;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that the pools can do without, because their replicas fit on the others. Empty nodes come first, then those with
 * the fewest requests at risk, then those with the fewest replicas. Every other node gets a reason why it stays.
 */
final class Consolidation {

    /** A node that can go, and where its replicas would. */
    record Surplus(HostState host, Map<DeploymentId, List<ProcessId>> destinations) {}

    private record Move(DeploymentId deployment, Shape shape, Room to, boolean servedBefore) {}

    private static final Comparator<Room> FIRST_TO_GO = Comparator.comparing((Room room) -> room.serves)
            .thenComparingInt(room -> host(room).node().requestsAtRisk())
            .thenComparingInt(room -> host(room).replicas().size())
            .thenComparingDouble(room -> -requireNonNull(room.pool).config().pricePerHour())
            .thenComparing(room -> host(room).process(), Comparator.reverseOrder());

    /** Share of a node's processors up to which replicas are moved to it. */
    private static final double FULL = 0.85;

    private final Layout layout;
    private final ZoneSpread zones;
    private final Map<Pool, List<Surplus>> surplus = new HashMap<>();
    private final Map<ProcessId, String> reasons = new HashMap<>();
    /** Open nodes that stay so far, and on which some replica fits. */
    private final List<Room> destinations = new ArrayList<>();
    /** For deployments with two replicas, their nodes. */
    private final Map<DeploymentId, List<Room>> pairs = new HashMap<>();

    /** Takes room of the layout for the replicas that would move. */
    Consolidation(Layout layout) {
        this.layout = layout;
        this.zones = new ZoneSpread(layout.open);
        List<Shape> shapes = List.copyOf(layout.shapesInUse());
        Map<Pool, Integer> left = new HashMap<>();
        for (Room room : layout.open) {
            notePairs(room);
            if (shapes.stream().anyMatch(shape -> room.roomFor(shape) >= 1)) {
                destinations.add(room);
            }
            if (room.pool != null) {
                left.merge(room.pool, 1, Integer::sum);
            }
        }
        for (Room room : layout.open.stream()
                .filter(each -> each.pool != null)
                .sorted(FIRST_TO_GO)
                .toList()) {
            Pool pool = requireNonNull(room.pool);
            String reason = pool.whyKeeps(host(room), left.getOrDefault(pool, 0));
            if (reason.isEmpty()) {
                reason = room.neededFor.isEmpty() ? empty(room, pool) : "needed for " + room.neededFor;
            }
            if (reason.isEmpty()) {
                left.merge(pool, -1, Integer::sum);
            } else {
                reasons.put(host(room).process(), reason);
            }
        }
    }

    /** In the order in which they should go. */
    List<Surplus> surplus(Pool pool) {
        return surplus.getOrDefault(pool, List.of());
    }

    /** Why an open node of a pool stays; empty if it is surplus. */
    String whyStays(ProcessId host) {
        return reasons.getOrDefault(host, "");
    }

    private void notePairs(Room room) {
        for (Held replica : host(room).replicas()) {
            Demand demand = layout.demands.get(replica.deployment());
            if (replica.serving() && demand != null && demand.placed() == 2) {
                pairs.computeIfAbsent(replica.deployment(), first -> new ArrayList<>(2))
                        .add(room);
            }
        }
    }

    /** Moves all replicas of the node, largest first, or none. Returns why it cannot be emptied; nothing if it was. */
    private String empty(Room from, Pool pool) {
        List<Held> replicas = new ArrayList<>(host(from).replicas());
        replicas.removeIf(replica -> !replica.serving());
        replicas.sort(Comparator.comparingDouble(replica -> -from.shareOf(layout.shapes.of(replica.resources()))));
        if (!hasProcessorsElsewhere(from)) {
            return "the other nodes lack the processors that its replicas really use";
        }
        boolean wasDestination = destinations.remove(from);
        List<Move> moves = new ArrayList<>();
        for (Held replica : replicas) {
            String obstacle = move(replica, from, moves);
            if (!obstacle.isEmpty()) {
                undo(moves, from);
                if (wasDestination) {
                    destinations.add(from);
                }
                return obstacle;
            }
        }
        Map<DeploymentId, List<ProcessId>> planned = new HashMap<>();
        for (Move move : moves) {
            planned.computeIfAbsent(move.deployment(), first -> new ArrayList<>())
                    .add(host(move.to()).process());
            move.to().neededFor = "the replicas of a node that goes";
        }
        surplus.computeIfAbsent(pool, first -> new ArrayList<>()).add(new Surplus(host(from), planned));
        return "";
    }

    /** Declared resources may be too low. Packing by them alone would starve replicas, whose growth would add the node again. */
    private boolean hasProcessorsElsewhere(Room from) {
        double used = host(from).use().stream()
                .flatMap(use -> use.deployments().stream())
                .mapToDouble(HostUse.Share::cpu)
                .sum();
        return used == 0
                || used
                        <= destinations.stream()
                                .filter(room -> room != from)
                                .mapToDouble(Consolidation::spareCpu)
                                .sum();
    }

    /** Unlimited for a node that does not measure. */
    private static double spareCpu(Room room) {
        return host(room)
                .use()
                .map(use -> use.usedUp() ? 0 : Math.max(0, FULL * use.processors() - use.cpu()))
                .orElse(Double.POSITIVE_INFINITY);
    }

    private String move(Held replica, Room from, List<Move> moves) {
        DeploymentId deployment = replica.deployment();
        Demand demand = layout.demands.get(deployment);
        if (demand == null || !demand.canMove()) {
            return "replicas of " + deployment + " are being replaced, or fail to start";
        }
        Shape shape = layout.shapes.of(demand.resources());
        if (shape.isNothing()) {
            return deployment + " declares no resources, so it is unknown where else it fits";
        }
        List<Room> allowed = zones.allowed(deployment, from, destinations);
        Room to = Layout.best(allowed, shape, demand.version(), twin(deployment, from));
        if (to == null) {
            return "a replica of " + deployment + " fits on no other node"
                    + (allowed.size() < destinations.size() ? " that keeps it spread over zones" : "");
        }
        moves.add(new Move(deployment, shape, to, to.serves));
        to.take(shape, 1);
        zones.move(deployment, from, to);
        to.serves = true;
        return "";
    }

    private @Nullable Room twin(DeploymentId deployment, Room from) {
        for (Room room : pairs.getOrDefault(deployment, List.of())) {
            if (room != from) {
                return room;
            }
        }
        return null;
    }

    private void undo(List<Move> moves, Room from) {
        for (int i = moves.size() - 1; i >= 0; i--) {
            Move move = moves.get(i);
            move.to().take(move.shape(), -1);
            zones.move(move.deployment(), move.to(), from);
            move.to().serves = move.servedBefore();
        }
    }

    private static HostState host(Room room) {
        return requireNonNull(room.host);
    }
}
