package io.swell.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.node.management.view.DeploymentsView;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningClusterTest {

    @Test
    void namesTheNodeWithoutWhichAClusterOfTwoEnds() throws IOException {
        String status = "{\"deployments\": [], \"indispensableNodes\": [\"node1:25520\"]}";

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .singleElement()
                .asString()
                .contains("does not survive the loss of node1:25520", "three nodes with the role controller");
    }

    @Test
    void namesTheOnlyControllerOfSeveralNodes() throws IOException {
        String status = "{\"deployments\": [], \"onlyController\": \"node1:25520\"}";

        assertThat(RunningCluster.notes(new JsonMapper().readValue(status, DeploymentsView.class)))
                .singleElement()
                .asString()
                .contains("only node1:25520 has the role controller");
    }

    @Test
    void findsBlockingHandlersMissingRoomAndDifferingNodes() throws IOException {
        String status = """
                {"differingNodes": ["node2:25520"], "deployments": [
                  {"name": "cart", "health": "healthy", "reason": "holds 1"},
                  {"name": "mail", "health": "healthy", "reason": "limited by the handler, which blocks its replica for 70 ms per request"},
                  {"name": "rank", "health": "degraded", "reason": "holds 3", "detail": "2 replicas fit on no node"}]}
                """;

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .satisfiesExactly(
                        line -> assertThat(line).contains("mail", "70 ms", "replica.executor()"),
                        line -> assertThat(line).contains("rank is degraded", "add nodes"),
                        line -> assertThat(line).contains("node2:25520", "the same file"));
    }

    @Test
    void namesUnwatchedAndUnhandledClasses() throws IOException {
        String status = """
                {"deployments": [{"name": "fares", "health": "healthy", "reason":
                  "holds 1; Swell cannot see the replies to shop.Ask (why); 2 messages were unhandled: shop.Ping; sum: 1"}]}
                """;

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .satisfiesExactly(
                        line -> assertThat(line).contains("fares", "shop.Ask (why): name", "withReplyTo"),
                        line -> assertThat(line).contains("fares", "2 messages were unhandled: shop.Ping: let"));
    }

    @Test
    void namesTheClassesOfMessagesThatStayOnTheirNode() throws IOException {
        String status = """
                {"deployments": [{"name": "fares", "health": "healthy", "reason":
                  "holds 1; messages that cannot be sent stay on their node: shop.Scan, shop.Upload; sum: 1"}]}
                """;

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .singleElement()
                .asString()
                .contains("fares", "shop.Scan, shop.Upload: the sender's log says why");
    }

    @Test
    void namesTheBoundThatKeepsCallsWaiting() throws IOException {
        String status = """
                {"deployments": [
                  {"name": "orders", "health": "degraded", "detail": "requests wait longer than they run, at max-replicas", "queued": 20, "reason": "holds 2: sized for 6.3 busy replicas, at max-replicas",
                   "performance": {"waitSeconds": 1.0, "workSeconds": 0.5, "bottleneck": "", "diagnosis": "", "cpuAdvice": ""}},
                  {"name": "cart", "health": "healthy", "queued": 1, "reason": "holds 2: sized for 2.1 busy replicas, at max-replicas",
                   "performance": {"waitSeconds": 0.01, "workSeconds": 0.5, "bottleneck": "", "diagnosis": "", "cpuAdvice": ""}},
                  {"name": "shop", "health": "degraded", "reason": "holds 3",
                   "detail": "1 replica fits on no node: a server has one replica on each node that serves callers"}]}
                """;

        assertThat(RunningCluster.findings(
                        new JsonMapper().findAndRegisterModules().readValue(status, DeploymentsView.class), List.of()))
                .satisfiesExactly(
                        line -> assertThat(line).contains("orders", "max-replicas"),
                        line -> assertThat(line).contains("shop", "max-nodes").doesNotContain("resources"));
    }

    @Test
    void givesTheControllersCureOnceAndNoOtherBesideIt() throws IOException {
        DeploymentsView status = new JsonMapper().findAndRegisterModules().readValue("""
                {"deployments": [{"name": "shop", "health": "degraded", "queued": 20, "reason": "holds 2, at max-replicas",
                  "detail": "requests wait 2 s on average for their node; 1 replica fits on no node: no further node serves callers",
                  "performance": {"waitSeconds": 2, "workSeconds": 0.5, "bottleneck": "", "diagnosis": "", "cpuAdvice": ""},
                  "remedies": {"connections": "10 nodes would open 100",
                    "cures": [{"current": true, "nodesHelp": false, "settings": {}, "sentence": "more nodes do not help"}]}}]}
                """, DeploymentsView.class);

        assertThat(RunningCluster.findings(status, List.of()))
                .singleElement()
                .asString()
                .endsWith("): more nodes do not help");
        assertThat(RunningCluster.notes(status)).containsExactly("shop: 10 nodes would open 100");
    }

    @Test
    void advisesNoNodesForADeploymentThatCrashesThem() throws IOException {
        String status = """
        {"deployments": [{"name": "ocr", "health": "unhealthy", "reason": "holds 1",
          "detail": "crashes nodes: 2 nodes were lost while it started (exit code 134); 1 replica fits on no node"}]}
        """;

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .singleElement()
                .asString()
                .contains("exit code 134", "swell resume ocr")
                .doesNotContain("add nodes");
    }

    @Test
    void advisesNoNodesForAPoolThatNoCodeHasCreated() throws IOException {
        String status = """
        {"deployments": [{"name": "old", "health": "unhealthy", "reason": "holds 1", "detail": "no code has created the pool /old"}]}
        """;

        assertThat(RunningCluster.findings(new JsonMapper().readValue(status, DeploymentsView.class), List.of()))
                .singleElement()
                .asString()
                .contains("/old", "remove its entries")
                .doesNotContain("nodes");
    }

    @Test
    void aPastFindingATipForSavingAndALimitWithinTheGoalAreOnlyNotes() throws IOException {
        DeploymentsView status = new JsonMapper().findAndRegisterModules().readValue("""
                {"deployments": [
                  {"name": "shop", "health": "healthy", "reason": "holds 2",
                   "remedies": {"connections": "", "cures": [{"current": false, "settings": {}, "sentence": "at 07:12 UTC, it was full"}]}},
                  {"name": "mail", "health": "healthy", "reason": "holds 9",
                   "performance": {"waitSeconds": 0, "workSeconds": 1, "bottleneck": "", "diagnosis": "", "cpuAdvice": "", "sizing": {"advice": "saves 4 nodes"}}},
                  {"name": "rank", "health": "healthy", "reason": "holds 1", "lateness": {"requests": 100},
                   "performance": {"waitSeconds": 0, "workSeconds": 1, "bottleneck": "behind-handler", "diagnosis": "heavier", "cpuAdvice": ""}},
                  {"name": "cart", "health": "healthy", "reason": "holds 1",
                   "performance": {"waitSeconds": 2, "workSeconds": 1, "bottleneck": "", "diagnosis": "", "cpuAdvice": "", "sizing": {"advice": "calls queue"}}}]}
                """, DeploymentsView.class);

        assertThat(RunningCluster.findings(status, List.of())).containsExactly("cart: calls queue");
        assertThat(RunningCluster.notes(status))
                .containsExactly(
                        "shop: at 07:12 UTC, it was full",
                        "mail: saves 4 nodes",
                        "rank has a bottleneck (heavier): widen that limit");
    }

    @Test
    void saysWhyWaitsAreNotMeasured() throws IOException {
        String status = """
        {"deployments": [{"name": "mails", "health": "healthy", "reason": "holds 1", "unmeasured": "messages have priorities"}]}
        """;

        assertThat(RunningCluster.notes(new JsonMapper().readValue(status, DeploymentsView.class)))
                .containsExactly("mails: waits are not measured: messages have priorities");
    }
}
