package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import io.swell.Swell;
import io.swell.spring.StartTest.Greeter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

class WebApplicationIT {

    @EnableAutoConfiguration
    @RestController
    static class Web {
        final CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
        final CompletableFuture<Boolean> mayCall = new CompletableFuture<>();
        private final Greeter greeter;

        Web(Greeter greeter) {
            this.greeter = greeter;
        }

        @GetMapping("/late")
        String late() {
            hasBegun.complete(true);
            mayCall.join();
            return greeter.greet("Ada");
        }
    }

    @Test
    void isReadyOnlyInAClusterAndDrainsAfterTheWebServer() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Web.class, StartTest.Hello.class)
                .registerShutdownHook(false)
                .run(
                        "--swell.cluster.join-itself=false",
                        "--management.endpoints.web.exposure.include=health,metrics")) {
            URI server = Applications.webServer(context);
            assertThat(Applications.get(server, "/actuator/health").join().body())
                    .contains(
                            "\"swell\":{\"details\":{\"reason\":\"this node is in no cluster yet; it looks for its seed nodes\"},\"status\":\"OUT_OF_SERVICE\"");
            assertThat(status(server, "/actuator/health/readiness")).isEqualTo(503);
            assertThat(status(server, "/actuator/health/liveness")).isEqualTo(200);

            Cluster cluster = Cluster.get(context.getBean(Swell.class).system());
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            await().atMost(PATIENCE).until(() -> status(server, "/actuator/health/readiness") == 200);
            assertThat(Applications.get(server, "/actuator/health").join().body())
                    .contains("\"swell\":{\"status\":\"UP\"}");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(Applications.get(server, "/actuator/health")
                                    .join()
                                    .body())
                            .contains("\"swellDeployments\":{\"details\":{\"greeter\":\"1 of 1 replicas run"));
            assertThat(status(server, "/actuator/metrics/swell.up")).isEqualTo(200);

            Web web = context.getBean(Web.class);
            CompletableFuture<HttpResponse<String>> late = Applications.get(server, "/late");
            assertThat(web.hasBegun).succeedsWithin(PATIENCE);
            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
            await().atMost(PATIENCE).until(() -> Applications.isFree(server.getPort()));
            web.mayCall.complete(true);

            assertThat(late.join().body()).isEqualTo("Hello, Ada");
            assertThat(closed).succeedsWithin(PATIENCE);
        }
    }

    private static int status(URI server, String path) {
        return Applications.get(server, path).join().statusCode();
    }
}
