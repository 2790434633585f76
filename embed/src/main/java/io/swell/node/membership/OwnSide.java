package io.swell.node.membership;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;

/**
 * Finds the members on this node's side of a crash or network partition: itself, members that no member reports as
 * unreachable, and members that a member of this side monitors and does not report.
 *
 * <p>Members of the other side are reported by all monitoring members of this side. Their own reports from before the
 * partition, such as of an earlier crash, say nothing about present connections.
 */
final class OwnSide {

    private OwnSide() {}

    /**
     * The members on the side of {@code self}, in any order.
     *
     * @param reports by member, the members that it reports as unreachable; members without reports may be missing
     * @param watches whether the first member sends heartbeats to the second, and would report it
     */
    static <N> Set<N> of(N self, Set<N> members, Map<N, Set<N>> reports, BiPredicate<N, N> watches) {
        Set<N> missing = new HashSet<>();
        reports.values().forEach(missing::addAll);
        missing.retainAll(members);
        missing.remove(self);

        Set<N> side = new HashSet<>(members);
        side.removeAll(missing);
        Deque<N> toAsk = new ArrayDeque<>(side);
        while (!toAsk.isEmpty()) {
            N member = toAsk.remove();
            Set<N> unreachable = reports.getOrDefault(member, Set.of());
            Iterator<N> others = missing.iterator();
            while (others.hasNext()) {
                N other = others.next();
                if (!unreachable.contains(other) && watches.test(member, other)) {
                    others.remove();
                    side.add(other);
                    toAsk.add(other);
                }
            }
        }
        return side;
    }

    /**
     * Whether it counts that the first member does not report the second. It does not if most members of the highest rank
     * report the second, and the first has a lower rank: an overloaded caller may notice a loss much later than they do.
     */
    static <N> BiPredicate<N, N> believed(Map<N, Set<N>> reports, Map<N, Integer> ranks) {
        int highest = ranks.values().stream().max(Integer::compare).orElse(0);
        Set<N> deciding = new HashSet<>(ranks.keySet());
        deciding.removeIf(member -> ranks.getOrDefault(member, 0) < highest);
        return (member, other) -> {
            long reporting = deciding.stream()
                    .filter(each -> reports.getOrDefault(each, Set.of()).contains(other))
                    .count();
            return deciding.contains(member) || 2 * reporting <= deciding.size();
        };
    }

    /**
     * The members that are given up where a connection within the side is broken: of two members that cannot reach each
     * other, the one of lower rank. Akka gives up both, and alone decides about members of equal rank.
     */
    static <N> Set<N> givenUp(Set<N> side, Map<N, Set<N>> reports, ToIntFunction<N> rank) {
        Set<N> givenUp = new HashSet<>();
        for (N observer : side) {
            for (N subject : reports.getOrDefault(observer, Set.of())) {
                int difference = rank.applyAsInt(observer) - rank.applyAsInt(subject);
                if (side.contains(subject) && difference != 0) {
                    givenUp.add(difference > 0 ? subject : observer);
                }
            }
        }
        return givenUp;
    }
}
