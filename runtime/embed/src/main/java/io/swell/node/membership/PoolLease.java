package io.swell.node.membership;

import io.swell.controller.nodes.providers.PoolGate;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.Majority.Presence;
import io.swell.node.membership.Majority.Voter;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says until when a controller on this node may change its pools. The list of members does not: a node that was cut off or frozen keeps an
 * old one for some seconds. So the voters are asked regularly, and an answer holds for a while from the time of its question.
 *
 * @param majorityMillis until when a majority is proved
 * @param soleMillis until when it is proved that no other side has a controller node. Adding machines is then safe, and restores the
 *     service if the missing nodes have died on machines that still run
 * @param why what is missing for a majority
 */
record PoolLease(long majorityMillis, long soleMillis, String why) {

    /**
     * The lease of a controller that is cut off must have lapsed when its node is downed. With the shipped settings, that takes at least 2 s to
     * notice it and 7 s of refused connections.
     */
    static final long HOLDS_MILLIS = 9_000;

    static final PoolLease NONE = new PoolLease(
            Long.MIN_VALUE, Long.MIN_VALUE, "most nodes have not confirmed yet that they are in this cluster");

    /** While no member is unreachable, so many stand for all. The questions of a sound cluster thus do not grow with its size. */
    private static final int WITNESSES = 7;

    /** Those of the voters whose answers the lease needs. */
    static List<Voter> witnesses(List<Voter> voters, MemberView view) {
        if (!view.reports().isEmpty()) {
            return voters;
        }
        long absent =
                voters.stream().filter(voter -> !view.reaches(voter.name())).count();
        return voters.stream()
                .filter(Voter::isKnownToAll)
                .limit(WITNESSES + 2 * absent)
                .toList();
    }

    PoolLease renewed(List<Voter> voters, RollCall roll, MemberView view, long nowMillis) {
        long majority = majorityMillis;
        long sole = soleMillis;
        List<Long> times = Stream.concat(Stream.of(nowMillis), roll.timesOfQuestions())
                .filter(asked -> asked + HOLDS_MILLIS > nowMillis)
                .toList();
        for (long asked : times) {
            Function<String, Presence> presences = roll.presencesSince(asked, view);
            if (Majority.isHere(voters, presences)) {
                majority = Math.max(majority, asked + HOLDS_MILLIS);
            }
            if (voters.stream()
                    .noneMatch(voter ->
                            voter.kind() == Kind.CONTROLLER && presences.apply(voter.name()) == Presence.AWAY)) {
                sole = Math.max(sole, asked + HOLDS_MILLIS);
            }
        }
        return new PoolLease(majority, sole, whatIsMissing(voters, roll.presences(view), view));
    }

    private static String whatIsMissing(List<Voter> voters, Function<String, Presence> presences, MemberView view) {
        List<String> counted = voters.stream()
                .map(Voter::name)
                .filter(node -> presences.apply(node) != Presence.ENDED)
                .toList();
        List<String> away = counted.stream()
                .filter(node -> presences.apply(node) == Presence.AWAY && !view.reaches(node))
                .toList();
        return away.isEmpty()
                ? NONE.why
                : "this controller reaches only %d of the %d nodes, and the others may go on without it. Check the network, start %s, or run `swell lost` if they are gone for good"
                        .formatted(counted.size() - away.size(), counted.size(), Majority.inWords(away));
    }

    PoolGate.Permit at(long nowMillis) {
        if (nowMillis < majorityMillis) {
            return PoolGate.Permit.ALL;
        }
        boolean mayGrow = nowMillis < soleMillis && !why.equals(NONE.why);
        return new PoolGate.Permit(
                (mayGrow ? "no missing node is terminated: " : "no node is added or removed: ") + why, mayGrow);
    }
}
