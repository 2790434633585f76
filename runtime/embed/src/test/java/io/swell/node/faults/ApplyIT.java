package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.node.faults.Line.Pulse;
import io.swell.node.faults.Line.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deployments are added, changed, tried as canaries and removed in three JVMs under load; then all JVMs are killed. */
class ApplyIT {

    private static final String ALL_ROLES = "controller, handle, replica";
    private static final String WORK = "work";
    private static final String ADDED = "added";
    private static final int REPLICAS = 4;
    private static final double CANARY = 0.1;

    @TempDir
    private Path folder;

    @Test
    void changesToDeploymentsFailNoRequestAndSurviveAFullRestart() {
        String settings = "swell { cluster.state-folder = \"" + folder
                + "\", management { enabled = true, port = 0, controller-timeout = 30s } }";
        try (FaultCluster cluster = new FaultCluster("apply", settings).withSeedNodes(3)) {
            List<NodeProcess> nodes = List.of(
                    cluster.start("first", ALL_ROLES),
                    cluster.start("second", ALL_ROLES),
                    cluster.start("third", ALL_ROLES));
            NodeProcess caller = nodes.get(2);
            cluster.awaitReporting(caller, nodes.get(0), nodes.get(1));
            cluster.awaitReplicas(1, caller);
            apply(caller, WORK, "", "100ms", 0);
            await(caller, WORK, ApplyIT::isReady);
            caller.load(10);

            addsAndWidens(nodes, caller);
            replacesWhileCalled(nodes, caller);
            JsonNode removed = caller.ask("DELETE", "/deployments/" + ADDED + "?version=1", "");
            assertThat(removed.path("outcome").asText()).as(removed.toString()).isEqualTo("removed");
            nodes.forEach(node -> await(node, ADDED, it -> it.has("error")));
            takesBackAFailingCanary(caller);
            long harmed = failed(caller);
            passesASoundCanary(caller);
            long version = await(caller, WORK, ApplyIT::isReady)
                    .path("applied")
                    .path("version")
                    .asLong();
            assertThat(failed(caller)).isEqualTo(harmed);

            nodes.get(0).awaitKept(folder, "\"version\":" + version + ",");
            nodes.get(1).awaitKept(folder, "\"version\":" + version + ",");
            nodes.forEach(node -> node.jvm().kill());
            NodeProcess again = cluster.startAgain(nodes.get(1));
            cluster.startAgain(nodes.get(0));
            JsonNode work = await(again, WORK, ApplyIT::isReady);
            assertThat(work.path("applied").path("version").asLong()).isEqualTo(version);
            assertThat(ask(again, ADDED).path("error").asText()).contains("no deployment has the name");
        }
    }

    /** Neither a new deployment nor a higher maximum restarts a running replica. */
    private static void addsAndWidens(List<NodeProcess> nodes, NodeProcess caller) {
        Set<String> before = replicas(nodes);
        long begun = System.currentTimeMillis();
        apply(caller, ADDED, "", "100ms", 0);
        nodes.forEach(node -> await(node, ADDED, ApplyIT::isReady));
        print("added and seen from every node after " + (System.currentTimeMillis() - begun) + " ms");
        caller.ask("PUT", "/deployments/" + WORK, configuration("100ms", 0).replace(":12", ":20"));
        nodes.forEach(node ->
                await(node, WORK, it -> it.path("applied").path("version").asInt() == 2));
        assertThat(replicas(nodes)).hasSize(before.size() + REPLICAS).containsAll(before);
    }

    private static void replacesWhileCalled(List<NodeProcess> nodes, NodeProcess caller) {
        int before = replicas(nodes).size();
        int from = caller.now();
        long begun = System.currentTimeMillis();
        apply(caller, WORK, "", "90ms", 0);
        await(caller, WORK, it -> replicas(nodes).size() == before + REPLICAS && isReady(it));
        print("another version under load after " + (System.currentTimeMillis() - begun) + " ms");
        assertThat(caller.statuses(from))
                .extracting(Status::running)
                .isNotEmpty()
                .allMatch(running -> running >= REPLICAS);
        assertThat(failed(caller)).isZero();
    }

    private static void takesBackAFailingCanary(NodeProcess caller) {
        long calls = pulse(caller).completed();
        apply(caller, WORK, "?for=60s&canary=" + CANARY, "90ms", 0.3);
        JsonNode back = await(caller, WORK, it -> trial(it).equals("failed"));
        print("taken back: " + back.path("applied"));
        await(caller, WORK, ApplyIT::isReady);
        Pulse after = pulse(caller);
        long most = Math.round(CANARY * (after.completed() + after.failed() - calls)) + 1;
        assertThat(after.failed()).isBetween(1L, most);
        assertThat(back.path("applied").path("why").asText()).contains("calls to the new configuration failed");
    }

    /** On a slow machine a short trial gets too few calls for a verdict. Then it gets more time, as its message advises. */
    private static void passesASoundCanary(NodeProcess caller) {
        JsonNode ended;
        long seconds = 3;
        do {
            apply(caller, WORK, "?for=" + seconds + "s&canary=0.3", "80ms", 0);
            ended = await(caller, WORK, it -> Set.of("passed", "failed").contains(trial(it)));
            seconds *= 3;
        } while (ended.path("applied").path("why").asText().contains("give it more time")
                && seconds < LONG.toSeconds());
        print("completed: " + ended.path("applied"));
        assertThat(trial(ended)).as(ended.toString()).isEqualTo("passed");
    }

    private static void apply(NodeProcess node, String deployment, String query, String time, double failures) {
        JsonNode answer = node.ask("PUT", "/deployments/" + deployment + query, configuration(time, failures));
        assertThat(answer.has("error")).as(answer.toString()).isFalse();
    }

    private static String configuration(String time, double failures) {
        return """
                {"handler": "%s", "handler-config": {"time": "%s", "failures": %s}, "resources": {"cpu": 0.5},
                 "autoscaling": {"min-replicas": %d, "max-replicas":12, "target-ongoing-requests": 5}}
                """.formatted(TimedHandler.class.getName(), time, failures, REPLICAS);
    }

    private static JsonNode ask(NodeProcess node, String deployment) {
        return node.ask("GET", "/deployments/" + deployment, "");
    }

    private static JsonNode await(NodeProcess node, String deployment, Predicate<JsonNode> wanted) {
        long endNanos = System.nanoTime() + LONG.toNanos();
        JsonNode latest = ask(node, deployment);
        while (!wanted.test(latest)) {
            assertThat(System.nanoTime() - endNanos).as(latest.toString()).isNegative();
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            latest = ask(node, deployment);
        }
        return latest;
    }

    private static boolean isReady(JsonNode deployment) {
        JsonNode observed = deployment.path("observed");
        return observed.path("running").asInt() == REPLICAS
                && observed.path("starting").asInt() + observed.path("draining").asInt() == 0
                && deployment.path("detail").asText().isEmpty();
    }

    private static String trial(JsonNode deployment) {
        return deployment.path("applied").path("trial").asText();
    }

    private static Set<String> replicas(List<NodeProcess> nodes) {
        return nodes.stream().flatMap(node -> node.replicas().stream()).collect(Collectors.toSet());
    }

    private static long failed(NodeProcess caller) {
        return pulse(caller).failed();
    }

    /** The next pulse that the node prints. */
    private static Pulse pulse(NodeProcess caller) {
        return caller.awaitPulse(caller.now(), "pulse", LONG, pulse -> true);
    }

    private static void print(String figures) {
        FaultCluster.print("apply", figures);
    }
}
