package io.swell.node.membership;

import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.Majority.Presence;
import io.swell.node.membership.Majority.Voter;
import io.swell.shared.protocol.SeedCommand.Profile;
import io.swell.shared.protocol.SeedCommand.Standing;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides for a node outside any cluster whether it joins one, forms one, or waits. Akka lets the first seed node form one after 5 seconds
 * without an answer: if the others are only cut off, there are two clusters, and if the first one does not return, there is none.
 *
 * <p>Here the first seed node that runs forms the cluster, on evidence that none is left. The nodes that wait to join must be a {@link
 * Majority} against those that may still run one: the members that this node has saved, and the machines that the providers list. This
 * node has no vote itself, since its last cluster may have removed it. It also listens for some seconds, because the members of a cluster
 * without seed nodes ask for these every second.
 *
 * <p>A member that has announced its clean stop is not awaited: it ends even if the network is cut.
 */
final class Founding {

    /** The result of opening a connection. */
    enum Contact {
        /** It is accepted. A node that still does not answer is busy or frozen. */
        SILENT,
        /** The node does not run, or a firewall rejects connections. */
        REFUSED,
        /** The host does not answer: it does not run, or the network is cut. */
        UNREACHABLE
    }

    /**
     * How long nothing may speak against forming a cluster before it is formed.
     *
     * @param first for the first seed node
     * @param other for another one in its place
     * @param inDoubt if a node is silent, was outvoted or may still be stopping, or a provider cannot list its machines
     */
    record Patience(Duration first, Duration other, Duration inDoubt) {

        /** As Akka would wait, by {@code akka.cluster.seed-node-timeout}. */
        static Patience of(Duration first) {
            return new Patience(first, Duration.ofSeconds(10), Duration.ofSeconds(30));
        }
    }

    /** A node that has said nothing for so long is silent. */
    private static final long ANSWER_HOLDS_MILLIS = 5_000;

    private static final Profile SEED = Profile.of(true, false, "");
    private static final Profile UNDESCRIBED = Profile.of(false, true, "");

    private record Heard(boolean isInCluster, Profile profile, long atMillis) {}

    private final String self;
    private final MembershipSettings settings;
    private final Map<String, Profile> saved;
    private final Electorate electorate;
    private final Map<String, Heard> heard = new TreeMap<>();
    private final Map<String, Contact> contacts = new HashMap<>();
    private Optional<ListedMachines> listing;
    private String wayIn = "";
    private long sinceMillis = Long.MAX_VALUE;

    Founding(String self, MembershipSettings settings, LastCluster last, Electorate electorate) {
        this.self = self;
        this.settings = settings;
        this.saved = last.members();
        this.electorate = electorate;
        this.listing = settings.hasPools() ? Optional.empty() : Optional.of(ListedMachines.NONE);
    }

    /** The seed nodes and the saved members. */
    Set<String> toAsk() {
        Set<String> nodes = new TreeSet<>(settings.seeds());
        nodes.addAll(saved.keySet());
        nodes.remove(self);
        return nodes;
    }

    void connected(String node, Contact contact) {
        contacts.put(node, contact);
    }

    void listed(ListedMachines machines) {
        listing = Optional.of(machines);
    }

    /** A saved machine's address may belong to an unrelated cluster by now, so it is a way in only if it asks for this node. */
    void heard(TellCluster other, boolean hasAsked, long nowMillis) {
        String node = other.answerer().address();
        Profile expected = settings.seeds().contains(node) ? SEED : saved.getOrDefault(node, UNDESCRIBED);
        if (other.members() == 0 || hasAsked || expected.isController()) {
            Profile profile = other.standing().flatMap(Standing::profile).orElse(expected);
            heard.put(node, new Heard(other.members() > 0, profile, nowMillis));
        }
    }

    /**
     * The member through which to join; empty for none. Seed nodes come first: another member may be one that the cluster has removed, and
     * that does not know it yet.
     */
    String wayIn(long nowMillis) {
        heard.values().removeIf(last -> nowMillis - last.atMillis() > ANSWER_HOLDS_MILLIS);
        wayIn = heard.keySet().stream()
                .filter(node -> !waits(node))
                .min(Comparator.comparing((String node) -> !settings.seeds().contains(node))
                        .thenComparing(node -> !node.equals(wayIn)))
                .orElse("");
        return wayIn;
    }

    /** Whether to form a cluster now. To be called regularly. */
    boolean isDue(long nowMillis) {
        if (!wayIn(nowMillis).isEmpty()
                || !isFirstThatRuns()
                || listing.isEmpty()
                || !awaited().isEmpty()) {
            sinceMillis = Long.MAX_VALUE;
            return false;
        }
        sinceMillis = Math.min(sinceMillis, nowMillis);
        boolean isInDoubt = !listing.get().isComplete()
                || toAsk().stream().anyMatch(node -> !waits(node) && contact(node) == Contact.SILENT)
                || saved.entrySet().stream().anyMatch(node -> mayBeStopping(node.getKey(), node.getValue()))
                || mayRun().values().stream().anyMatch(node -> node.hasSingletons() || !node.isController());
        Patience patience = settings.founding();
        Duration usual = isFirstSeed() ? patience.first() : patience.other();
        boolean isDue = nowMillis - sinceMillis >= (isInDoubt ? patience.inDoubt() : usual).toMillis();
        sinceMillis = isDue ? nowMillis : sinceMillis; // Akka needs a moment to form it
        return isDue;
    }

