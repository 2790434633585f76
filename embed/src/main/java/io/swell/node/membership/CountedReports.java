package io.swell.node.membership;

import akka.actor.Address;
import akka.cluster.HeartbeatNodeRing;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Selects which reports of unreachable members the split brain resolver uses: those from this node's {@linkplain OwnSide side}, except
 * those of members that are being removed.
 *
 * <p>If a member reports others and is itself reported, Akka assumes a broken connection, and downs all members if that
 * does not change. Two crashes a few seconds apart look the same if the second victim had reported the first (akka-core
 * issues 30391 and 32794).
 *
 * @param watchers how many members watch each member: {@code akka.cluster.failure-detector.monitored-by-nr-of-members}
 * @param rank of two members that cannot reach each other, the one of lower rank is given up; at least 0
 */
record CountedReports(UniqueAddress self, int watchers, ToIntFunction<Member> rank) {

    /**
     * Gives a strategy all members, and the reports that count.
     *
     * @param known has all members and all reports
     * @param empty one of Akka's strategies, without members
     */
    DowningStrategy fill(DowningStrategy empty, DowningStrategy known) {
        Map<UniqueAddress, Set<UniqueAddress>> reports = new HashMap<>();
        CollectionConverters.asJava(known.reachability().records())
                .forEach(report -> reports.computeIfAbsent(report.observer(), observer -> new HashSet<>())
                        .add(report.subject()));
        Map<UniqueAddress, Integer> ranks = CollectionConverters.asJava(known.allMembersInDC()).stream()
                .collect(Collectors.toMap(Member::uniqueAddress, this::rankOf));
        Set<UniqueAddress> side =
                OwnSide.of(self, ranks.keySet(), reports, watches(known).and(OwnSide.believed(reports, ranks)));
        Set<UniqueAddress> givenUp = OwnSide.givenUp(side, reports, ranks::get);

        Reachability counted = Reachability.empty();
        for (UniqueAddress observer : side) {
            for (UniqueAddress subject : reports.getOrDefault(observer, Set.of())) {
                if (!givenUp.contains(observer)) {
                    counted = counted.unreachable(observer, subject);
                } else if (side.contains(subject) && !givenUp.contains(subject)) {
                    counted = counted.unreachable(subject, observer);
                }
            }
        }
        for (Member member : CollectionConverters.asJava(known.allMembersInDC())) {
            UniqueAddress address = member.uniqueAddress();
            boolean cleared = !known.reachability().isReachable(address) && counted.isReachable(address);
            if (givenUp.contains(address) || (known.unreachable(member) && !cleared)) {
                empty.addUnreachable(member);
            } else {
                empty.add(member);
            }
        }
        empty.setReachability(counted);
        // Akka takes an unreachable member that has seen the latest gossip for one with a single broken connection.
        side.removeAll(givenUp);
        Set<Address> connected = side.stream().map(UniqueAddress::address).collect(Collectors.toSet());
        connected.retainAll(CollectionConverters.asJava(known.seenBy()));
        empty.setSeenBy(immutable(connected));
        return empty;
    }

    /** A downed member ends anyway, so no other member is given up for it. */
    private int rankOf(Member member) {
        return member.status().equals(MemberStatus.down()) ? -1 : rank.applyAsInt(member);
    }

    private BiPredicate<UniqueAddress, UniqueAddress> watches(DowningStrategy known) {
        Set<UniqueAddress> settled = addresses(known.members()); // members that join do not monitor others yet
        HeartbeatNodeRing ring = new HeartbeatNodeRing(
                self, immutable(addresses(known.allMembersInDC())), immutable(Set.of()), watchers);
        return (member, other) ->
                settled.contains(member) && ring.receivers(member).contains(other);
    }

    private static Set<UniqueAddress> addresses(scala.collection.immutable.SortedSet<Member> members) {
        return CollectionConverters.asJava(members).stream()
                .map(Member::uniqueAddress)
                .collect(Collectors.toSet());
    }

    private static <T> scala.collection.immutable.Set<T> immutable(Set<T> values) {
        return scala.collection.immutable.Set$.MODULE$.from(CollectionConverters.asScala(values));
    }
}
