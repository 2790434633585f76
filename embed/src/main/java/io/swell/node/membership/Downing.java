package io.swell.node.membership;

import io.swell.node.membership.Founding.Contact;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which unreachable members are downed, so that Akka removes them. A downed node exits, and it runs the user's application. Calls
 * avoid a silent node within a second anyway, and {@link Quorum} protects the pools. So this class can be patient:
 *
 * <ol>
 *   <li>A member that is proved to have ended is downed immediately.
 *   <li>A side without a majority of the controller nodes downs no other member, and not itself. It goes on working, and waits.
 *   <li>The majority downs a member whose port has refused connections for some seconds, or that has been silent for much longer.
 *   <li>If two members that both answer cannot reach each other for as long, the less important one is downed. Akka admits and removes
 *       no member until then.
 * </ol>
 *
 * <p>One member of each side decides. It asks the unreachable members and the controller nodes itself, since Akka's reachability does not
 * tell a dead node from a broken link. Time is counted in ticks of one second, so a pause of the deciding node counts against no other.
 *
 * <p>A program's own singletons and shards must never run on two sides. A node that has some is therefore not patient: it decides too,
 * and downs itself if it has no majority. The other side starts them anew only after the removal margin, which is longer.
 *
 * @param <N> an address
 */
final class Downing<N> {

    /** An answer shows for so many ticks that its sender is on this side. */
    private static final int FRESH = 3;

    /**
     * The ticks until a member is downed.
     *
     * @param dead if its port refuses connections
     * @param silent if it does not answer, or has a broken link
     * @param silentController if it is a controller node without replicas and does not answer
     */
    record Patience(int dead, int silent, int silentController) {}

    /** Why a member is downed. */
    enum Cause {
        REPLACED("another process answers at its address"),
        UNLISTED("the platform no longer lists its host"),
        DEAD("its port refuses connections"),
        SILENT("it does not answer"),
        BROKEN_LINK("it and another member cannot reach each other"),
        NO_MAJORITY("it has singletons or shards, and most controller nodes do not answer it");

        final String words;

        Cause(String words) {
            this.words = words;
        }
    }

    enum Status {
        UP,
        DOWN,
        /** Joining or exiting. */
        CHANGING
    }

    record Node<N>(N address, long uid, boolean isController, boolean hasReplicas, Status status) {

        boolean isDown() {
            return status == Status.DOWN;
        }

        /** Of the two ends of a broken link, the one of lower rank is downed. */
        int rank() {
            return (isController ? 2 : 0) + (hasReplicas ? 1 : 0);
        }
    }

    /** A member's failure detector misses another member. */
    record Report<N>(N observer, N subject) {}

    /**
     * The controller nodes among which a majority is counted, whether they are members or not.
     *
     * @param haveFixedAddresses whether they return at their addresses. Otherwise one that has ended no longer counts
     */
    record Voters<N>(Set<N> addresses, boolean haveFixedAddresses) {}

    /**
     * The cluster as this node sees it.
     *
     * @param members in order of address
     */
    record View<N>(List<Node<N>> members, Set<Report<N>> reports, Voters<N> voters) {}

    /**
     * What to do after a tick.
     *
     * @param toAsk members whose answers are to be passed to {@link #answered}
     * @param toConnect those of them whose ports are to be tried, for {@link #connected}
     * @param lacksMajority whether this node decides, and has had to wait for some time
     */
    record Verdict<N>(Map<N, Cause> toDown, Set<N> toAsk, Set<N> toConnect, boolean lacksMajority) {}

    /** What this node has found out about one member. */
    private static final class Inquiry {
        final long uid;
        int silentTicks;
        int refusedTicks;
        boolean hasAnswered;
        boolean isRefused;
        boolean wasCutOff;
        boolean hasHealed;
        boolean isReplaced;
        boolean isUnlisted;

        /** Counts down from the last answer of a new process at the address that is in no cluster yet. */
        int successorWaits;

        Inquiry(long uid) {
            this.uid = uid;
        }

        boolean isHere() {
            return hasAnswered && silentTicks <= FRESH;
        }

        boolean hasEnded() {
            return isReplaced || isUnlisted;
        }

        void tick() {
            silentTicks++;
            refusedTicks = isRefused ? refusedTicks + 1 : 0;
            successorWaits = Math.max(0, successorWaits - 1);
        }
    }

    private final N self;
    private final Map<N, Inquiry> inquiries = new HashMap<>();
    private final Map<Report<N>, Integer> brokenTicks = new HashMap<>();
    private Patience patience;
    private boolean hasSingletons;
    private int ticksWithoutMajority;
    private int ticksWithMajority;

    Downing(N self, Patience patience) {
        this.self = self;
        this.patience = patience;
    }

