package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.node.faults.TestHosts.Firewall;
import io.swell.node.faults.TestHosts.Part;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three controller nodes and the machine of a pool, on hosts of their own. */
class OneClusterIT {

    private static final String CALL = "the provider is to ";
    private static final String CONTROLLER = "controller, handle";

    /** The number of its host, after those of the controller nodes. */
    private static final int MACHINE = 3;

    /** Lists the machine that the test starts, and prints each change. */
    public static final class OneMachine implements NodeProvider {

        public OneMachine(NodePoolConfig pool) {}

        @Override
        public NodeListing list() {

            return new NodeListing(1, List.of(new NodeListing.Node("machine", NodeListing.State.RUNNING)));
        }

        @Override
        public void growTo(int count) {
            System.out.println(CALL + "grow to " + count);
        }

        @Override
        public void remove(String id) {
            System.out.println(CALL + "remove " + id);
        }
    }

    @TempDir
    private Path folder;

    @BeforeEach
    void needsHosts() {
        assumeTrue(TestHosts.canHaveFirewalls(), "skipped: needs root and the programs ip and nft");
    }

    @Test
    void aNodeThatRestartsBehindARejectingFirewallFormsNoSecondCluster() {
        try (TestHosts hosts = new TestHosts();
                FaultCluster cluster = new FaultCluster("rejecting-firewall", pool())) {
            List<NodeProcess> nodes = startWithPool(cluster, hosts);
            NodeProcess second = nodes.get(1);
            NodeProcess third = nodes.get(2);

            nodes.get(0).jvm().close(); // before it could learn that the cluster goes on without it
            hosts.firewall(0, Firewall.REJECTS);
            NodeProcess alone = cluster.startAgain(nodes.get(0), CONTROLLER);

            assertThat(alone.jvm().awaitLine("Forms no cluster", LONG)).contains("swell lost", second.address());
            assertThat(alone.jvm().output().all()).noneMatch(line -> line.contains(CALL) || line.contains("forms one"));
            cluster.awaitReplicas(1, second, third);
            assertThat(nodes.get(MACHINE).hasRunningReplicas()).isTrue();
            assertThat(nodes).noneMatch(OneClusterIT::hasRemoved);
        }
    }

    @Test
    void aNameJoinsAgainWithAnotherAddress() throws IOException {
        Path names = folder.resolve("hosts");
        // Artery closes the connections itself if the new node starts some seconds after the old one was removed.
        String settings = "akka.remote.artery.advanced.stop-quarantined-after-idle = 10m";
        try (TestHosts hosts = new TestHosts();
                FaultCluster cluster = new FaultCluster("moved-name", settings)
                        .withNames(names)
                        .onHosts(hosts)) {
            hosts.add(0, Part.ONE);
            hosts.add(1, Part.ONE);
            Files.write(names, List.of(hosts.address(0) + " host0", hosts.address(1) + " host1"));
            NodeProcess staying = cluster.start("staying", "controller, handle, replica");
            NodeProcess old = cluster.start("old", "handle");
            cluster.awaitReporting(staying, old);
            cluster.awaitReplicas(1, old);
            old.load(1);
            old.awaitPulse(
                    0, "seconds of calls, in which its name was resolved", LONG, pulse -> pulse.completed() > 40);

            hosts.replace(1, 2);
            old.jvm().close();
            Files.write(names, List.of(hosts.address(0) + " host0", hosts.address(1) + " host1"));
            NodeProcess replacement = cluster.startAgain(old, "handle");

            staying.jvm().awaitLine("A node's name has another address; connecting", LONG);
            replacement.load(1);
            replacement.awaitServedBy(staying);
        }
    }

