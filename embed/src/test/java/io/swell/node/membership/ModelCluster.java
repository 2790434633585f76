package io.swell.node.membership;

import io.swell.node.membership.Downing.Report;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.ModelNode.Member;
import io.swell.node.membership.ModelNode.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Controller nodes, which are the seed nodes, and three nodes of an application, a second at a time. The decisions are Swell's own classes.
 * Akka's failure detector, gossip, leader, joining and quarantine are a model, as are the actors around the decisions.
 */
final class ModelCluster {

    static final int APPLICATIONS = 3;

    /** The shipped times for five nodes, in seconds. */
    private static final int STABLE_AFTER = 7;

    private static final int REMOVAL_MARGIN = 12;

    private static final int SETTLING = 5;

    /** The process at each address; controller nodes first. A supervisor restarts one that exits. */
    final List<ModelNode> nodes = new ArrayList<>();

    final List<Integer> seeds;

    /** The addresses of the processes that have exited by themselves. */
    final List<Integer> exits = new ArrayList<>();

    /** Whether a controller calls providers only with the proof of a majority. */
    boolean needsProof = true;

    int mostProviderCallers;
    int mostSingletons;

    private final SplittableRandom random;
    private final boolean hasSingletons;
    private BiPredicate<Integer, Integer> isCut = (one, other) -> false;
    private Contact whenCut = Contact.UNREACHABLE;
    private long now;
    private long uids;

    /** Starts the nodes, and lets them form a cluster. */
    ModelCluster(int controllers, boolean hasSingletons, SplittableRandom random) {
        this.random = random;
        this.hasSingletons = hasSingletons;
        this.seeds = IntStream.range(0, controllers).boxed().toList();
        for (int address = 0; address < controllers + APPLICATIONS; address++) {
            nodes.add(process(address, LastCluster.of(Set.of()), random.nextInt(5)));
        }
        run(30);
    }

    private ModelNode process(int address, LastCluster<Integer> disk, int startSeconds) {
        ModelNode node = new ModelNode(address, ++uids, seeds, disk, now + startSeconds);
        if (hasSingletons && !node.isController) {
            node.downing.protectSingletons(STABLE_AFTER);
        }
        return node;
    }

    /** @param rejects whether a firewall refuses the connections, as if no process listened */
    void cut(BiPredicate<Integer, Integer> links, boolean rejects) {
        isCut = (one, other) -> links.test(one, other) || links.test(other, one);
        whenCut = rejects ? Contact.REFUSED : Contact.UNREACHABLE;
    }

    void heal() {
        cut((one, other) -> false, false);
    }

    void pause(int address, int seconds) {
        nodes.get(address).pausedUntil = now + seconds;
    }

    void kill(int address, int awaySeconds, boolean losesDisk) {
        ModelNode node = nodes.get(address);
        node.hasEnded = true;
        boolean remembers = node.isController && !losesDisk;
        nodes.set(address, process(address, remembers ? node.quorum.memory() : LastCluster.of(Set.of()), awaySeconds));
    }

    private void exit(ModelNode node, boolean wasRemoved) {
        if (!node.hasEnded) {
            if (wasRemoved) {
                node.quorum.removed();
            }
            exits.add(node.address);
            kill(node.address, random.nextInt(2, 10), false);
        }
    }

    void run(int seconds) {
        int calmSeconds = 0;
        for (int second = 0; second < seconds; second++) {
            now++;
            calmSeconds = calmSeconds > SETTLING || isCalm() ? calmSeconds + 1 : 0;
            if (calmSeconds > SETTLING && second < seconds - SETTLING) {
                continue; // nothing would change
            }
            for (ModelNode node : List.copyOf(nodes)) {
                if (runs(node) && node.isMember()) {
                    asMember(node);
                } else if (runs(node)) {
                    joinOrForm(node);
                }
            }
            mostProviderCallers = Math.max(mostProviderCallers, providerCallers());
            mostSingletons = Math.max(mostSingletons, (int) nodes.stream()
                    .filter(node -> runs(node) && !node.isController && node.isOldestOfItsKind())
                    .filter(node -> now - node.lastRemovalAt >= REMOVAL_MARGIN)
                    .count());
        }
    }

    private boolean isCalm() {
        return nodes.stream().allMatch(node -> nodes.stream().allMatch(other -> talk(node, other))) && isOneCluster();
    }

    int providerCallers() {
        return (int) nodes.stream()
                .filter(node -> runs(node) && node.isController && node.isOldestOfItsKind())
                .filter(node -> !needsProof || now * 1_000 < node.confirmations.provedUntilMillis(node.quorum))
                .count();
    }

    boolean isOneCluster() {
        return nodes.stream()
                .allMatch(node -> node.members.keySet().equals(Set.copyOf(nodes))
                        && node.members().allMatch(member -> member.status() == Status.UP));
    }

    private boolean runs(ModelNode node) {
        return !node.hasEnded && now >= node.startsAt && now >= node.pausedUntil;
    }

    private boolean receives(ModelNode from, ModelNode to) {
        return from.equals(to)
                || (runs(from) && runs(to) && !isCut.test(from.address, to.address) && !to.removed.contains(from));
    }

    private boolean talk(ModelNode one, ModelNode other) {
        return receives(one, other) && receives(other, one);
    }

