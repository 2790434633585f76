package io.swell.node.membership;

import io.swell.node.membership.MemberView.Node;
import io.swell.node.membership.MemberView.Report;
import io.swell.node.membership.RollCall.Inquiry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which unreachable members are downed, so that Akka removes them. A downed node loses its replicas and running calls. Calls avoid a
 * silent node within a second anyway, so this class can be patient:
 *
 * <ol>
 *   <li>A member that is proved to have ended is downed immediately.
 *   <li>A side without a {@link Majority} downs no other member. It goes on working, and that time counts against no member.
 *   <li>The majority downs a member whose port has refused connections for some seconds, or that has been silent for much longer.
 *   <li>If two members that both answer cannot reach each other for as long, the less important one is downed.
 * </ol>
 *
 * <p>One member of each side decides. A node with singletons or shards of the program also downs itself if it has no majority. The other
 * side starts them anew only after the removal margin, which is longer.
 */
final class Downing {

    /**
     * The ticks until a member is downed.
     *
     * @param dead if its port refuses connections
     * @param silent if it does not answer, or has a broken link
     * @param inTheWay if it has no replicas, does not answer, and holds up a fail-over or another member
     * @param singletons if singletons or shards wait for it
     */
    record Patience(int dead, int silent, int inTheWay, int singletons) {}

    /** Why a member is downed. */
    enum Cause {
        REPLACED("another process answers at its address"),
        UNLISTED("the platform no longer lists its host, or a new process runs there"),
        LOST("an operator has declared it lost"),
        DEAD("its port refuses connections"),
        SILENT("it does not answer"),
        BROKEN_LINK("it and another member cannot reach each other"),
        NO_MAJORITY("it has singletons or shards, and most nodes do not answer it"),
        QUARANTINED("another member has quarantined it, and most nodes do not answer it"),
        REMOVED("the cluster has removed it while it was paused or cut off"),
        UNKNOWN("the other members have not learned that it has joined");

        final String words;

        Cause(String words) {
            this.words = words;
        }
    }

    private final String self;
    private final Patience patience;
    private final RollCall roll;
    private final Profiles profiles;
    private final Electorate electorate;
    private final Map<Report, Integer> brokenTicks = new HashMap<>();
    private int ticksWithoutMajority;
    private int ticksWithMajority;

    Downing(String self, Patience patience, RollCall roll, Profiles profiles, Electorate electorate) {
        this.self = self;
        this.patience = patience;
        this.roll = roll;
        this.profiles = profiles;
        this.electorate = electorate;
    }

    /** A member that all others reach comes first: at one end of a broken link, it would take the other end for dead. */
    boolean decides(MemberView view) {
        Comparator<Node> order = Comparator.comparing(
                        (Node member) -> view.reports().contains(new Report(self, member.address())))
                .thenComparing(member -> view.isUnreachable(member.address()))
                .thenComparing(member -> !member.isController());
        return view.members().stream()
                .filter(Node::isActive)
                .sorted(order)
                .limit(1)
                .anyMatch(member -> member.address().equals(self));
    }

    /** All members are reachable, or this node has no reason to ask. */
    void rest() {
        brokenTicks.clear();
        ticksWithoutMajority = 0;
        ticksWithMajority = 0;
    }

    /** True for one tick, when this side has been without a majority for some seconds. */
    boolean beginsToWait() {
        return ticksWithoutMajority == patience.dead() + 1;
    }

    /** The members to down. To be called every second while the roll is called. */
    Map<String, Cause> tick(MemberView view, boolean hasMajority, boolean isQuarantined) {
        ticksWithoutMajority = hasMajority ? 0 : ticksWithoutMajority + 1;
        ticksWithMajority = hasMajority ? ticksWithMajority + 1 : 0;
        countBrokenLinks(view, hasMajority);

        Map<String, Cause> toDown = new LinkedHashMap<>();
        if (decides(view)) {
            List<Node> missing = view.members().stream()
                    .filter(member -> view.isUnreachable(member.address()) && !roll.answers(member.address()))
                    .toList();
            boolean singletonsWait =
                    missing.stream().anyMatch(member -> profiles.of(member).hasSingletons());
            boolean othersWait = view.hasPendingChange();
            for (Node member : missing) {
                int silence = singletonsWait ? patience.singletons() : permittedSilence(member, othersWait);
                roll.about(member.address())
                        .filter(inquiry -> !member.isDown())
                        .flatMap(inquiry -> cause(member, inquiry, silence))
                        .ifPresent(cause -> toDown.put(member.address(), cause));
            }
            endsOfBrokenLinks(view).forEach(end -> toDown.put(end, Cause.BROKEN_LINK));
        }
        if (profiles.own().hasSingletons() && ticksWithoutMajority > patience.singletons()) {
            toDown.put(self, Cause.NO_MAJORITY);
        } else if (isQuarantined && ticksWithoutMajority > patience.dead()) {
            toDown.put(self, Cause.QUARANTINED);
        }
        return toDown;
    }

