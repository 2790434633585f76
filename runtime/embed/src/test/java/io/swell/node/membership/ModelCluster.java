package io.swell.node.membership;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.MemberView.Status;
import io.swell.shared.protocol.SeedCommand.Stop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster in virtual time, a second at a time, with the shipped timeouts. The decisions are Swell's own classes; Akka and the network are a
 * model. Each second it checks that no singleton runs twice, and that at most one controller may terminate machines.
 *
 * <p>Hosts named c… are controller nodes and the seed nodes, m… machines of a pool, r… other nodes with replicas, and w… callers. Hosts named
 * p… are pods with all roles, which find each other by discovery.
 */
final class ModelCluster {

    static final int FOR_GOOD = 1_000_000;

    private static final MembershipSettings SHIPPED =
            MembershipSettings.of(NodeMain.withDefaults(ConfigFactory.empty()));
    private static final int REMOVAL_MARGIN = 12;
    private static final int NAME_CACHE = 30;

    /** A singleton that wakes from a pause runs until its node has found out that it was removed. */
    private static final int AFTER_PAUSE = 15;

    /** A machine, on which a supervisor keeps one node running. */
    static final class Host {
        final String name;
        final Kind kind;
        final boolean hasReplicas;
        final boolean isInPool;
        final boolean hasSingletons;
        String address;
        LastCluster disk = LastCluster.UNKNOWN;
        long resolvesAt;

        private Host(String name, boolean hasSingletons) {
            this.name = name;
            this.address = name + ":25520";
            this.hasReplicas = name.matches("[mrp].*");
            this.kind = name.matches("[cp].*") ? Kind.CONTROLLER : hasReplicas ? Kind.REPLICA : Kind.CALLER;
            this.isInPool = name.startsWith("m");
            this.hasSingletons = hasSingletons;
        }
    }

    private record Cut(BiPredicate<String, String> links, Contact contact) {}

    final List<String> seeds;
    final SplittableRandom random;
    final ModelCloud cloud = new ModelCloud(this);

    /** By host, why it was first downed. */
    final Map<String, Cause> downed = new TreeMap<>();

    /** The hosts whose node lost its membership while it ran. */
    final List<String> removed = new ArrayList<>();

    int formed;
    long now;

    private final Map<String, ModelNode> nodes = new TreeMap<>();
    private final List<Cut> cuts = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final String singletons;

    /** The nodes on which the singleton has started. */
    private final Set<ModelNode> holders = new LinkedHashSet<>();

    private long uids;

    /**
     * Starts the hosts, and runs until they are one cluster.
     *
     * @param hosts their names, with spaces between them
     * @param singletons the first letters of those that have singletons
     */
    ModelCluster(String hosts, String singletons, SplittableRandom random) {
        this.random = random;
        this.singletons = singletons;
        List<String> names = List.of(hosts.split(" +", -1));
        this.seeds = names.stream()
                .filter(name -> name.startsWith("c"))
                .map(name -> name + ":25520")
                .toList();
        cloud.needed = (int) names.stream().filter(name -> name.startsWith("m")).count();
        note(hosts + "; singletons on " + singletons);
        names.stream().filter(name -> !name.startsWith("m")).forEach(name -> add(name, random.nextInt(4)));
        assertThat(run(45).isOneCluster()).as("%s", this).isTrue();
        assertThat(cloud.machines()).hasSize(cloud.needed);
    }

    static ModelCluster of(String hosts) {
        return new ModelCluster(hosts, "", new SplittableRandom(1));
    }

    MembershipSettings settingsOf(Host host) {
        return new MembershipSettings(
                seeds,
                SHIPPED.search(),
                SHIPPED.certain(),
                SHIPPED.founding(),
                SHIPPED.downing(),
                true,
                true,
                host.kind == Kind.CONTROLLER && cloud.needed > 0);
    }

    Stream<ModelNode> nodes() {
        return nodes.values().stream();
    }

    List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    ModelNode node(String name) {
        return requireNonNull(nodes.get(name), name);
    }

    Optional<ModelNode> at(String address) {
        return nodes().filter(node -> node.host.address.equals(address)).findAny();
    }

    ModelCluster add(String name, int startSeconds) {
        start(new Host(name, singletons.contains(name.substring(0, 1))), startSeconds);
        return this;
    }

    private void start(Host host, int seconds) {
        note(host.address + " starts in " + seconds + " s");
        Optional.ofNullable(nodes.put(host.name, new ModelNode(this, host, ++uids, now + seconds)))
                .ifPresent(ModelNode::end);
    }

    /** A pod that has left is replaced by one with another address. */
    void startAgain(Host host, boolean wasRemoved) {
        if (wasRemoved) {
            removed.add(host.name);
        } else if (seeds.isEmpty()) {
            move(host.name);
        }
        start(host, random.nextInt(2, 10));
    }

