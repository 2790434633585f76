package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.node.management.ManagedNode.Answer;
import io.swell.server.NamedPool;
import io.swell.server.ServerLoad;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/** The number that KEDA reads from any node. */
class WantedNodesTest {

    private static final String WANTED = "/deployments/shop/wanted";
    private static final String NODE = """
            swell.cluster.state-folder = null
            swell.management.controller-timeout = 1s
            swell.deployments.shop { server = true, autoscaling { max-replicas = 5, slo.wait = 1s, recommend-only = true } }
            """;

    @Test
    void aFailOverDoesNotRaiseTheNumberAndWithoutAControllerThereIsNone() throws Exception {
        try (ManagedNode first = serving("");
                ManagedNode second = serving(seed(first));
                ManagedNode asked = serving(seed(first) + "akka.cluster.roles = [handle, replica]")) {
            patiently().until(() -> isUp(second) && isUp(asked));
            patiently()
                    .until(() ->
                            asked.get("/deployments/shop").body().path("target").asInt() == 3);
            assertThat(wanted(asked)).isEqualTo(1);
            asked.await("/deployments/other/wanted", answer -> answer.status() == 404);

            stop(first);
            assertThat(wanted(asked)).isEqualTo(1);

            stop(second);
            assertThat(asked.get("/deployments/shop").status())
                    .as("the earlier status")
                    .isEqualTo(200);
            assertThat(asked.get(WANTED).status()).isEqualTo(503);
        }
    }

    @Test
    void maxConnectionsLimitsTheNumberInRouteStatusAndReason() throws Exception {
        try (ManagedNode first = ManagedNode.start(
                        NODE, "swell.deployments.shop.autoscaling { min-replicas = 5, max-connections = 65 }");
                ManagedNode asked = serving(seed(first) + "akka.cluster.roles = [handle, replica]")) {
            NamedPool.ofDatabase("size", () -> new ServerLoad.Usage(10, 0, 0))
                    .addTo(asked.swell().server("shop"));

            patiently().untilAsserted(() -> {
                assertThat(wanted(asked)).isEqualTo(3);
                JsonNode status = asked.get("/deployments/shop").body();
                assertThat(status.path("reason").asText()).startsWith("would run 3: limited to 3 by max-connections");
                assertThat(status.at("/remedies/connections").asText()).contains("allows 3 nodes", "up to 60");
            });
        }
    }

    /** Closing fails after 30 s, which is half of {@code replacement-timeout}. */
    @Test
    void aLeavingNodeWaitsForNoReplacementOnANodeThatHasNotConnectedItsServer() {
        try (ManagedNode idle = ManagedNode.start(NODE)) {
            try (ManagedNode leaving = serving(seed(idle) + "akka.cluster.roles = [handle, replica]")) {
                patiently().until(() -> isUp(leaving) && running(idle) > 0);
            }
            patiently().until(() -> running(idle) == 0);

            idle.swell().server("shop");
            patiently().until(() -> running(idle) == 1);
        }
    }

    private static int running(ManagedNode node) throws Exception {
        return node.get("/deployments/shop").body().at("/observed/running").asInt(-1);
    }

    private static ManagedNode serving(String settings) {
        ManagedNode node = ManagedNode.start(NODE, settings);
        node.swell().server("shop");
        return node;
    }

    private static String seed(ManagedNode node) {
        return "akka.cluster.seed-nodes = [\"%s\"]%n"
                .formatted(Cluster.get(node.system()).selfMember().address());
    }

    private static boolean isUp(ManagedNode node) {
        return Cluster.get(node.system()).selfMember().status().equals(MemberStatus.up());
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2));
    }

    private static void stop(ManagedNode node) {
        node.close();
    }

    private static int wanted(ManagedNode node) {
        Answer answer = patiently().until(() -> node.get(WANTED), it -> it.status() == 200);
        return answer.body().path("nodes").asInt();
    }
}
