package io.swell.controller.nodes.planning;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.RetireReason.Trait;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.nodes.planning.Relocation.Proposal;
import io.swell.controller.nodes.planning.Relocation.Purpose;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges nodes for cheaper ones of other pools: back to spot, off a GPU node, a large node for a small one, or several small ones for
 * a large one. One exchange is under way at a time. Its new nodes are ordered first; the old ones are closed when all have joined.
 *
 * <p>Old and new nodes are both paid for during one start. So a saving must have been possible for as long as it takes to earn that back,
 * and for at least three starts: load that comes and goes faster exchanges nothing.
 */
public final class NodeExchange {

    /** The new nodes cost at most this share of the old ones. */
    private static final double MARGIN = 0.9;

    private static final int FEWEST_STARTS = 3;

    /** Old nodes of one exchange. */
    private static final int MOST_NODES = 8;

    private static final long SEARCH_MICROS = 10 * Times.SECOND;
    private static final long FIRST_PAUSE_MICROS = Times.MINUTE;
    private static final long LONGEST_PAUSE_MICROS = Times.HOUR;

    /** @param to the pool of each new node */
    private record Offer(List<Room> from, List<Pool> to, double saving, long waitMicros) {}

    /** Of the exchange under way: the old nodes that are still open. */
    private final Set<ProcessId> from = new LinkedHashSet<>();
    /** The new nodes, once all have joined. */
    private final Set<ProcessId> arrived = new HashSet<>();

    private List<Pool> to = List.of();
    /** Since when each node has been part of an offer. */
    private Map<ProcessId, Long> dearerSince = Map.of();

    private long searchMicros = Long.MIN_VALUE;
    private long failedMicros = Long.MIN_VALUE;
    private int failures;

    /** The nodes that it has yet to close. */
    public Set<ProcessId> nodes() {
        return from;
    }

    /** Takes the exchange under way a step further, and proposes its old nodes once all new ones have joined. */
    List<Proposal> advance(Layout layout, long now) {
        if (layout.reopened.stream().anyMatch(room -> room.has(Trait.ONLY_SAVES) && !from.contains(room.process()))) {
            fail(now);
        }
        if (from.isEmpty()) {
            return List.of();
        }
        List<Room> old = layout.open.stream()
                .filter(room -> room.has(Trait.ONLY_SAVES) && from.contains(room.process()))
                .toList();
        if (old.size() < from.size() || !old.stream().allMatch(NodeExchange::mayMove)) {
            fail(now);
        } else if (arrived.isEmpty() && !reserve(layout, now)) {
            fail(now);
        } else if (arrived.isEmpty()) {
            old.forEach(room -> requireNonNull(room.mark).stays(new StayReason(Cause.AWAITS_REPLACEMENT)));
        } else {
            return move(old, layout, now);
        }
        return List.of();
    }

    /** A proposed node has got a permit of {@code max-retiring}. */
    void accepted(Room room) {
        from.remove(room.process());
    }

    /** Finds or orders each new node. Returns false if one cannot be had. */
    private boolean reserve(Layout layout, long now) {
        List<Room> rooms = new ArrayList<>();
        for (Pool pool : to) {
            Layout.Growth growth = layout.growth(pool);
            Room room = Stream.concat(
                            layout.openRoomsOf(pool).filter(each -> each.mark == null), growth.coming.stream())
                    .filter(each -> (each.host == null || !each.host.serves()) && !rooms.contains(each))
                    .findFirst()
                    .orElse(null);
            if (room == null && (!growth.mayAddLater(1) || !isReliable(pool, layout, now))) {
                return false;
            }
            if (room != null || growth.mayAdd(1)) {
                rooms.add(room == null ? layout.order(pool) : room);
            }
        }
        rooms.forEach(room -> room.keepFor(new StayReason(Cause.FOR_EXCHANGE)));
        if (rooms.size() == to.size() && rooms.stream().allMatch(room -> room.host != null)) {
            rooms.forEach(room -> arrived.add(room.process()));
        }
        return true;
    }

    private List<Proposal> move(List<Room> old, Layout layout, long now) {
        List<Room> destinations = new ArrayList<>();
        for (Room room : layout.open) {
            boolean isArrived = arrived.contains(room.process());
            if (isArrived) {
                room.arrivedForExchange();
            }
            if (room.mark == null && (isArrived || room.serves() || !room.isRemovable)) {
                destinations.add(room);
            }
        }
        Relocation together = new Relocation(layout, old, Purpose.SAVING);
        if (together.allOnto(destinations).isPresent()) {
            fail(now);
            return List.of();
        }
        together.commit();
        old.forEach(room -> requireNonNull(room.mark).stays(new StayReason(Cause.AWAITS_PERMIT)));
        return old.stream().map(together::proposal).toList();
    }

    /** The same offer would come again, so each failure doubles the pause. */
    private void fail(long now) {
        failures = now < failedMicros + 2 * LONGEST_PAUSE_MICROS ? failures + 1 : 1;
        failedMicros = now;
        searchMicros = now + Times.pause(failures, FIRST_PAUSE_MICROS, LONGEST_PAUSE_MICROS);
        from.clear();
    }