    /**
     * {@code -Dpartitions.runs=10} plays so many seeds one after another, from {@code partitions.first} on. Each takes minutes. A fault
     * concerns one controller node, so the machine always belongs to a majority.
     */
    @Test
    void randomFaultsEndNoMachineAndLeaveOneCluster() {
        int runs = Integer.getInteger("partitions.runs", 0);
        assumeTrue(runs > 0, "skipped: needs -Dpartitions.runs");
        try (TestHosts hosts = new TestHosts();
                FaultCluster cluster = new FaultCluster("random-faults", pool())) {
            List<NodeProcess> nodes = startWithPool(cluster, hosts);
            int first = Integer.getInteger("partitions.first", 1);
            for (int seed = first; seed < first + runs; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                int number = random.nextBoolean() ? 0 : random.nextInt(MACHINE);
                Firewall firewall = List.of(Firewall.DROPS, Firewall.REJECTS, Firewall.ONE_WAY)
                        .get(random.nextInt(3));
                boolean isKilled = random.nextBoolean();
                boolean startsSlowly = random.nextBoolean();
                String story = "seed %d: node %d, firewall %s, killed %s, slow start %s"
                        .formatted(seed, number, firewall, isKilled, startsSlowly);
                FaultCluster.print("random-faults", story);

                NodeProcess before = nodes.get(number);
                if (isKilled) {
                    before.jvm().close();
                }
                hosts.firewall(number, firewall);
                NodeProcess witness = nodes.get((number + 1) % MACHINE);
                witness.awaitStatus(
                        witness.now(),
                        "status without it",
                        LONG,
                        status -> !status.processes().containsKey(before.address()));
                before.jvm().close();
                NodeProcess again = cluster.startAgain(before, CONTROLLER);
                if (startsSlowly) {
                    again.jvm().awaitLine("its first line", LONG, line -> true);
                    again.jvm().freeze();
                    CompletableFuture.runAsync(
                                    again.jvm()::thaw, CompletableFuture.delayedExecutor(6, TimeUnit.SECONDS))
                            .join();
                }
                again.jvm()
                        .awaitLine(
                                "what it does alone",
                                LONG,
                                line -> line.contains(number == 0 ? "Forms no cluster" : "This node is in no cluster")
                                        || line.contains("Node pools are not scaled")
                                        || line.contains(CALL));
                assertThat(again.jvm().output().all()).as(story).noneMatch(line -> line.contains(CALL));
                hosts.firewall(number, Firewall.OPEN);
                if (again.jvm().output().all().stream().anyMatch(line -> line.contains("this node forms one"))) {
                    again.jvm().awaitExit(LONG);
                    again = cluster.startAgain(before, CONTROLLER);
                }
                nodes.set(number, again);

                cluster.awaitReporting(again, nodes.get(0), nodes.get(1), nodes.get(2));
                cluster.awaitReplicas(1, nodes.get(0), nodes.get(1), nodes.get(2));
                assertThat(nodes)
                        .as(story)
                        .allMatch(node -> node.jvm().isAlive())
                        .noneMatch(OneClusterIT::hasRemoved);
                assertThat(hasRemoved(before)).as(story).isFalse();
                FaultCluster.print("random-faults", "seed " + seed + ": one cluster, and the machine runs");
            }
        }
    }

    private String pool() {
        return """
                swell.cluster.state-folder = "%s"
                swell.node-pools.general { provider = "%s", resources.cpu = 8, max-nodes = 2, spare = 0 }
                """.formatted(folder, OneMachine.class.getName());
    }

    /** Returns the controller nodes, and the machine last. */
    private static List<NodeProcess> startWithPool(FaultCluster cluster, TestHosts hosts) {
        cluster.withSeedNodes(MACHINE).onHosts(hosts);
        List<NodeProcess> nodes = new ArrayList<>();
        for (int number = 0; number < MACHINE; number++) {
            hosts.add(number, Part.ONE);
            nodes.add(cluster.start("controller" + number, CONTROLLER));
        }
        hosts.add(MACHINE, Part.ONE);
        cluster.addSettings("swell.replica-host { pool = general, node-id = machine }");
        nodes.add(cluster.start("machine", "replica"));
        cluster.addSettings("swell.replica-host { pool = \"\", node-id = \"\" }");
        cluster.awaitReporting(nodes.get(1), nodes.get(0), nodes.get(2));
        cluster.awaitReplicas(1, nodes.get(1));
        return nodes;
    }

    private static boolean hasRemoved(NodeProcess node) {
        return node.jvm().output().all().stream().anyMatch(line -> line.contains(CALL + "remove"));
    }
}
