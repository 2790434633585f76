package io.swell.node.membership;

import akka.cluster.Member;
import akka.cluster.sbr.DowningStrategy;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import scala.Option;
import scala.collection.immutable.SortedSet;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Selects the members that decide which side of a network split survives: those with a given role, or all members while too few have
 * it.
 *
 * @param least number of members with the role from which on only they vote
 * @param strategies creates one of Akka's strategies, without members, for members with a role or for all
 */
record Voters(String role, int least, Function<Option<String>, DowningStrategy> strategies) {

    boolean include(Member member) {
        return member.hasRole(role);
    }

    /** Of two members that cannot reach each other, the one of lower rank is given up. */
    int rank(Member member) {
        return include(member) ? 2 : member.hasRole("replica") ? 1 : 0;
    }

    /** A strategy without members, as for a cluster in which only members with the role vote. */
    DowningStrategy strategy() {
        return strategies.apply(Option.apply(role));
    }

    /** A strategy without members that has the members of another one vote. */
    DowningStrategy strategyFor(DowningStrategy known) {
        return among(known.allMembersInDC()).count() >= least ? strategy() : strategies.apply(Option.empty());
    }

    boolean existIn(DowningStrategy known) {
        return among(known.allMembersInDC()).findAny().isPresent();
    }

    /** The voter with the lowest address on this side; empty if there is none. */
    Optional<Member> firstReachable(DowningStrategy known) {
        return among(known.reachableMembers()).min(Comparator.comparing(Member::address, Member.addressOrdering()));
    }

    /** Whether there are voters, and all of them are on this side. */
    boolean allReachable(DowningStrategy known) {
        return among(known.unreachableMembers(true, false)).findAny().isEmpty()
                && among(known.reachableMembers()).findAny().isPresent();
    }

    private Stream<Member> among(SortedSet<Member> members) {
        return CollectionConverters.asJava(members).stream().filter(this::include);
    }
}