    /** This node has singletons or shards of the program. From now on it waits only so many ticks, for others and for a majority. */
    void protectSingletons(int ticks) {
        hasSingletons = true;
        int silent = Math.max(ticks, patience.dead());
        patience = new Patience(patience.dead(), silent, silent);
    }

    /** A process at that address has answered. */
    void answered(N address, long uid, boolean isInCluster) {
        Inquiry inquiry = inquiries.get(address);
        if (inquiry == null) {
            return;
        }
        inquiry.isRefused = false;
        if (uid == inquiry.uid) {
            inquiry.hasAnswered = true;
            inquiry.silentTicks = 0;
        } else {
            inquiry.isReplaced = true;
            inquiry.successorWaits = isInCluster ? 0 : FRESH + 1;
        }
    }

    /**
     * When a cut network heals, the member's silence is counted anew, once. TCP doubles its pauses during the cut, so the old connections
     * may stay silent for as long again.
     */
    void connected(N address, Contact contact) {
        Inquiry inquiry = inquiries.get(address);
        if (inquiry == null) {
            return;
        }
        inquiry.isRefused = contact == Contact.REFUSED;
        inquiry.wasCutOff |= contact == Contact.UNREACHABLE;
        if (contact == Contact.SILENT && inquiry.wasCutOff && !inquiry.hasHealed) {
            inquiry.hasHealed = true;
            inquiry.hasAnswered = false;
            inquiry.silentTicks = 0;
        }
    }

    /** The platform has no host with that address. */
    void unlisted(N address) {
        Inquiry inquiry = inquiries.get(address);
        if (inquiry != null) {
            inquiry.isUnlisted = true;
        }
    }

    /** To be called every second. */
    Verdict<N> tick(View<N> view) {
        Set<N> reported = view.reports().stream().map(Report::subject).collect(Collectors.toSet());
        if (reported.isEmpty() || !(hasSingletons || decides(view, reported))) {
            inquiries.clear();
            brokenTicks.clear();
            ticksWithoutMajority = 0;
            ticksWithMajority = 0;
            return new Verdict<>(Map.of(), Set.of(), Set.of(), false);
        }
        inquire(view, reported);
        boolean hasMajority = hasMajority(view, reported);
        ticksWithoutMajority = hasMajority ? 0 : ticksWithoutMajority + 1;
        ticksWithMajority = hasMajority ? ticksWithMajority + 1 : 0;

        Map<N, Cause> toDown = new LinkedHashMap<>();
        for (Node<N> member : view.members()) {
            Inquiry inquiry = inquiries.get(member.address());
            if (inquiry == null || member.isDown() || !reported.contains(member.address())) {
                continue;
            }
            int silence =
                    member.isController() && !member.hasReplicas() ? patience.silentController() : patience.silent();
            // A voter of this side may have confirmed a controller on another side until just now. That proof must
            // lapse first.
            boolean mayDown = ticksWithMajority >= (member.isController() ? patience.dead() : 1);
            if (inquiry.hasEnded()) {
                toDown.put(member.address(), inquiry.isReplaced ? Cause.REPLACED : Cause.UNLISTED);
            } else if (mayDown && inquiry.refusedTicks >= patience.dead()) {
                toDown.put(member.address(), Cause.DEAD);
            } else if (mayDown && inquiry.silentTicks >= silence) {
                toDown.put(member.address(), Cause.SILENT);
            }
        }
        countBrokenLinks(view, hasMajority);
        endsOfBrokenLinks(view).forEach(end -> toDown.put(end, Cause.BROKEN_LINK));
        if (hasSingletons && ticksWithoutMajority > patience.silent()) {
            toDown.put(self, Cause.NO_MAJORITY);
        }
        Set<N> toConnect = new HashSet<>(inquiries.keySet());
        toConnect.removeIf(address -> !reported.contains(address) || isHere(address));
        return new Verdict<>(toDown, Set.copyOf(inquiries.keySet()), toConnect, ticksWithoutMajority > patience.dead());
    }

    /** A member that all others reach comes first: at one end of a broken link, it would take the other end for dead. */
    private boolean decides(View<N> view, Set<N> reported) {
        Comparator<Node<N>> order = Comparator.comparing(
                        (Node<N> member) -> view.reports().contains(new Report<>(self, member.address())))
                .thenComparing(member -> reported.contains(member.address()))
                .thenComparing(member -> !member.isController());
        return view.members().stream()
                .filter(member -> !member.isDown())
                .sorted(order)
                .limit(1)
                .anyMatch(member -> member.address().equals(self));
    }

