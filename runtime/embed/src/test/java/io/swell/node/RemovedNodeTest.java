package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RemovedNodeTest {

    private static final CountDownLatch WORKS = new CountDownLatch(1);

    /** Never answers. */
    public static final class Endless implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            WORKS.countDown();
            return new CompletableFuture<>();
        }
    }

    @Test
    void aDownedNodeShutsDownWithoutWaitingForRequests() throws Exception {
        ActorSystem<Void> system = NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                                akka.remote.artery.canonical.port = 0
                                akka.coordinated-shutdown.exit-jvm = off
                                swell.deployments.endless {
                                  handler = "io.swell.node.RemovedNodeTest$Endless"
                                  graceful-shutdown-timeout = 10m
                                }
                                """)));
        CompletableFuture<String> call = Swell.get(system)
                .handle("endless", String.class, String.class)
                .call("work")
                .toCompletableFuture();
        assertThat(WORKS.await(30, TimeUnit.SECONDS)).isTrue();

        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());

        system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        // The handle's thread completes the future after the handle has stopped, so the system may end first.
        assertThat(call)
                .failsWithin(30, TimeUnit.SECONDS)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(RequestFailure.class);
    }
}
