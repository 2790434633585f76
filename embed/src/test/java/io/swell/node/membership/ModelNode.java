package io.swell.node.membership;

import io.swell.node.membership.Downing.Report;
import io.swell.node.membership.OtherClusters.Side;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One process of a {@link ModelCluster}: Swell's rules, and a model of what Akka's membership knows in it. */
final class ModelNode {

    enum Status {
        JOINING,
        UP,
        DOWN
    }

    /** @param upNumber lower for an older member */
    record Member(ModelNode node, Status status, int upNumber) {
        Member later(Member other) {
            return new Member(
                    node,
                    status.compareTo(other.status) >= 0 ? status : other.status,
                    Math.min(upNumber, other.upNumber));
        }
    }

    /** The members that one failure detector misses. */
    private record Missed(long version, Set<ModelNode> members) {}

    static final Downing.Patience PATIENCE = new Downing.Patience(7, 90, 20);
    private static final int SECONDS_TO_DETECT = 3;

    final int address;
    final long uid;
    final boolean isController;
    final long startsAt;
    final Quorum<Integer> quorum;
    final Founding<Integer> founding;
    final Confirmations<Integer> confirmations;
    final Downing<Integer> downing;
    final Sightings<Long> sightings = new Sightings<>(Duration.ofSeconds(22));
    final Map<ModelNode, Member> members = new TreeMap<>(
            Comparator.<ModelNode>comparingInt(node -> node.address).thenComparingLong(node -> node.uid));

    /** Removed members, whose messages Akka drops. */
    final Set<ModelNode> removed = new HashSet<>();

    long pausedUntil;
    long founded;
    long lastRemovalAt;
    boolean hasEnded;

    private final Map<ModelNode, Missed> missed = new HashMap<>();
    private final Map<ModelNode, Integer> silentSeconds = new HashMap<>();

    ModelNode(int address, long uid, List<Integer> seeds, LastCluster<Integer> disk, long startsAt) {
        this.address = address;
        this.uid = uid;
        this.isController = seeds.contains(address);
        this.startsAt = startsAt;
        this.quorum = new Quorum<>(address, seeds, disk);
        this.founding = new Founding<>(seeds, address, disk, Founding.Patience.of(Duration.ofSeconds(5)));
        this.confirmations = new Confirmations<>(address);
        this.downing = new Downing<>(address, PATIENCE);
    }

    boolean isMember() {
        return !members.isEmpty();
    }

    Stream<Member> members() {
        return members.values().stream();
    }

    void detectFailures(Predicate<ModelNode> answers, long now) {
        silentSeconds.keySet().retainAll(members.keySet());
        members.keySet()
                .forEach(node -> silentSeconds.compute(
                        node, (same, seconds) -> answers.test(node) ? 0 : seconds == null ? 1 : seconds + 1));
        missed.put(
                this,
                new Missed(
                        now,
                        members.keySet().stream()
                                .filter(node -> silentSeconds.getOrDefault(node, 0) >= SECONDS_TO_DETECT)
                                .collect(Collectors.toSet())));
    }

    void takeGossipOf(ModelNode other, long now) {
        other.members.forEach((node, member) -> members.merge(node, member, Member::later));
        other.missed.forEach(
                (node, its) -> missed.merge(node, its, (one, two) -> one.version > two.version ? one : two));
        remove(other.removed, now);
    }

    void remove(Set<ModelNode> nodes, long now) {
        lastRemovalAt = removed.addAll(nodes) ? now : lastRemovalAt;
        members.keySet().removeAll(removed);
        missed.keySet().removeAll(removed);
    }

    void down(int member) {
        members.replaceAll((node, it) -> node.address == member ? new Member(node, Status.DOWN, it.upNumber) : it);
    }

    /** @param observers whose reports count */
    Set<Report<Integer>> reports(Predicate<Member> observers) {
        Set<Report<Integer>> reports = new HashSet<>();
        missed.forEach((observer, its) -> {
            for (ModelNode subject : its.members) {
                Member member = members.get(observer);
                if (member != null && observers.test(member) && members.containsKey(subject)) {
                    reports.add(new Report<>(observer.address, subject.address));
                }
            }
        });
        return reports;
    }

    Stream<ModelNode> reachable() {
        Set<Integer> reported =
                reports(any -> true).stream().map(Report::subject).collect(Collectors.toSet());
        return members()
                .filter(member -> member.status != Status.DOWN)
                .map(Member::node)
                .filter(node -> equals(node) || !reported.contains(node.address));
    }

    /** As {@link VoterWatch} does. */
    Downing.View<Integer> observe() {
        Set<Integer> up = addresses(member -> member.node.isController && member.status == Status.UP);
        quorum.awaitsRemovalOf(addresses(member -> member.node.isController && member.status == Status.DOWN));
        quorum.observe(up, addresses(member -> !member.node.isController && member.status != Status.DOWN));
        up.addAll(quorum.voters());
        return new Downing.View<>(
                members()
                        .map(it -> new Downing.Node<>(
                                it.node.address,
                                it.node.uid,
                                it.node.isController,
                                !it.node.isController,
                                it.status == Status.JOINING
                                        ? Downing.Status.CHANGING
                                        : Downing.Status.valueOf(it.status.name())))
                        .toList(),
                reports(any -> true),
                new Downing.Voters<>(up, true));
    }

    private Set<Integer> addresses(Predicate<Member> which) {
        return members()
                .filter(which)
                .map(member -> member.node.address)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether a singleton for the nodes of its kind belongs here. */
    boolean isOldestOfItsKind() {
        return members()
                .filter(member -> member.node.isController == isController && member.upNumber < Integer.MAX_VALUE)
                .min(Comparator.comparing(Member::upNumber))
                .filter(oldest -> equals(oldest.node) && oldest.status == Status.UP)
                .isPresent();
    }

    Side side() {
        boolean hasController = reachable().anyMatch(node -> node.isController);
        return new Side(
                members.size(),
                hasController ? founded : ClusterAge.WITHOUT_CONTROLLER,
                quorum.hasMajority(),
                members().allMatch(member -> member.node.isController));
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** The same in each run of a seed. */
    @Override
    public int hashCode() {
        return Long.hashCode(uid);
    }

    @Override
    public String toString() {
        return address + "#" + uid;
    }
}
