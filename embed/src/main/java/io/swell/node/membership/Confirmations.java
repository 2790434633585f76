package io.swell.node.membership;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a majority of the controller nodes is in this node's cluster right now. The list of members does not: a node that was
 * cut off or frozen keeps an old one for some seconds. So it asks the voters regularly, and an answer holds for a while from the time
 * of its question.
 *
 * @param <N> an address
 */
final class Confirmations<N> {

    /**
     * The proof of a controller that is cut off must have lapsed when its node is downed. With the shipped settings, that takes at least 2 s to
     * notice it and 7 s of refused connections.
     */
    static final long HOLDS_MILLIS = 9_000;

    private static final long ASK_EVERY_MILLIS = 2_000;

    private final N self;
    private final Map<N, Long> askedMillis = new HashMap<>();
    private final Map<N, Long> confirmedMillis = new HashMap<>();

    Confirmations(N self) {
        this.self = self;
    }

    /** Those of the voters to ask now. */
    List<N> toAsk(Set<N> voters, long nowMillis) {
        confirmedMillis.keySet().retainAll(voters);
        askedMillis.values().removeIf(asked -> nowMillis - asked >= ASK_EVERY_MILLIS);
        List<N> due = voters.stream()
                .filter(voter -> !voter.equals(self) && !askedMillis.containsKey(voter))
                .toList();
        due.forEach(voter -> askedMillis.put(voter, nowMillis));
        return due;
    }

    /** A voter has answered that it is in this cluster. */
    void confirmed(N voter, long askedAtMillis) {
        confirmedMillis.merge(voter, askedAtMillis, Math::max);
    }

    /** Until when a majority is proved; {@link Long#MIN_VALUE} if there is none. */
    long provedUntilMillis(Quorum<N> quorum) {
        return quorum.present().stream()
                .map(this::holdsUntilMillis)
                .sorted(Comparator.reverseOrder())
                .skip(quorum.needed() - 1L)
                .findFirst()
                .orElse(Long.MIN_VALUE);
    }

    private long holdsUntilMillis(N voter) {
        if (voter.equals(self)) {
            return Long.MAX_VALUE;
        }
        Long confirmed = confirmedMillis.get(voter);
        return confirmed == null ? Long.MIN_VALUE : confirmed + HOLDS_MILLIS;
    }
}
