package io.swell.node.membership;

import io.swell.node.membership.MemberView.Node;
import io.swell.node.membership.MemberView.Report;
import io.swell.node.membership.MemberView.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A model of what Akka's membership knows in one process: members, failure detector, gossip, leader and quarantine. */
final class ModelGossip {

    /** The members that one failure detector misses. */
    private record Missed(long version, Set<ModelNode> members) {}

    private static final int SECONDS_TO_DETECT = 3;

    final Map<ModelNode, Node> members = new TreeMap<>(Comparator.comparing(node -> node.process));

    /** Members whose removal this process has seen. Akka drops their messages. */
    final Set<ModelNode> quarantined = new LinkedHashSet<>();

    long lastRemovalAt = -1_000;

    private final ModelNode self;
    private final Set<ModelNode> tombstones = new HashSet<>();
    private final Map<ModelNode, Missed> missed = new HashMap<>();
    private final Map<ModelNode, Integer> silentSeconds = new HashMap<>();

    ModelGossip(ModelNode self) {
        this.self = self;
    }

    void add(ModelNode node, Status status, int upNumber) {
        members.merge(
                node,
                new Node(node.process, node.host.kind, node.host.hasReplicas, status, upNumber),
                ModelGossip::later);
    }

    private static Node later(Node one, Node other) {
        Status status = one.status().compareTo(other.status()) >= 0 ? one.status() : other.status();
        return new Node(
                one.process(), one.kind(), one.hasReplicas(), status, Math.min(one.upNumber(), other.upNumber()));
    }

    /** Returns whether a member has that address. */
    boolean mark(String address, Status status) {
        Optional<ModelNode> member = members.keySet().stream()
                .filter(node -> node.process.address().equals(address))
                .findAny();
        member.ifPresent(node -> add(node, status, Integer.MAX_VALUE));
        return member.isPresent();
    }

    boolean is(Status status) {
        Node own = members.get(self);
        return own != null && own.status() == status;
    }

    void tick(long now) {
        Set<ModelNode> silent = new HashSet<>();
        for (ModelNode other : List.copyOf(members.keySet())) {
            if (self.talksTo(other)) {
                silentSeconds.remove(other);
                if (!other.equals(self) && other.gossip.members.containsKey(self)) {
                    take(other.gossip, now);
                }
            } else if (silentSeconds.merge(other, 1, Integer::sum) >= SECONDS_TO_DETECT) {
                silent.add(other);
            }
        }
        missed.put(self, new Missed(now, silent));
        lead(now);
    }

    void take(ModelGossip other, long now) {
        other.members.forEach((node, member) -> {
            if (!tombstones.contains(node)) {
                members.merge(node, member, ModelGossip::later);
            }
        });
        other.missed.forEach(
                (node, its) -> missed.merge(node, its, (one, two) -> one.version > two.version ? one : two));
        other.tombstones.forEach(node -> remove(node, now));
    }

    private void remove(ModelNode node, long now) {
        if (tombstones.add(node) && members.remove(node) != null) {
            quarantined.add(node);
            lastRemovalAt = now;
        }
    }

    /** Akka's leader acts only when all active members are reachable, and know the same. */
    private void lead(long now) {
        MemberView view = view();
        List<ModelNode> active = members.entrySet().stream()
                .filter(member -> member.getValue().isActive())
                .map(Map.Entry::getKey)
                .toList();
        Predicate<String> isActive =
                address -> view.at(address).filter(Node::isActive).isPresent();
        if (!view.hasPendingChange()
                || active.indexOf(self) != 0
                || view.reports().stream().anyMatch(it -> isActive.test(it.observer()) && isActive.test(it.subject()))
                || active.stream()
                        .anyMatch(node -> !node.gossip.is(Status.JOINING) && !node.gossip.members.equals(members))) {
            return;
        }
        new LinkedHashMap<>(members).forEach((node, member) -> {
            switch (member.status()) {
                case JOINING -> add(node, Status.UP, (int) now * 100 + active.indexOf(node));
                case LEAVING -> add(node, Status.EXITING, member.upNumber());
                case EXITING, DOWN -> remove(node, now);
                case UP -> {}
            }
        });
    }

    MemberView view() {
        Set<Report> reports = new HashSet<>();
        missed.forEach((observer, its) -> {
            for (ModelNode subject : its.members) {
                if (members.containsKey(observer) && members.containsKey(subject)) {
                    reports.add(new Report(observer.process.address(), subject.process.address()));
                }
            }
        });
        return new MemberView(List.copyOf(members.values()), reports);
    }

    /** Whether a singleton for such nodes belongs here. */
    boolean isOldestOf(Predicate<ModelNode> kind) {
        return is(Status.UP)
                && members.entrySet().stream()
                        .filter(member -> kind.test(member.getKey()))
                        .min(Comparator.comparingInt(member -> member.getValue().upNumber()))
                        .filter(oldest -> oldest.getKey().equals(self))
                        .isPresent();
    }
}
