package io.swell.node.membership;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The definition of a majority, for removing members, scaling pools and forming a cluster. Two sides cannot both have one.
 *
 * <ul>
 *   <li>Each controller node and each node with replicas has a vote. So a controller that is cut off is no majority by itself.
 *   <li>All callers together have one, which goes to the side with more of them. Many may die together, and nothing would prove it.
 *   <li>A node that is proved to have ended is on no side, and is not counted.
 *   <li>A tie goes to the side with more controller nodes, and then to the side with the first voter.
 * </ul>
 */
final class Majority {

    /** In the order in which they break a tie. */
    enum Kind {
        CONTROLLER,
        REPLICA,
        CALLER,
        /** A member of a program's own cluster that does not run Swell. It is no voter. */
        FOREIGN
    }

    enum Presence {
        HERE,
        /** It may be on another side. */
        AWAY,
        ENDED
    }

    /** @param isKnownToAll false for a joining member: the other side may not count it, so it counts only against this side */
    record Voter(String name, Kind kind, boolean isKnownToAll) {}

    private static final int MOST_NAMED = 5;

    private Majority() {}

    /** @param voters in an order on which all sides agree */
    static boolean isHere(List<Voter> voters, Function<String, Presence> presences) {
        int controllers = 0;
        int replicas = 0;
        int callers = 0;
        Voter first = null;
        for (Voter voter : voters) {
            Presence presence = presences.apply(voter.name());
            if (presence == Presence.ENDED || (presence == Presence.HERE && !voter.isKnownToAll())) {
                continue;
            }
            int vote = presence == Presence.HERE ? 1 : -1;
            controllers += voter.kind() == Kind.CONTROLLER ? vote : 0;
            replicas += voter.kind() == Kind.REPLICA ? vote : 0;
            callers += voter.kind() == Kind.CALLER ? vote : 0;
            first = first == null || voter.kind().compareTo(first.kind()) < 0 ? voter : first;
        }
        int lead = controllers + replicas + Integer.signum(callers);
        if (lead != 0 || controllers != 0) {
            return lead != 0 ? lead > 0 : controllers > 0;
        }
        return first == null || presences.apply(first.name()) == Presence.HERE;
    }

    /** For the log and the status. */
    static String inWords(Collection<String> names) {
        String first = names.stream().sorted().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return names.size() > MOST_NAMED ? first + " and " + (names.size() - MOST_NAMED) + " more" : first;
    }
}
