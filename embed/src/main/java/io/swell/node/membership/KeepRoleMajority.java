package io.swell.node.membership;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import scala.Option;
import scala.collection.immutable.SortedSet;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The rule for which side of a network split survives. Keeps the side of a partition with more members of a role; of equal sides, the
 * one with more members; of equal ones again, the one with the lowest address.
 *
 * <p>Akka's {@code KeepMajority} does not look at other members: with two controllers, the crash of the lower one would
 * end all nodes, however many there are. And if all members with the role have left, it downs all nodes when one is lost.
 */
final class KeepRoleMajority extends DowningStrategy {

    private final String role;

    KeepRoleMajority(String dataCenter, UniqueAddress self, String role) {
        super(dataCenter, self);
        this.role = role;
    }

    @Override
    public Option<String> role() {
        return Option.apply(role);
    }

    /**
     * The other side may have seen a member join or leave that this one has not. So this side lives only if it is larger
     * also with as few members, and the other with as many, as that allows.
     */
    @Override
    public Decision decide() {
        if (hasIndirectlyConnected()) {
            return DowningStrategy.DownIndirectlyConnected$.MODULE$;
        }
        if (!isLarger(reachableMembers(), withDowned(unreachableMembers()))) {
            return DowningStrategy.DownReachable$.MODULE$;
        }
        return isLarger(reachableMembers(false, true), withDowned(unreachableMembers(true, false)))
                ? DowningStrategy.DownUnreachable$.MODULE$
                : DowningStrategy.DownAll$.MODULE$;
    }

    /**
     * The other side, with the lost members that are downed but not yet removed. A member is removed only when all others have seen
     * that it is downed, so until then the other side may still count it. Without them, a node that notices the loss of the others one
     * by one would down one of three, then one of two, and live on beside the real cluster.
     */
    private Set<Member> withDowned(SortedSet<Member> unreachable) {
        Set<Member> otherSide = new HashSet<>(CollectionConverters.asJava(unreachable));
        if (!otherSide.isEmpty()) {
            CollectionConverters.asJava(allMembersInDC()).stream()
                    .filter(member -> member.status().equals(MemberStatus.down()) && unreachable(member))
                    .forEach(otherSide::add);
        }
        return otherSide;
    }

    private boolean isLarger(SortedSet<Member> here, Set<Member> otherSide) {
        Set<Member> thisSide = new HashSet<>(CollectionConverters.asJava(here));
        long moreOfRole = withRole(thisSide) - withRole(otherSide);
        if (moreOfRole != 0) {
            return moreOfRole > 0;
        }
        if (thisSide.size() != otherSide.size()) {
            return thisSide.size() > otherSide.size();
        }
        Comparator<Member> first = Comparator.comparing((Member member) -> !member.hasRole(role))
                .thenComparing(Member::address, Member.addressOrdering());
        return !thisSide.isEmpty() && first.compare(lowest(thisSide, first), lowest(otherSide, first)) < 0;
    }

    private long withRole(Collection<Member> members) {
        return members.stream().filter(member -> member.hasRole(role)).count();
    }

    private static Member lowest(Collection<Member> members, Comparator<Member> order) {
        return members.stream().min(order).orElseThrow();
    }
}