    /** Looks for a saving among the nodes that stay, and begins the best exchange that has waited long enough. */
    public void search(Layout layout, Consolidation consolidation, long now) {
        boolean hasChoice = layout.pools().size() > 1 || layout.open.stream().anyMatch(Room::hasFailures);
        if (now < searchMicros || !from.isEmpty() || !hasChoice || consolidation.moves()) {
            return;
        }
        searchMicros = now + SEARCH_MICROS;
        List<Room> staying = layout.open.stream()
                .filter(room -> room.mark == null
                        && (room.pool == null
                                || consolidation.whyStays(room.process()).isPresent()))
                .toList();
        List<Pool> sellers = layout.pools().stream()
                .filter(pool -> isReliable(pool, layout, now))
                .toList();
        Map<ProcessId, Long> since = new HashMap<>();
        Offer best = null;
        for (List<Room> group : groups(staying, layout)) {
            Offer offer = offer(group, staying, sellers, layout);
            if (offer != null) {
                long latest = Long.MIN_VALUE;
                for (Room room : group) {
                    ProcessId process = room.process();
                    latest = Math.max(latest, since.computeIfAbsent(process, id -> dearerSince.getOrDefault(id, now)));
                }
                boolean isRipe = now - latest >= offer.waitMicros();
                best = isRipe && (best == null || offer.saving() > best.saving()) ? offer : best;
            }
        }
        dearerSince = since;
        if (best != null) {
            best.from().forEach(room -> from.add(room.process()));
            to = best.to();
            arrived.clear();
        }
    }

    private static boolean isReliable(Pool pool, Layout layout, long now) {
        return !pool.hasRunOut(now) && layout.growth(pool).doubtful.isEmpty();
    }

    private static boolean mayMove(Room room) {
        return requireNonNull(room.pool).mayEmpty(room.member());
    }

    /**
     * Each node alone, and those with the highest price for what they hold together, of all pools and of each. One new node cannot be in
     * several zones, so with zones there are no groups.
     */
    private static Set<List<Room>> groups(List<Room> staying, Layout layout) {
        List<Room> candidates = staying.stream()
                .filter(room -> room.isRemovable && room.pricePerHour() > 0 && mayMove(room))
                .filter(room -> requireNonNull(room.pool).isOwn() && room.pool.isMatched(room.member()))
                .toList();
        Set<List<Room>> groups = new LinkedHashSet<>();
        candidates.forEach(room -> groups.add(List.of(room)));
        if (candidates.isEmpty() || layout.spread().hasZones()) {
            return groups;
        }
        Map<Room, Double> prices = new HashMap<>();
        candidates.forEach(room -> prices.put(room, room.pricePerHour() / load(room, candidates.getFirst(), layout)));
        List<Room> worstFirst = candidates.stream()
                .sorted(Comparator.comparing(prices::get, Comparator.reverseOrder()))
                .toList();
        addPrefixes(worstFirst, groups);
        worstFirst.stream()
                .map(room -> room.pool)
                .distinct()
                .forEach(pool -> addPrefixes(
                        worstFirst.stream().filter(room -> room.pool == pool).toList(), groups));
        return groups;
    }

    private static void addPrefixes(List<Room> rooms, Set<List<Room>> groups) {
        for (int size = 2; size <= Math.min(MOST_NODES, rooms.size()); size++) {
            groups.add(rooms.subList(0, size));
        }
    }

    /** What the node holds, in shares of another one. */
    private static double load(Room room, Room scale, Layout layout) {
        return room.member().replicas().stream()
                        .filter(Held::serving)
                        .mapToDouble(replica -> scale.shareOf(layout.shapes.of(replica.resources())))
                        .sum()
                + room.planned.stream()
                        .mapToDouble(planned -> planned.count() * scale.shareOf(planned.shape()))
                        .sum();
    }

    /**
     * Null unless new nodes would be cheaper by the margin. Within one pool, {@link Consolidation} saves without a new node. That takes
     * nodes that accept replicas, so only those on which starts have failed are exchanged for fewer of their own pool.
     */
    private static @Nullable Offer offer(List<Room> group, List<Room> staying, List<Pool> sellers, Layout layout) {
        double price = group.stream().mapToDouble(Room::pricePerHour).sum();
        boolean hasFailures = group.stream().anyMatch(Room::hasFailures);
        boolean mayBeCheaper = sellers.stream()
                .anyMatch(pool -> pool.config().pricePerHour() <= MARGIN * price
                        && (hasFailures || group.stream().anyMatch(room -> room.pool != pool)));
        if (!mayBeCheaper || !keepsMinimums(group, staying)) {
            return null;
        }
        Relocation relocation = new Relocation(layout, group, Purpose.SAVING);
        relocation.addPlanned(group);
        relocation.onto(staying.stream().filter(room -> !group.contains(room)).toList());
        relocation.buy(sellers);
        relocation.undo();
        List<Pool> to = relocation.bought();
        double newPrice =
                to.stream().mapToDouble(pool -> pool.config().pricePerHour()).sum();
        long involved = Stream.concat(to.stream(), group.stream().map(room -> room.pool))
                .distinct()
                .count();
        if (!relocation.isDone() || to.isEmpty() || (involved < 2 && !hasFailures) || newPrice > MARGIN * price) {
            return null;
        }
        long start = to.stream()
                .mapToLong(pool -> pool.startTimes.usualMicros())
                .max()
                .orElseThrow();
        long keepEmpty = group.stream()
                .mapToLong(room -> requireNonNull(room.pool).keepEmptyMicros())
                .max()
                .orElseThrow();
        long wait = (long) (start * Math.max(FEWEST_STARTS, newPrice / (price - newPrice)));
        return new Offer(group, to, price - newPrice, Math.max(wait, keepEmpty));
    }

    private static boolean keepsMinimums(List<Room> group, List<Room> staying) {
        for (Room room : group) {
            Pool pool = requireNonNull(room.pool);
            if (pool.fewestNodes() > 0
                    && staying.stream()
                                    .filter(other -> other.pool == pool && other.isOwned() && !group.contains(other))
                                    .count()
                            < pool.fewestNodes()) {
                return false;
            }
        }
        return true;
    }
}
