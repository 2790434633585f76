package io.swell.node.membership;

import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.Majority.Voter;
import io.swell.node.membership.MemberView.Node;
import io.swell.node.membership.MemberView.Status;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the voters of a running cluster: its members, and absent seed nodes if there are three or more. All nodes name the same seed nodes,
 * so a first seed node that has lost its disk is no majority alone. One or two seed nodes are only addresses to join at.
 */
final class Electorate {

    /** A majority of fewer would need all of them, so that none could start first or hand over to the other. */
    private static final int FEWEST_COUNTED_SEEDS = 3;

    private final List<String> seeds;
    private final Set<String> countedSeeds = new LinkedHashSet<>();
    private final Set<String> lost;

    Electorate(List<String> seeds, Set<String> lost) {
        this.seeds = seeds;
        this.lost = new TreeSet<>(lost);
        if (seeds.size() >= FEWEST_COUNTED_SEEDS) {
            countedSeeds.addAll(seeds);
        }
    }

    /** A lost node counts again once it is back. A seed node without the role {@code controller} counts only while it is a member. */
    void observe(MemberView view) {
        lost.removeIf(node -> view.reaches(node) || (view.at(node).isEmpty() && !seeds.contains(node)));
        countedSeeds.removeIf(
                seed -> view.at(seed).filter(member -> !member.isController()).isPresent());
    }

    /** Absent seed nodes come first, so that no side wins a tie against them. Then the oldest member, which keeps the controller in place. */
    List<Voter> voters(MemberView view) {
        Stream<Voter> absent = countedSeeds.stream()
                .filter(seed -> view.at(seed).isEmpty())
                .map(seed -> new Voter(seed, Kind.CONTROLLER, true));
        Stream<Voter> members = view.members().stream()
                .filter(member -> member.kind() != Kind.FOREIGN)
                .filter(member -> member.status() != Status.EXITING || countedSeeds.contains(member.address()))
                .sorted(Comparator.comparing(Node::kind).thenComparingInt(Node::upNumber))
                .map(member -> new Voter(
                        member.address(),
                        member.kind(),
                        member.isAdmitted() || countedSeeds.contains(member.address())));
        return Stream.concat(absent, members)
                .filter(voter -> !lost.contains(voter.name()))
                .toList();
    }

    void declareLost(String node) {
        lost.add(node);
    }

    /** The nodes that an operator has declared lost for good. */
    Set<String> lost() {
        return lost;
    }
}
