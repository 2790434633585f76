package io.swell.node.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.pattern.Patterns;
import io.swell.controller.ControllerSingleton;
import io.swell.node.membership.Founding.Contact;
import io.swell.shared.id.ProcessId;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.SeedCommand;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a node that the cluster has removed it, so that it joins again. Akka silently drops all that a removed node sends. A node
 * that wakes from a long pause, or whose partition heals, would take the others for unreachable and wait for ever.
 *
 * <p>Most removed nodes are dead, and a firewall cannot be told from that. So each is tried for a day, ever more rarely.
 */
final class RemovalNotices extends AbstractActorWithTimers {

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(2);
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);
    private static final Duration KEPT = Duration.ofDays(1);

    /** The interval is this part of the time since the removal. */
    private static final int AGE_DIVISOR = 30;

    private static final int MOST_KEPT = 1_000;

    /** Each attempt may hold a thread for a second. */
    private static final int MOST_CONCURRENT = 8;

    private static final int TELLING_CONTROLLERS = 3;

    private record Removed(long uid, long sinceNanos, long dueNanos) {}

    private record Connected(Map<Address, Contact> contacts) {}

    private enum Tick {
        NOW
    }

    private final Cluster cluster = Cluster.get(getContext().getSystem());

    /** Oldest first. */
    private final Map<Address, Removed> removed = new LinkedHashMap<>();

    private RemovalNotices() {
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class);
    }

    static Props props() {
        return Props.create(RemovalNotices.class, RemovalNotices::new);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(MemberRemoved.class, this::onRemoved)
                .match(MemberEvent.class, event -> removed.remove(event.member().address()))
                .match(Tick.class, tick -> onTick())
                .match(Connected.class, this::onConnected)
                .build();
    }

    private void onRemoved(MemberRemoved event) {
        // A member that leaves is Exiting first. One that is downed may be removed before this node has seen it as
        // Down.
        if (event.previousStatus().equals(MemberStatus.exiting()) || cluster.isTerminated()) {
            return;
        }
        long now = System.nanoTime();
        removed.put(
                event.member().address(),
                new Removed(event.member().uniqueAddress().longUid(), now, now));
        if (removed.size() > MOST_KEPT) {
            removed.remove(removed.keySet().iterator().next());
        }
        if (!getTimers().isTimerActive(Tick.NOW)) {
            getTimers().startTimerWithFixedDelay(Tick.NOW, Tick.NOW, SHORTEST_INTERVAL);
        }
    }

    private void onTick() {
        long now = System.nanoTime();
        removed.values().removeIf(node -> now - node.sinceNanos() > KEPT.toNanos());
        if (removed.isEmpty()) {
            getTimers().cancel(Tick.NOW);
        } else if (tells()) {
            Set<Address> due = removed.entrySet().stream()
                    .filter(node -> now - node.getValue().dueNanos() >= 0)
                    .sorted(Comparator.comparingLong(
                            node -> now - node.getValue().sinceNanos()))
                    .limit(MOST_CONCURRENT)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
            due.forEach(node -> removed.computeIfPresent(node, (same, it) -> postponed(it, now)));
            var connected = Contacts.probe(
                    due, Contacts.executor(Adapter.toTyped(getContext().getSystem())));
            Patterns.pipe(connected.thenApply(Connected::new), getContext().getDispatcher())
                    .to(getSelf());
        }
    }

    private static Removed postponed(Removed node, long now) {
        long interval = Math.min(LONGEST_INTERVAL.toNanos(), (now - node.sinceNanos()) / AGE_DIVISOR);
        return new Removed(node.uid(), node.sinceNanos(), now + interval);
    }

    /** The oldest member has seen the most removals. But the node may have removed that member in turn, and would not hear it. */
    private boolean tells() {
        Set<Member> unreachable = cluster.state().getUnreachable();
        List<Member> members = DataCenter.of(cluster)
                .members()
                .filter(member -> !unreachable.contains(member))
                .sorted(Member.ageOrdering())
                .toList();
        Stream<Member> controllers = members.stream().filter(member -> member.hasRole(ControllerSingleton.ROLE));
        return Stream.concat(members.stream().limit(1), controllers.limit(TELLING_CONTROLLERS))
                .anyMatch(member -> member.address().equals(cluster.selfAddress()));
    }

    /** Only an actor selection passes Akka's quarantine. */
    private void onConnected(Connected message) {
        message.contacts().forEach((address, contact) -> {
            Removed node = removed.get(address);
            if (node != null && contact == Contact.SILENT) {
                getContext()
                        .actorSelection(address + "/system/" + SeedNodes.NAME)
                        .tell(
                                new SeedCommand.TellRemoved(ProcessId.of(address.toString(), node.uid())),
                                ActorRef.noSender());
            }
        });
    }
}