    private boolean mayBeStopping(String node, Profile profile) {
        return profile.stop().isPresent()
                && profile.hasSingletons()
                && !waits(node)
                && contact(node) != Contact.REFUSED;
    }

    boolean isFirstThatRuns() {
        return settings.seeds().stream()
                .filter(seed -> seed.equals(self) || waits(seed))
                .limit(1)
                .anyMatch(self::equals);
    }

    /**
     * The nodes and machines that keep this node from forming a cluster. Nodes outside pools may have returned at other addresses, and
     * nothing would prove it. So they are not awaited once another node has got through to this one.
     */
    Set<String> awaited() {
        List<Voter> voters = new ArrayList<>();
        heard.forEach((node, last) -> {
            if (waits(node)) {
                voters.add(voter(node, last.profile()));
            }
        });
        Map<String, Profile> against = mayRun();
        if (voters.stream().anyMatch(voter -> !MemberView.shareHost(self, voter.name()))) {
            against.entrySet()
                    .removeIf(node -> !isAtStake(node.getValue())
                            && !node.getValue().isController()
                            && contact(node.getKey()) != Contact.SILENT);
        }
        against.forEach((node, profile) -> voters.add(voter(node, profile)));
        return Majority.isHere(voters, node -> waits(node) ? Presence.HERE : Presence.AWAY)
                ? Set.of()
                : against.keySet();
    }

    /**
     * The nodes that have not answered and may be in a cluster: by address, or as {@code pool/id} if only a provider
     * knows them.
     *
     * <p>A machine of a pool counts while its provider lists it as running, even if this node has lost its disk. A node
     * that has announced its clean stop counts only while it accepts connections. A node with singletons or shards, or
     * a controller node of a cluster with pools, counts until it is proved to have ended. Any other controller node or
     * node with replicas counts until it refuses connections. A caller never counts.
     */
    Map<String, Profile> mayRun() {
        Map<String, Profile> nodes = new TreeMap<>();
        Set<String> answering =
                heard.values().stream().map(last -> last.profile().machine()).collect(Collectors.toSet());
        Set<String> unanswered = new HashSet<>(machines().running());
        unanswered.removeAll(answering);
        saved.forEach((node, profile) -> {
            boolean hasMoved = !profile.machine().isEmpty() && answering.contains(profile.machine());
            unanswered.remove(profile.machine());
            if (!hasMoved && mayRun(node, profile)) {
                nodes.put(node, profile);
            }
        });
        unanswered.removeAll(electorate.lost());
        unanswered.forEach(machine -> nodes.put(machine, Profile.of(false, true, machine)));
        // At the very first start, the first seed node begins alone. Any other needs a majority against the absent
        // ones.
        boolean isFirstStart = isFirstSeed() && unanswered.isEmpty();
        settings.seeds().stream()
                .filter(seed -> !isFirstStart || contact(seed) == Contact.SILENT)
                .forEach(seed -> nodes.putIfAbsent(seed, SEED));
        nodes.keySet()
                .removeIf(node -> node.equals(self)
                        || heard.containsKey(node)
                        || electorate.lost().contains(node));
        return nodes;
    }

    /** A refusal from another host may be a firewall's. It is believed only if a second cluster would do no harm. */
    private boolean mayRun(String node, Profile profile) {
        if (machines().covers(profile.machine()) && !machines().running().contains(profile.machine())) {
            return false;
        }
        if (profile.stop().isPresent() && contact(node) != Contact.SILENT && !mayBeListed(profile)) {
            return false;
        }
        return contact(node) == Contact.REFUSED
                ? isAtStake(profile) && !MemberView.shareHost(self, node)
                : isAtStake(profile) || profile.isController() || profile.hasReplicas();
    }

    /** Whether a second cluster could run the node's singletons twice, terminate its machine, or scale the pools beside it. */
    private boolean isAtStake(Profile node) {
        return node.hasSingletons() || (node.isController() && settings.hasPools()) || mayBeListed(node);
    }

    private boolean mayBeListed(Profile node) {
        return machines().covers(node.machine())
                || (!node.machine().isEmpty() && !machines().isComplete());
    }

    private static Voter voter(String node, Profile profile) {
        Kind other = profile.hasReplicas() ? Kind.REPLICA : Kind.CALLER;
        return new Voter(node, profile.isController() ? Kind.CONTROLLER : other, true);
    }

    private ListedMachines machines() {
        return listing.orElse(ListedMachines.FAILED);
    }

    private boolean isFirstSeed() {
        return settings.seeds().stream()
                .filter(seed -> !electorate.lost().contains(seed))
                .limit(1)
                .anyMatch(self::equals);
    }

    private boolean waits(String node) {
        Heard last = heard.get(node);
        return last != null && !last.isInCluster();
    }

    private Contact contact(String node) {
        return contacts.getOrDefault(node, Contact.UNREACHABLE);
    }
}
