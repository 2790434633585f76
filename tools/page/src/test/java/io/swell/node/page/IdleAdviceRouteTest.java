package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class IdleAdviceRouteTest {

    @Test
    void namesTheDeploymentsOfARunningClusterThatKeepAnUnusedReplica() throws Exception {
        PageNode node = new PageNode("""
                swell.node-pools.general { provider = external, resources { cpu = 4, memory = 4MiB }, max-nodes = 2 }
                swell.deployment-defaults { handler = "io.swell.node.page.PagePartTest$Echo", resources { cpu = 0.1, memory = 1MiB } }
                swell.deployments {
                  unused.autoscaling.min-replicas = 1
                  asleep.autoscaling.min-replicas = 0
                  fixed.replicas = 1
                }
                """);
        try {
            node.awaitController();
            JsonNode advice;
            do { // the node holds each request for some seconds
                HttpResponse<String> response = node.post("/page/idle-advice", "{}");
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                advice = new JsonMapper().readTree(response.body());
            } while (advice.path("searching").asBoolean());

            assertThat(advice.findValuesAsText("deployment")).containsExactly("unused");
            assertThat(advice.at("/pools/0/deployments/0/freedNodes").asDouble())
                    .isEqualTo(0.25);
        } finally {
            node.close();
        }
    }
}
