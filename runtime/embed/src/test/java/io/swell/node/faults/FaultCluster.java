package io.swell.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import akka.remote.PhiAccrualFailureDetector;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in JVMs of their own on free ports of the loopback interface, all with the one deployment {@code work}: 100 ms
 * per request, a target of two ongoing requests per replica. Delays are short, so that a controller that took missing
 * data for missing load would lower targets within the test. The first node started forms the cluster and gets the
 * controller, if its roles allow. Closing leaves no process behind.
 *
 * <p>Unless a test asks for the shipped timeouts, nodes use the {@link PortDetector}, which has no false alarms, and so can remove a lost node within seconds.
 */
final class FaultCluster implements AutoCloseable {

    /** Much longer than usual, since a busy machine must fail no test. */
    static final Duration LONG = Duration.ofMinutes(3);

    /** Settings for a test that needs Akka's own failure detector. It should add a pause that a busy machine does not reach. */
    static final String HEARTBEATS = "akka.cluster.failure-detector.implementation-class = \""
            + PhiAccrualFailureDetector.class.getName() + "\"\n";

    private static final int MOST_NODES = 10;

    private final String story;
    private String settings;
    /** In order, since the first nodes of a cluster usually have the lowest addresses. */
    private final List<Integer> ports =
            FreePorts.several(MOST_NODES).stream().sorted().toList();

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final NodeClassArchive archive = new NodeClassArchive();
    private int seedNodes;
    private boolean hasShippedTimeouts;
    private List<String> nameFlags = List.of();
    private String classPath = ForkedJvmCommand.testsClassPath();
    private @Nullable TestHosts hosts;

    /**
     * A cluster without nodes.
     *
     * @param settings HOCON that overrides the settings common to these tests
     */
    FaultCluster(String story, String settings) {
        this.story = story;
        this.settings = settings;
    }

    /** Makes the first {@code count} nodes the seed nodes of all; they may be started in any order. */
    FaultCluster withSeedNodes(int count) {
        seedNodes = count;
        return this;
    }

    /** Leaves the failure detector and all times of the membership as users get them. */
    FaultCluster withShippedTimeouts() {
        hasShippedTimeouts = true;
        return this;
    }

    /** Adds HOCON for the next nodes. */
    void addSettings(String more) {
        settings += "\n" + more;
    }

    /** Runs the next nodes from this class path, as with another release of the user's code. */
    void runFrom(String other) {
        classPath = other;
    }

    /** Starts each node on the host with its number, the first one on 0. */
    FaultCluster onHosts(TestHosts made) {
        hosts = made;
        return this;
    }

    /** Calls the nodes {@code host0} and so on. Their JVMs look names up in this file, and cache none for more than a second. */
    FaultCluster withNames(Path hostsFile) {
        nameFlags = List.of("-Djdk.net.hosts.file=" + hostsFile, "-Dsun.net.inetaddr.ttl=1");
        return this;
    }

    NodeProcess start(String name, String roles) {
        return start(name, roles, nodes.size());
    }

    /** Starts a new process for a node whose process has ended. */
    NodeProcess startAgain(NodeProcess ended) {
        return startAgain(ended, "controller, handle, replica");
    }

    NodeProcess startAgain(NodeProcess ended, String roles) {
        return start(ended.name() + "-again", roles, ports.indexOf(ended.port()));
    }

    private NodeProcess start(String name, String roles, int number) {
        String config = """
                akka.remote.artery.canonical { hostname = "%s", port = %d }
                akka.cluster { seed-nodes = [%s], roles = [%s] }
                %s
                swell {
                  cluster.state-folder = null
                  metrics-pusher.interval = 500ms
                  replica-host.resources.cpu = 8
                  deployments.%s {
                    handler = "%s"
                    handler-config.time = 100ms
                    max-ongoing-requests = 3
                    autoscaling {
                      min-replicas = 1, max-replicas = 12
                      target-ongoing-requests = 2
                      look-back-period = 2s, upscale-delay = 500ms, downscale-delay = 1s
                    }
                  }
                }
                %s
                """.formatted(
                        host(number),
                        ports.get(number),
                        seeds(number),
                        roles,
                        hasShippedTimeouts ? "" : timeouts(),
                        FaultNode.DEPLOYMENT,
                        TimedHandler.class.getName(),
                        settings);
        ForkedJvmCommand command = ForkedJvm.of(FaultNode.class, config)
                .jvmFlags("-Xmx192m", FaultNode.nameFlag(name))
                // On a busy machine each hand-over would take the full minute.
                .jvmFlags("-Dswell.replica-host.max-warm-up=5s")
                .jvmFlags(nameFlags.toArray(String[]::new))
                .classPath(classPath)
                .through(hosts == null ? new String[0] : hosts.through(number));
        if (classPath.equals(ForkedJvmCommand.testsClassPath())) {
            archive.addTo(command);
        }
        NodeProcess node = new NodeProcess(name, address(number), command.start(name));
        nodes.add(node);
        return node;
    }

    private static String timeouts() {
        return """
                # Artery quarantines a seed node that starts just as this time ends, and no supervisor restarts it here.
                akka.remote.artery.advanced.handshake-timeout = 10m
                akka.cluster { failure-detector.implementation-class = "%s", seed-node-timeout = 2s }
                swell.cluster.remove-after.dead = 2s
                """.formatted(PortDetector.class.getName());
    }

    private String host(int number) {
        if (!nameFlags.isEmpty()) {
            return "host" + number;
        }
        return hosts == null ? "127.0.0.1" : hosts.address(number);
    }

    private String address(int number) {
        return host(number) + ":" + ports.get(number);
    }

    private String seeds(int number) {
        Stream<String> seeds = seedNodes > 0
                ? IntStream.range(0, seedNodes).mapToObj(this::address)
                // A later node joins through the first of the others that still runs.
                : Stream.concat(
                                nodes.stream()
                                        .filter(node -> node.jvm().isAlive())
                                        .map(NodeProcess::address),
                                Stream.of(address(number)))
                        .limit(1);
        return seeds.map(seed -> "\"akka://swell@" + seed + "\"").collect(Collectors.joining(", "));
    }

    /**
     * Waits until the controller has reports from all these nodes; only then does it spread replicas over all of them.
     * Also waits until they are up. A joining node reports already, but has no vote and gets no state from a controller that leaves.
     */
    void awaitReporting(NodeProcess... nodesWithHandles) {
        for (NodeProcess node : nodesWithHandles) {
            nodesWithHandles[0].awaitStatus(
                    0,
                    "status in which " + node.name() + " reports",
                    LONG,
                    status -> "reporting".equals(status.processes().get(node.address())));
            node.jvm().awaitLine(FaultNode.JOINED, LONG);
        }
    }

    /** Waits until both the target and the running replicas have this number. */
    void awaitReplicas(int replicas, NodeProcess... asked) {
        for (NodeProcess node : asked) {
            node.awaitStatus(
                    node.now(),
                    "status with " + replicas + " replicas",
                    LONG,
                    status -> status.running() == replicas
                            && status.target() == replicas
                            && status.starting() + status.draining() == 0);
        }
    }

    /** Prints measured figures to the output of the test. */
    static void print(String story, String figures) {
        System.out.println("[" + story + "] " + figures);
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.jvm().close());
        nodes.forEach(node -> node.keepOutput(story));
        archive.nodesEnded();
        assertThat(nodes)
                .allSatisfy(node -> assertThat(ProcessHandle.of(node.jvm().pid()))
                        .as("process of " + node.name())
                        .isEmpty());
    }
}
