package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.controller.ControllerHosts;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.pools.PoolGate;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.SeedCommand.Standing;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks and saves the list of controller nodes (the {@link Quorum}), and lets the pools scale ({@link PoolGate}) while
 * {@link Confirmations} prove that a majority of them is present. It belongs to the actor of {@link SeedNodes}, which sends its
 * questions.
 */
final class VoterWatch {

    private static final Logger LOG = LoggerFactory.getLogger(VoterWatch.class);

    /** Nodes that start together, or restart, are not worth a warning. */
    private static final long REPORT_AFTER_MILLIS = 10_000;

    /** The controller's node, and the next in line so that a fail-over need not wait for answers. */
    private static final int PROVING_NODES = 2;

    private static final int MOST_NAMED = 5;
    private static final Set<MemberStatus> LEAVING = Set.of(MemberStatus.leaving(), MemberStatus.exiting());
    private static final Set<MemberStatus> REMOVED = Set.of(MemberStatus.down(), MemberStatus.removed());

    static final String UNCONFIRMED =
            "no node is added or removed until most of the controller nodes have confirmed that they are in this cluster";

    /** @param doubt what holds afterwards */
    private record Proof(long untilMillis, String doubt) {}

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final Address self;
    private final Optional<VotersFile> file;
    private final LongSupplier clock;
    private final Consumer<Downing.Voters<Address>> forDowning;
    private final boolean hasSeeds;
    private final Quorum<Address> quorum;
    private final Confirmations<Address> confirmations;

    /** The controller reads it. */
    private volatile Proof proof = new Proof(Long.MIN_VALUE, UNCONFIRMED);

    private LastCluster<Address> saved;
    private boolean isRemoved;
    private long provedMillis;
    private boolean hasWarned;

    /**
     * @param clock monotonic, in milliseconds
     * @param forDowning told the voters whenever they may have changed
     */
    VoterWatch(
            ActorSystem<?> system,
            List<Address> seeds,
            Optional<VotersFile> voters,
            LongSupplier clock,
            Consumer<Downing.Voters<Address>> forDowning) {
        this.forDowning = forDowning;
        this.hasSeeds = !seeds.isEmpty();
        this.system = system;
        this.cluster = Cluster.get(system);
        this.self = cluster.selfMember().address();
        this.file = voters.filter(any -> !seeds.isEmpty());
        this.clock = clock;
        this.saved = file.map(VotersFile::read).orElse(LastCluster.of(Set.of()));
        this.quorum = new Quorum<>(self, seeds, saved);
        this.confirmations = new Confirmations<>(self);
        this.provedMillis = clock.getAsLong();
        PoolGate.get(system).guardWith(this::doubt);
    }

    private String doubt() {
        Proof latest = proof;
        return clock.getAsLong() < latest.untilMillis() ? "" : latest.doubt();
    }

    LastCluster<Address> memory() {
        return quorum.memory();
    }

    /** For other nodes. */
    Standing standing() {
        return new Standing(
                quorum.hasMajority(),
                memory().lost().stream().map(Address::toString).toList(),
                hasSeeds
                        && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                                .allMatch(member ->
                                        member.hasRole(ControllerSingleton.ROLE) && !member.hasRole("replica")));
    }

    /** Takes in what the list of members may no longer show: why a member has gone. */
    void take(MemberEvent event) {
        Member member = event.member();
        MemberStatus status = event instanceof MemberRemoved removed ? removed.previousStatus() : member.status();
        if (LEAVING.contains(status)) {
            quorum.leaves(member.address());
        } else if (status.equals(MemberStatus.down())
                && member.uniqueAddress().equals(cluster.selfMember().uniqueAddress())) {
            removed();
        }
    }

    /** This node ends because the cluster goes on without it. */
    void removed() {
        isRemoved = true;
        quorum.removed();
        publish();
    }

    /** Takes in the present members. */
    void observe() {
        observe(memory().lost());
    }