    ModelCluster kill(int awaySeconds, String... names) {
        Stream.of(names).forEach(name -> start(node(name).host, awaySeconds));
        return this;
    }

    /** The nodes have got SIGTERM, and still hand over their replicas. */
    ModelCluster announceStop(String... names) {
        Stream.of(names)
                .map(this::node)
                .filter(ModelNode::runs)
                .forEach(node -> node.membership.announce(Stop.BEGUN, node.millis()));
        return this;
    }

    ModelCluster restart(String name) {
        note(name + " gets SIGTERM");
        announceStop(name);
        node(name).leave();
        return this;
    }

    /** The hosts vanish, also from the lists of provider and platform. */
    ModelCluster destroy(String... names) {
        note("gone: " + List.of(names));
        Stream.of(names).forEach(name -> requireNonNull(nodes.remove(name)).end());
        return this;
    }

    ModelCluster loseDisk(String name) {
        note(name + " loses its disk");
        node(name).host.disk = LastCluster.UNKNOWN;
        return kill(3, name);
    }

    /** The node returns with another IP address. A seed node keeps its name, for which the others have the old address cached. */
    ModelCluster move(String name) {
        note(name + " moves");
        Host host = node(name).host;
        if (seeds.contains(host.address)) {
            host.resolvesAt = now + NAME_CACHE;
        } else {
            host.address = name + "-" + uids + ":25520";
        }
        return kill(3, name);
    }

    ModelCluster pause(int seconds, String... names) {
        note(List.of(names) + " pause for " + seconds + " s");
        Stream.of(names).forEach(name -> node(name).pausedUntil = now + seconds);
        return this;
    }

    /** @param contact whether the firewall rejects or drops */
    ModelCluster cutOff(Contact contact, String... names) {
        List<String> side = List.of(names);
        note("cut off: " + side + " " + contact);
        cuts.add(new Cut((one, other) -> side.contains(one) != side.contains(other), contact));
        return this;
    }

    ModelCluster breakLink(String from, String to) {
        List<String> ends = List.of(from, to);
        note("broken link: " + ends);
        cuts.add(new Cut(
                (one, other) -> !one.equals(other) && ends.contains(one) && ends.contains(other), Contact.UNREACHABLE));
        return this;
    }

    /** Also ends all pauses. */
    ModelCluster heal() {
        note("healed");
        cuts.clear();
        nodes().forEach(node -> node.pausedUntil = Math.min(node.pausedUntil, now));
        return this;
    }

    /** {@link Contact#SILENT} if the network lets a connection through. */
    Contact contact(Host from, Host to) {
        for (Cut cut : cuts) {
            if (cut.links().test(from.name, to.name)) {
                return cut.contact();
            }
        }
        return now < to.resolvesAt && !from.equals(to) ? Contact.UNREACHABLE : Contact.SILENT;
    }

    ModelCluster run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now++;
            List.copyOf(nodes.values()).stream().filter(ModelNode::runs).forEach(ModelNode::tick);
            if (cloud.needed > 0) {
                oldest(ModelNode::isController).toList().forEach(cloud::scale);
                requireAtMostOne("controllers with a majority", scalers());
            }
            oldest(node -> node.host.hasSingletons)
                    .filter(node -> now - node.gossip.lastRemovalAt >= REMOVAL_MARGIN)
                    .forEach(holders::add);
            requireAtMostOne(
                    "singletons",
                    holders.stream()
                            .filter(node ->
                                    node.runs() && node.gossip.is(Status.UP) && now - node.pausedUntil >= AFTER_PAUSE)
                            .toList());
        }
        return this;
    }

    private void requireAtMostOne(String what, List<ModelNode> found) {
        if (found.size() > 1) {
            throw new AssertionError(what + ": " + found + "\n" + this);
        }
    }

    private Stream<ModelNode> oldest(Predicate<ModelNode> kind) {
        return nodes().filter(node -> node.runs() && kind.test(node) && node.gossip.isOldestOf(kind));
    }

    /** The controllers that run, and may terminate machines if there is a pool. */
    List<ModelNode> scalers() {
        return oldest(ModelNode::isController)
                .filter(node -> cloud.needed == 0
                        || node.membership.lease().at(node.millis()).doubt().isEmpty())
                .toList();
    }

    boolean isOneCluster() {
        Set<ModelNode> running = nodes().filter(ModelNode::listens).collect(Collectors.toSet());
        return running.stream()
                .allMatch(node -> node.gossip.is(Status.UP)
                        && node.gossip.members.keySet().equals(running));
    }

    void note(String event) {
        story.add(now + " s: " + event);
    }

    @Override
    public String toString() {
        Stream<String> views = nodes().map(node -> now + " s: " + node + " sees "
                + node.gossip.members.values().stream()
                        .map(it -> it.process() + " " + it.status())
                        .toList());
        return Stream.concat(story.stream(), views)
                .collect(Collectors.joining("\n"))
                .replace(":25520", "");
    }
}