    private Contact contact(ModelNode from, int address) {
        ModelNode to = nodes.get(address);
        if (isCut.test(from.address, address)) {
            return whenCut;
        }
        if (!talk(from, to)) {
            return now < to.startsAt ? Contact.REFUSED : Contact.SILENT;
        }
        return to.isMember() ? Contact.IN_CLUSTER : Contact.OUTSIDE;
    }

    private void joinOrForm(ModelNode node) {
        Map<Integer, Contact> contacts = new HashMap<>();
        seeds.stream().filter(seed -> seed != node.address).forEach(seed -> contacts.put(seed, contact(node, seed)));
        for (ModelNode other : nodes) {
            boolean asks =
                    node.isController && other.isMember() && other.reachable().noneMatch(it -> it.isController);
            if (asks && talk(node, other) && !contacts.containsValue(Contact.IN_CLUSTER)) {
                contacts.put(other.address, Contact.IN_CLUSTER);
            }
        }
        List<ModelNode> ways = nodes.stream()
                .filter(other -> contacts.get(other.address) == Contact.IN_CLUSTER)
                .toList();
        if (node.founding.isDue(contacts, now * 1_000)) {
            node.founded = now * 10 + node.address;
            node.members.put(node, new Member(node, Status.UP, 1));
        } else if (!ways.isEmpty()) {
            ModelNode through = ways.get(random.nextInt(ways.size()));
            if (through.members.keySet().stream().anyMatch(member -> member.address == node.address)) {
                through.down(node.address);
            } else {
                through.members.put(node, new Member(node, Status.JOINING, Integer.MAX_VALUE));
                node.takeGossipOf(through, now);
                node.removed.clear(); // it has no quarantines of its own
                node.founded = through.founded;
            }
        }
    }

    private void asMember(ModelNode node) {
        node.detectFailures(other -> talk(node, other), now);
        for (ModelNode other : node.members().map(Member::node).toList()) {
            if (talk(node, other) && other.members.containsKey(node) && node.members.containsKey(other)) {
                node.takeGossipOf(other, now);
            }
        }
        lead(node);
        resolve(node);
        for (int voter : node.confirmations.toAsk(node.quorum.present(), now * 1_000)) {
            if (contact(node, voter) == Contact.IN_CLUSTER && node.members.containsKey(nodes.get(voter))) {
                node.confirmations.confirmed(voter, now * 1_000);
            }
        }
        seeds.stream().map(nodes::get).forEach(seed -> compareClusters(node, seed));
        boolean isAdmitted =
                node.members().noneMatch(member -> node.equals(member.node()) && member.status() == Status.JOINING);
        node.members()
                .map(Member::node)
                .filter(member ->
                        !isAdmitted && member.isController && talk(node, member) && !member.members.containsKey(node))
                .filter(member -> node.sightings.isCertain(-member.uid, now * 1_000))
                .findAny()
                .ifPresent(unaware -> node.down(node.address));
        boolean isTold = nodes.stream().anyMatch(teller -> teller.removed.contains(node) && receives(teller, node));
        if (isTold || node.members().anyMatch(member -> node.equals(member.node()) && member.status() == Status.DOWN)) {
            exit(node, true);
        }
    }

    /** Akka's leader acts only when no member is unreachable but the downed ones, and all others know the same. */
    private void lead(ModelNode node) {
        Set<Integer> reported = node.reports(observer -> observer.status() != Status.DOWN).stream()
                .map(Report::subject)
                .collect(Collectors.toSet());
        List<Member> staying =
                node.members().filter(member -> member.status() != Status.DOWN).toList();
        boolean hasConverged = staying.stream()
                .allMatch(member -> !reported.contains(member.node().address)
                        && (member.status() == Status.JOINING
                                || member.node().members.equals(node.members)));
        if (hasConverged && !staying.isEmpty() && node.equals(staying.get(0).node())) {
            Set<ModelNode> downed = new HashSet<>(node.members.keySet());
            staying.forEach(member -> downed.remove(member.node()));
            node.remove(downed, now);
            node.members.replaceAll((it, member) -> member.status() == Status.JOINING
                    ? new Member(it, Status.UP, (int) now * 10 + it.address)
                    : member);
        }
    }

    private void resolve(ModelNode node) {
        Downing.Verdict<Integer> verdict = node.downing.tick(node.observe());
        verdict.toDown().keySet().forEach(node::down);
        verdict.toConnect().forEach(address -> node.downing.connected(address, contact(node, address)));
        for (int address : verdict.toAsk()) {
            ModelNode other = nodes.get(address);
            if (talk(node, other)) {
                node.downing.answered(address, other.uid, other.isMember());
            }
        }
    }

    /** The asker and the seed node both learn of the other's cluster. */
    private void compareClusters(ModelNode node, ModelNode seed) {
        if (talk(node, seed) && seed.isMember()) {
            hear(node, seed);
            hear(seed, node);
        }
    }

    private void hear(ModelNode node, ModelNode other) {
        if (node.members.containsKey(other)) {
            node.sightings.end(other.uid);
        } else if (node.sightings.isCertain(other.uid, now * 1_000)
                && node.side().givesUpFor(other.side())) {
            exit(node, !node.side().isAwaitedBy(other.side()));
        }
    }

    @Override
    public String toString() {
        return nodes.stream()
                .map(node -> node + " sees " + node.members.values())
                .collect(Collectors.joining("\n"));
    }
}
