package io.swell.node.membership;

import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.MemberView.Status;
import io.swell.node.membership.ModelCluster.Host;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand.Profile;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** One actor system of a {@link ModelCluster}. It runs Swell's {@link NodeMembership}, in the place of {@link SeedNodes}. */
final class ModelNode implements MembershipActions {

    /** Akka stops a node after so long, even if the cluster has not let it leave. */
    private static final int SECONDS_TO_LEAVE = 15;

    private static final int SECONDS_TO_BOOTSTRAP = 5;

    final Host host;
    final ProcessId process;
    final NodeMembership membership;
    final ModelGossip gossip = new ModelGossip(this);
    long pausedUntil = -1_000;
    int questions;
    int lists;
    List<String> awaited = List.of();

    private final ModelCluster cluster;
    private final long startsAt;
    private final List<Runnable> results = new ArrayList<>();
    private String wayIn = "";
    private long leavesSince = Long.MAX_VALUE;
    private boolean hasEnded;

    ModelNode(ModelCluster cluster, Host host, long uid, long startsAt) {
        this.cluster = cluster;
        this.host = host;
        this.process = new ProcessId(host.address, uid);
        this.startsAt = startsAt;
        Profile profile =
                Profile.of(isController(), host.kind == Kind.REPLICA, host.isInPool ? "general/" + host.name : "");
        this.membership = new NodeMembership(
                new NodeMembership.Identity(process, "akka://swell@", profile),
                cluster.settingsOf(host),
                host.disk,
                this);
        if (host.hasSingletons) {
            membership.protectSingletons(0);
        }
    }

    boolean isController() {
        return host.kind == Kind.CONTROLLER;
    }

    boolean isMember() {
        return !gossip.members.isEmpty();
    }

    boolean listens() {
        return !hasEnded && cluster.now >= startsAt;
    }

    boolean runs() {
        return listens() && cluster.now >= pausedUntil;
    }

    private boolean reaches(ModelNode other) {
        return runs() && other.runs() && cluster.contact(host, other.host) == Contact.SILENT;
    }

    boolean talksTo(ModelNode other) {
        return reaches(other)
                && other.reaches(this)
                && !gossip.quarantined.contains(other)
                && !other.gossip.quarantined.contains(this);
    }

    void end() {
        hasEnded = true;
    }

    void leave() {
        leavesSince = cluster.now;
        gossip.mark(process.address(), Status.LEAVING);
    }

    void tick() {
        boolean hasLeft = leavesSince != Long.MAX_VALUE
                && (!gossip.is(Status.LEAVING) || cluster.now - leavesSince >= SECONDS_TO_LEAVE);
        if (hasLeft || gossip.is(Status.DOWN)) {
            cluster.startAgain(host, !hasLeft);
            return;
        }
        if (isMember()) {
            gossip.tick(cluster.now);
        } else {
            join();
        }
        membership.observe(gossip.view(), millis());
        membership.tick(millis());
        while (!results.isEmpty()) {
            results.remove(0).run();
        }
        for (ModelNode removed : gossip.quarantined) {
            if (reaches(removed)) {
                removed.membership.quarantinedBy(process);
                if (!removed.gossip.quarantined.contains(this) && !gossip.members.containsKey(removed)) {
                    removed.membership.toldOfRemoval(removed.process);
                }
            }
        }
    }

    /** Without seed nodes as Cluster Bootstrap does: the first pod forms a cluster if all answer, and none is in one. */
    private void join() {
        List<ModelNode> known = cluster.nodes()
                .filter(node -> cluster.seeds.isEmpty()
                        || cluster.seeds.contains(node.host.address)
                        || node.host.address.equals(wayIn))
                .filter(ModelNode::listens)
                .toList();
        List<ModelNode> ways = known.stream()
                .filter(node -> node.isMember() && !node.gossip.is(Status.DOWN) && talksTo(node))
                .toList();
        if (!ways.isEmpty()) {
            ModelGossip through = ways.get(cluster.random.nextInt(ways.size())).gossip;
            if (!through.mark(process.address(), Status.DOWN)) {
                through.add(this, Status.JOINING, Integer.MAX_VALUE);
                gossip.take(through, cluster.now);
            }
        } else if (cluster.seeds.isEmpty()
                && known.indexOf(this) == 0
                && known.stream().allMatch(this::talksTo)
                && cluster.now - startsAt >= SECONDS_TO_BOOTSTRAP) {
            formCluster();
        }
    }

    long millis() {
        return cluster.now * 1_000;
    }

    @Override
    public void ask(String node, TellCluster own, long nowMillis) {
        questions++;
        results.add(() -> cluster.at(node)
                .filter(this::talksTo)
                .ifPresent(other -> membership.answered(other.membership.asked(own, nowMillis), nowMillis, nowMillis)));
    }

    @Override
    public void connect(String node) {
        Contact contact = cluster.at(node)
                .map(other -> {
                    Contact network = cluster.contact(host, other.host);
                    return network == Contact.SILENT && !other.listens() ? Contact.REFUSED : network;
                })
                .orElse(Contact.UNREACHABLE);
        results.add(() -> membership.connected(node, contact, millis()));
    }

    @Override
    public void listMachines() {
        results.add(() -> membership.listed(ListedMachines.of(List.of(cluster.cloud.list())), millis()));
    }

    @Override
    public void listHosts() {
        lists++;
        results.add(() -> membership.listedHosts(
                cluster.nodes()
                        .filter(pod -> cluster.seeds.isEmpty())
                        .map(node -> MemberView.hostOf(node.host.address))
                        .collect(Collectors.toSet()),
                millis()));
    }

    @Override
    public void joinThrough(String member) {
        wayIn = member;
    }

    @Override
    public void formCluster() {
        cluster.note(this + " forms a cluster");
        cluster.formed++;
        gossip.add(this, Status.UP, 1);
    }

    @Override
    public void down(String member, Cause cause) {
        cluster.note(this + " downs " + member + ": " + cause);
        cluster.downed.putIfAbsent(MemberView.hostOf(member), cause);
        gossip.mark(member, Status.DOWN);
    }

    @Override
    public void giveUpForOtherCluster(boolean discardsState) {
        cluster.note(this + " gives up for another cluster");
        cluster.removed.add(host.name);
        leave();
    }

    @Override
    public void save(LastCluster last) {
        host.disk = last;
    }

    @Override
    public void warnOfNoFounding(Collection<String> nodes) {
        cluster.note(this + " awaits " + nodes);
        awaited = List.copyOf(nodes);
    }

    @Override
    public void warnOfNoMajority(Collection<String> missing) {
        warnOfNoFounding(missing);
    }

    @Override
    public String toString() {
        return process.toString();
    }
}