    private int permittedSilence(Node member, boolean othersWait) {
        if (member.isController() && !member.hasReplicas()) {
            return patience.inTheWay();
        }
        return othersWait && !member.hasReplicas()
                ? Math.min(patience.inTheWay(), patience.silent())
                : patience.silent();
    }

    private Optional<Cause> cause(Node member, Inquiry inquiry, int silence) {
        if (electorate.lost().contains(member.address())) {
            return Optional.of(Cause.LOST);
        }
        if (inquiry.isUnlisted()) {
            return Optional.of(Cause.UNLISTED);
        }
        // A successor in another cluster votes there. A minority that dropped such members would become a majority.
        if (inquiry.isReplaced() && (inquiry.successorWaits() || ticksWithMajority > 0)) {
            return Optional.of(Cause.REPLACED);
        }
        if (Math.min(inquiry.refusedTicks(), ticksWithMajority) >= patience.dead()) {
            return Optional.of(Cause.DEAD);
        }
        return Math.min(inquiry.silentTicks(), ticksWithMajority) >= silence
                ? Optional.of(Cause.SILENT)
                : Optional.empty();
    }

    /** A link counts as broken only while both its ends answer. The reports of a node that has died say nothing about the others. */
    private void countBrokenLinks(MemberView view, boolean hasMajority) {
        Predicate<String> answers =
                end -> roll.answers(end) && view.at(end).filter(Node::isActive).isPresent();
        Set<Report> broken = view.reports().stream()
                .filter(link -> hasMajority && answers.test(link.observer()) && answers.test(link.subject()))
                .collect(Collectors.toSet());
        brokenTicks.keySet().retainAll(broken);
        broken.forEach(link -> brokenTicks.merge(link, 1, Integer::sum));
    }

    /** A quarantine never ends, so waiting would gain nothing. */
    private int permittedBreak(Report link) {
        boolean isQuarantined = Stream.of(link.observer(), link.subject())
                .flatMap(end -> roll.about(end).stream())
                .anyMatch(Inquiry::isQuarantined);
        return isQuarantined ? patience.dead() : patience.silent();
    }

    /** Of each link that is overdue, the end of lower rank; of equal ones, the end with more broken links, or the higher address. */
    private Set<String> endsOfBrokenLinks(MemberView view) {
        Set<Report> overdue = new HashSet<>(brokenTicks.keySet());
        overdue.removeIf(link -> brokenTicks.getOrDefault(link, 0) < permittedBreak(link));
        if (overdue.isEmpty()) {
            return Set.of();
        }
        Map<String, Integer> links = new HashMap<>();
        for (Report link : brokenTicks.keySet()) {
            links.merge(link.observer(), 1, Integer::sum);
            links.merge(link.subject(), 1, Integer::sum);
        }
        List<String> mostImportantFirst = view.members().stream()
                .sorted(Comparator.comparing((Node member) -> !member.isController())
                        .thenComparing(member -> !member.hasReplicas())
                        .thenComparing(member -> links.getOrDefault(member.address(), 0)))
                .map(Node::address)
                .toList();
        Set<String> ends = new HashSet<>();
        for (int place = mostImportantFirst.size() - 1; place >= 0; place--) {
            String end = mostImportantFirst.get(place);
            if (overdue.removeIf(
                    link -> link.observer().equals(end) || link.subject().equals(end))) {
                ends.add(end);
            }
        }
        return ends;
    }
}
