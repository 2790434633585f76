package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode.Answer;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.testsupport.RecordBuilder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Answers of the HTTP endpoint while there is no controller. */
class LastStatusTest {

    private static final String ECHO =
            "swell.deployments.echo { handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1 }";

    private static final DeploymentId ECHO_ID = new DeploymentId("echo");

    @Test
    void readsReturnTheLastStatusWithItsAge() throws Exception {
        try (ManagedNode host = ManagedNode.start(ECHO, "akka.cluster.roles = [controller, handle]")) {
            String seed = host.system().address().toString();
            try (ManagedNode node = ManagedNode.start(
                    ECHO,
                    "akka.cluster { roles = [handle, replica], seed-nodes = [\"" + seed + "\"] }",
                    "swell.management.controller-timeout = 1s")) {
                node.order("/deployments/echo/scale", "{\"replicas\": 2}");
                node.await("/deployments/echo", it -> !it.body().path("order").isNull());
                assertThat(node.get("/deployments").body().has("secondsOld")).isFalse();
                host.system().terminate();
                host.system().getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);

                HttpResponse<String> all =
                        node.sendForText(HttpRequest.newBuilder(node.url().resolve("/deployments")));
                assertThat(all.statusCode()).isEqualTo(200);
                assertThat(all.headers().firstValueAsLong("Age").orElse(-1)).isBetween(0L, 60L);
                Answer one = node.get("/deployments/echo");
                assertThat(one.status()).isEqualTo(200);
                assertThat(one.body().path("secondsOld").isInt()).isTrue();
                assertThat(one.body().path("order").path("replicas").asInt()).isEqualTo(2);

                HttpResponse<String> order =
                        node.sendForText(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/pause"))
                                .POST(HttpRequest.BodyPublishers.noBody()));
                assertThat(order.statusCode()).isEqualTo(503);
                assertThat(order.headers().firstValue("Retry-After")).contains("1");
                assertThat(node.get("/deployments/ghost").status()).isEqualTo(503);
            }
        }
    }

    @Test
    void aRemovedDeploymentIsNotShownFromAnOlderList() {
        DeploymentId removed = new DeploymentId("removed");
        LastStatus last = new LastStatus(() -> 0);
        last.heard(List.of(idle(ECHO_ID), idle(removed)));
        last.heard(removed, Optional.empty());

        assertThat(last.of(removed)).isEmpty();
        assertThat(last.of(ECHO_ID)).isPresent();
        assertThat(last.all().orElseThrow().value()).hasSize(1);
    }

    private static DeploymentStatus idle(DeploymentId name) {
        return RecordBuilder.of(DeploymentStatus.class)
                .with("deployment", name)
                .with("health", Availability.DEPLOYED)
                .build();
    }
}
