package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RejoiningProcessesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    public record Place(long pid, String address, long uid) {}

    public static final class Where implements RequestHandler<String, Place> {

        private final CompletableFuture<Place> place = new CompletableFuture<>();

        @Override
        public CompletionStage<Void> start(ReplicaContext replica) {
            var self = Cluster.get(replica.system()).selfUniqueAddress();
            place.complete(
                    new Place(ProcessHandle.current().pid(), self.address().toString(), self.longUid()));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Place> handle(String request, RequestContext context) {
            return place;
        }
    }

    @Test
    void aProcessOfAPoolOutlivesItsOwnRemovalAndThatOfItsParent() {
        Place first;
        try (Swell parent = Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical.port = %d
                        swell.cluster.state-folder = null
                        akka.coordinated-shutdown.exit-jvm = off
                        akka.cluster.roles = [controller, handle]
                        swell.deployments.where.handler = "io.swell.node.providers.RejoiningProcessesIT$Where"
                        swell.node-pools.general { resources.cpu = 1, max-nodes = 1 }
                        """.formatted(FreePorts.one())))
                .start()) {
            DeploymentHandle<String, Place> where = parent.handle("where", String.class, Place.class);
            first = where.call("", PATIENCE).toCompletableFuture().join();
            Address member = AddressFromURIString.parse(first.address());

            Cluster.get(parent.currentSystem()).down(member);

            Place second = placeAfter(first, where);
            assertThat(second.pid()).isEqualTo(first.pid());

            Cluster.get(parent.currentSystem()).down(parent.currentSystem().address());

            assertThat(placeAfter(second, where).pid()).isEqualTo(first.pid());
        }
        await().atMost(PATIENCE).until(() -> ProcessHandle.of(first.pid()).isEmpty());
    }

    private static Place placeAfter(Place former, DeploymentHandle<String, Place> where) {
        return await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> where.call("").toCompletableFuture().join(), place -> !place.equals(former));
    }
}
