package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All slots of a deployment's only replica are taken by requests that never end. */
class HungDeploymentTest {

    /** Answers every request except {@code hang} and {@code block}. */
    public static final class Moody implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) throws InterruptedException {
            if (request.equals("block")) {
                Thread.sleep(Long.MAX_VALUE);
            }
            return request.equals("hang")
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedFuture(request + "!");
        }
    }

    private final ActorSystem<Void> system = NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                    akka.remote.artery.canonical.port = 0
                    akka.coordinated-shutdown.exit-jvm = off
                    swell.controller.start-backoff-min = 50ms
                    swell.deployments.moody {
                      handler = "io.swell.node.HungDeploymentTest$Moody"
                      max-ongoing-requests = 2, abandoned-request-timeout = 1s, graceful-shutdown-timeout = 1s
                      resources.cpu = 0.1
                    }
                    """)));

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hang", "block"})
    void servesAgainAfterAllSlotsWereTakenByHungRequests(String request) throws Exception {
        DeploymentHandle<String, String> moody = Swell.get(system).handle("moody", String.class, String.class);
        assertThat(moody.call("hello").toCompletableFuture().get(30, TimeUnit.SECONDS))
                .isEqualTo("hello!");

        List<CompletableFuture<String>> hung = Stream.of(request, request)
                .map(each -> moody.call(each, Duration.ofMillis(200)).toCompletableFuture())
                .toList();
        hung.forEach(
                each -> assertThatThrownBy(() -> each.get(20, TimeUnit.SECONDS)).hasMessageContaining("within 200 ms"));

        assertThat(moody.call("again", Duration.ofSeconds(20))
                        .toCompletableFuture()
                        .get(30, TimeUnit.SECONDS))
                .isEqualTo("again!");
    }
}