    /** The controller nodes are asked too, since in a large cluster the reports about another side take long to be complete. */
    private void inquire(View<N> view, Set<N> reported) {
        Map<N, Inquiry> before = new HashMap<>(inquiries);
        inquiries.clear();
        for (Node<N> member : view.members()) {
            N address = member.address();
            if (!address.equals(self) && (member.isController() || reported.contains(address))) {
                Inquiry inquiry = before.get(address);
                if (inquiry != null && inquiry.uid == member.uid()) {
                    inquiry.tick();
                } else {
                    inquiry = new Inquiry(member.uid());
                }
                inquiries.put(address, inquiry);
            }
        }
    }

    /**
     * A voter that is downed counts for the other side until it is removed. Otherwise a node that was cut off could down one of three
     * voters, and then one of two.
     */
    private boolean hasMajority(View<N> view, Set<N> reported) {
        Set<N> voters = new HashSet<>(view.voters().addresses());
        if (!view.voters().haveFixedAddresses()) {
            voters.removeIf(voter -> is(voter, Inquiry::hasEnded));
        }
        if (voters.isEmpty()) {
            // New controller nodes cannot become voters while the cluster has unreachable members.
            view.members().stream()
                    .filter(member -> member.isController() && !member.isDown())
                    .map(Node::address)
                    .forEach(voters::add);
            voters.removeIf(voter -> is(voter, Inquiry::hasEnded));
        }
        Set<N> here = new HashSet<>();
        for (Node<N> member : view.members()) {
            N address = member.address();
            // A new process waits to join until the old one is removed. Both sides may count it, which singletons do
            // not allow.
            boolean hasReturned = !hasSingletons && is(address, inquiry -> inquiry.successorWaits > 0);
            if (voters.contains(address) && (hasReturned || (!member.isDown() && isHere(address)))) {
                here.add(address);
            }
        }
        boolean isTie = 2 * here.size() == voters.size() && !voters.isEmpty();
        return isTie ? winsTie(view, reported, voters, here) : 2 * here.size() > voters.size();
    }

    /**
     * The side with more members wins, and of equal sides the one with the first voter. The other side may not know of a member that is
     * still joining, so that counts only against this side.
     */
    private boolean winsTie(View<N> view, Set<N> reported, Set<N> voters, Set<N> votersHere) {
        int lead = 0;
        for (Node<N> member : view.members()) {
            if (member.isDown() || (reported.contains(member.address()) && !isHere(member.address()))) {
                lead--;
            } else if (member.status() == Status.UP) {
                lead++;
            }
        }
        return lead != 0
                ? lead > 0
                : view.members().stream()
                        .map(Node::address)
                        .filter(voters::contains)
                        .limit(1)
                        .anyMatch(votersHere::contains);
    }

    /** A link counts as broken only while both its ends answer. The reports of a node that has died say nothing about the others. */
    private void countBrokenLinks(View<N> view, boolean hasMajority) {
        Set<N> connected = view.members().stream()
                .filter(member -> !member.isDown())
                .map(Node::address)
                .filter(address -> isHere(address) || !inquiries.containsKey(address))
                .collect(Collectors.toSet());
        Set<Report<N>> broken = view.reports().stream()
                .filter(link ->
                        hasMajority && connected.contains(link.observer()) && connected.contains(link.subject()))
                .collect(Collectors.toSet());
        brokenTicks.keySet().retainAll(broken);
        broken.forEach(link -> brokenTicks.merge(link, 1, Integer::sum));
    }

    /** Of each link that is overdue, the end of lower rank; of equal ones, the end with more broken links, or the higher address. */
    private Set<N> endsOfBrokenLinks(View<N> view) {
        Set<Report<N>> overdue = new HashSet<>(brokenTicks.keySet());
        overdue.removeIf(link -> brokenTicks.getOrDefault(link, 0) < patience.silent());
        if (overdue.isEmpty()) {
            return Set.of();
        }
        Map<N, Integer> links = new HashMap<>();
        for (Report<N> link : brokenTicks.keySet()) {
            links.merge(link.observer(), 1, Integer::sum);
            links.merge(link.subject(), 1, Integer::sum);
        }
        List<N> mostImportantFirst = view.members().stream()
                .sorted(Comparator.comparing((Node<N> member) -> -member.rank())
                        .thenComparing(member -> links.getOrDefault(member.address(), 0)))
                .map(Node::address)
                .toList();
        Set<N> ends = new HashSet<>();
        for (int place = mostImportantFirst.size() - 1; place >= 0; place--) {
            N end = mostImportantFirst.get(place);
            if (overdue.removeIf(
                    link -> link.observer().equals(end) || link.subject().equals(end))) {
                ends.add(end);
            }
        }
        return ends;
    }

    private boolean isHere(N address) {
        return address.equals(self) || is(address, Inquiry::isHere);
    }

    private boolean is(N address, Predicate<Inquiry> condition) {
        Inquiry inquiry = inquiries.get(address);
        return inquiry != null && condition.test(inquiry);
    }
}
