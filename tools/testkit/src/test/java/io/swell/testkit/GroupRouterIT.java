package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Takes the {@link TicketOffice} through an ordinary day, on three JVMs with the README's settings. No call may be retried. */
class GroupRouterIT {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String SETTINGS = """
            swell.deployments.fares { max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms } }
            swell.deployments.routed { max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms } }
            akka.actor.serialization-bindings { "io.swell.testkit.TicketOffice$Command" = jackson-cbor }
            akka.cluster.seed-nodes = %s
            akka.remote.artery.canonical.port = %d
            """;

    private static final String SWELL_NODE = """
            include "swell-node.conf"
            office { swell = on, changes-over = off }
            """;

    /** A cluster that runs already. The long times are for a busy machine. */
    private static final String BEFORE = """
            akka { actor.provider = cluster, coordinated-shutdown.exit-jvm = on, remote.artery.canonical.hostname = "127.0.0.1" }
            akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
            akka { logger-startup-timeout = 2m, actor.creation-timeout = 2m, remote.artery.bind.bind-timeout = 2m }
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 30s
            office.swell = off
            """;

    private static final String AFTER = BEFORE + """
            include "swell-cluster.conf"
            office { swell = on, changes-over = on }
            """;

    private final List<Integer> ports = FreePorts.several(3);
    private final List<ForkedJvm> started = new ArrayList<>();
    private final List<ForkedJvm> withoutSwell = new ArrayList<>();

    @TempDir
    private Path state;

    @AfterEach
    void keepTheLogs(TestInfo test) throws IOException {
        started.forEach(ForkedJvm::close);
        Path logs = Files.createDirectories(Path.of(
                "target", "group-router", test.getTestMethod().orElseThrow().getName()));
        for (ForkedJvm node : started) {
            Files.write(
                    logs.resolve(started.indexOf(node) + ".log"), node.output().all());
        }
    }

    @Test
    void swellLosesNothingThatAGroupRouterDelivers() {
        ports.forEach(this::start);
        awaitAllCallers();

        for (int node = 0; node < ports.size(); node++) {
            stop("a rolling restart", List.of(started.get(node)));
            start(ports.get(node));
            awaitAllCallers();
        }
        assertThat(Stream.of("entity", "singleton"))
                .allMatch(caller -> count("handle answered stopping " + caller) > 0
                        && count("swell answered stopping " + caller) > 0);

        ForkedJvm any = running().get(0);
        for (String replicas : List.of("3", "1")) {
            any.send(replicas);
            any.awaitLine("replicas: " + replicas, PATIENCE);
            awaitAllCallers();
        }

        int crashes = 40; // more than a new replica has slots
        Stream.generate(() -> "crash").limit(crashes).forEach(any::send);
        await().atMost(PATIENCE)
                .until(() -> count("handle failed crash") + count("swell failed crash") == 2L * crashes);
        awaitAllCallers();

        stop("a downscale, restarts of the replica and a stop of all nodes", running());
        assertThat(state.resolve("node-" + ports.get(0) + ".voters"))
                .content()
                .doesNotContainPattern("singletons(?! stopped)");

        ports.subList(0, 2).forEach(this::start);
        awaitAllCallers();
        stop("a restart with fewer nodes", running());
        assertThatAllTicketsArePunchedOnce();
    }

    @Test
    void aChangeOverInEachDirectionLosesNothing() {
        List<Integer> two = ports.subList(0, 2);
        two.forEach(port -> start(port, BEFORE, two.subList(0, 1)));
        awaitAllCallers();

        for (String version : List.of(AFTER, BEFORE)) {
            for (int port : two) {
                stop(
                        version.equals(AFTER) ? "the change-over" : "the way back",
                        running().subList(0, 1));
                // With itself as the first seed, a slow node would found a second cluster.
                ForkedJvm next = start(
                        port,
                        version,
                        two.stream().filter(other -> other != port).toList());
                if (version.equals(AFTER)) {
                    next.send("1");
                    next.awaitLine("replicas: 1", PATIENCE);
                }
                awaitAllCallers();
                if (port == two.get(0) && version.equals(AFTER)) {
                    awaitPunch(running().get(0), next);
                } else if (port == two.get(0)) {
                    awaitPunch(next, running().get(0));
                }
            }
        }
        await().atMost(Duration.ofMinutes(1)).untilAsserted(this::assertThatAllTicketsArePunchedOnce);
    }

    private static void awaitPunch(ForkedJvm sender, ForkedJvm receiver) {
        await("a ticket of the old version at a replica")
                .atMost(PATIENCE)
                .until(() ->
                        lines(receiver, "swell punched ").stream().anyMatch(it -> it.endsWith(" of " + sender.pid())));
    }

    private void assertThatAllTicketsArePunchedOnce() {
        Set<String> lost = new TreeSet<>(all("router punched "));
        assertThat(all("swell punched ")).doesNotHaveDuplicates();
        assertThat(lost).isNotEmpty();
        all("swell punched ").forEach(lost::remove);
        assertThat(lost).as("tickets that only the group router delivered").isEmpty();
        for (String outcome :
                List.of("router answered", "handle answered", "swell answered", "router punched", "swell punched")) {
            System.out.println(outcome + ": " + count(outcome));
        }
    }

    private void start(int port) {
        start(port, SWELL_NODE, ports);
    }

    private ForkedJvm start(int port, String version, List<Integer> seedPorts) {
        List<String> seeds = seedPorts.stream()
                .map(seed -> "\"akka://office@127.0.0.1:" + seed + "\"")
                .toList();
        ForkedJvm node = ForkedJvm.of(TicketOffice.class, version + SETTINGS.formatted(seeds, port))
                .jvmFlags("-Dswell.cluster.state-folder=" + state)
                .start("node " + started.size());
        started.add(node);
        if (version.equals(BEFORE)) {
            withoutSwell.add(node);
        }
        return node;
    }

    /** Judges all calls that these nodes have ever made. One without any outcome counts as failed. */
    private void stop(String story, List<ForkedJvm> nodes) {
        nodes.forEach(ForkedJvm::terminate);
        for (ForkedJvm node : nodes) {
            node.awaitExit(PATIENCE);
            for (String way : withoutSwell.contains(node) ? List.of("swell") : List.of("swell", "handle")) {
                List<String> lost = new ArrayList<>(lines(node, "router answered "));
                lost.removeAll(lines(node, way + " answered "));
                assertThat(lost)
                        .as(
                                "calls that %s did not answer in %s; failures: %s",
                                way, story, lines(node, way + " failed "))
                        .isEmpty();
            }
        }
    }

    /** Until each node calls, and each kind of caller has had further answers in each way. */
    private void awaitAllCallers() {
        running().forEach(node -> node.awaitLine("swell answered stream", PATIENCE));
        for (String way : withoutSwell.isEmpty() ? List.of("router", "handle", "swell") : List.of("router", "swell")) {
            for (String caller : List.of("entity", "singleton", "stream")) {
                String answer = way + " answered " + caller;
                long before = count(answer);
                await(answer).atMost(PATIENCE).until(() -> count(answer) > before + 2);
            }
        }
    }

    private List<ForkedJvm> running() {
        return started.stream().filter(ForkedJvm::isAlive).toList();
    }

    private long count(String prefix) {
        return all(prefix).size();
    }

    private List<String> all(String prefix) {
        return started.stream().flatMap(node -> lines(node, prefix).stream()).toList();
    }

    private static List<String> lines(ForkedJvm node, String prefix) {
        return node.output().all().stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