    /**
     * A controller node counts once it is up, which takes all members. So nodes that join one side of a partition give it no majority.
     *
     * @param lost nodes that count as missing if they are unreachable
     */
    private void observe(Set<Address> lost) {
        if (isRemoved || !isStaying(cluster.selfMember())) {
            return;
        }
        Set<Member> unreachable = cluster.state().getUnreachable();
        Set<Address> controllers = new HashSet<>();
        Set<Address> downed = new HashSet<>();
        Set<Address> others = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            boolean isLost = lost.contains(member.address()) && unreachable.contains(member);
            if (!member.hasRole(ControllerSingleton.ROLE)) {
                if (isStaying(member)) {
                    others.add(member.address());
                }
            } else if (!isLost && member.status().equals(MemberStatus.up())) {
                controllers.add(member.address());
            } else if (!isLost && member.status().equals(MemberStatus.down())) {
                downed.add(member.address());
            }
        }
        quorum.awaitsRemovalOf(downed);
        quorum.observe(controllers, others);
        // What this node remembers of an earlier cluster must not hide the controller nodes of this one.
        controllers.addAll(quorum.voters());
        forDowning.accept(new Downing.Voters<>(Set.copyOf(controllers), hasSeeds));
        publish();
    }

    private static boolean isStaying(Member member) {
        return !LEAVING.contains(member.status()) && !REMOVED.contains(member.status());
    }

    /** Takes in what another member knows. Only an older one can vouch for the majority: a newcomer may remember no voters at all. */
    void heard(Member other, Standing standing) {
        declare(standing.lost().stream().map(AddressFromURIString::parse).toList());
        if (standing.hasMajority()
                && other.hasRole(ControllerSingleton.ROLE)
                && other.isOlderThan(cluster.selfMember())
                && !quorum.hasMajority()
                && !isRemoved) {
            quorum.rememberPresent();
        }
        observe();
    }

    /** The voters to ask for a confirmation now. To be called every second on a node with pools. */
    List<Address> toAsk() {
        observe();
        List<Address> line =
                ControllerHosts.inOrder(system).stream().map(Member::address).toList();
        int place = line.indexOf(self);
        report(place == 0);
        return place < 0 || place >= PROVING_NODES
                ? List.of()
                : confirmations.toAsk(quorum.present(), clock.getAsLong());
    }

    void confirmed(Address voter, long askedMillis) {
        confirmations.confirmed(voter, askedMillis);
        publish();
    }

    /**
     * Carries out an operator's declaration.
     *
     * @param nodes as {@code host:port}
     * @throws BadInput if one of them is no missing voter; then none is declared lost
     */
    LostNodes declareLost(List<String> nodes) {
        observe();
        Map<String, Address> absent = new HashMap<>();
        Stream<Address> unreachable =
                cluster.state().getUnreachable().stream().map(Member::address).filter(quorum.voters()::contains);
        Stream.of(quorum.missing().stream(), memory().lost().stream(), unreachable)
                .flatMap(some -> some)
                .filter(node -> !node.equals(self))
                .forEach(node -> absent.put(name(node), node));
        String rule = "must be a controller node that is unreachable or missing from this node's cluster ("
                + (absent.isEmpty() ? "there is none" : named(absent.values())) + ")";
        List<String> problems = nodes.stream()
                .filter(node -> !absent.containsKey(node))
                .map(node -> BadInput.describe("node", rule, node))
                .toList();
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        declare(nodes.stream().map(absent::get).toList());
        publish();
        observe();
        return new LostNodes(names(memory().lost()), names(quorum.voters()), quorum.hasMajority());
    }

    private void declare(List<Address> lost) {
        Set<Address> all = new HashSet<>(memory().lost());
        all.addAll(lost);
        observe(all);
        quorum.declareLost(lost);
    }

    private void publish() {
        proof = new Proof(
                isRemoved ? Long.MIN_VALUE : confirmations.provedUntilMillis(quorum),
                quorum.hasMajority() || quorum.missing().isEmpty() ? UNCONFIRMED : withoutMajority());
        LastCluster<Address> memory = memory();
        if (!memory.equals(saved) && cluster.selfMember().hasRole(ControllerSingleton.ROLE)) {
            saved = memory;
            file.ifPresent(voters -> voters.write(memory));
        }
    }

    private String withoutMajority() {
        return "no node is added or removed: this cluster has only %d of the %d controller nodes, and the others may run a second one. Start %s, or run `swell lost` if they are gone for good"
                .formatted(quorum.present().size(), quorum.voters().size(), named(quorum.missing()));
    }

    private void report(boolean runsController) {
        String doubt = runsController ? doubt() : "";
        if (doubt.isEmpty()) {
            if (hasWarned && runsController) {
                LOG.info("Most of the controller nodes are in this cluster; node pools are scaled again.");
            }
            hasWarned = false;
            provedMillis = clock.getAsLong();
        } else if (!hasWarned && clock.getAsLong() - provedMillis >= REPORT_AFTER_MILLIS) {
            hasWarned = true;
            LOG.warn(
                    "Node pools are not scaled without a majority of the controller nodes. Start the missing nodes, or declare them lost with `swell lost`. why={}",
                    doubt);
        }
    }

    private static String named(Collection<Address> nodes) {
        String first = names(nodes).stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return nodes.size() > MOST_NAMED ? first + " and " + (nodes.size() - MOST_NAMED) + " more" : first;
    }

    private static List<String> names(Collection<Address> nodes) {
        return nodes.stream().map(VoterWatch::name).sorted().toList();
    }

    private static String name(Address node) {
        return ProcessId.of(node.toString(), 0).address();
    }
}
