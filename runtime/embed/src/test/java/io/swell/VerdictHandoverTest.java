package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.controller.LocalController;
import io.swell.controller.saved.ControllerData;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ServerStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

/** A rollout of identical nodes without a state folder. */
class VerdictHandoverTest {

    private static final String NODE = """
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            swell.cluster.state-folder = null
            swell.deployments.shop { server = true, autoscaling { max-replicas = 5, slo.wait = 1s, recommend-only = true } }
            """;

    @Test
    void theNewNodeContinuesTheVerdictOfTheOld() {
        MeterRegistry meters = new SimpleMeterRegistry();
        try (Swell old = Swell.node(ConfigFactory.parseString(NODE)).start()) {
            var load = old.server("shop");
            eventually(() -> {
                load.begin(() -> "GET /", null).ended(null);
                assertThat(requests(old)).isPositive();
                assertThat(shop(old).reason())
                        .startsWith("would run")
                        .contains("a node starts in")
                        .doesNotContain("replica");
            });
            String seed = "akka.cluster.seed-nodes = [\"%s\"]"
                    .formatted(Cluster.get(old.currentSystem()).selfMember().address());
            try (Swell next = Swell.node(ConfigFactory.parseString(NODE + seed))
                    .metrics(meters)
                    .start()) {
                next.server("shop");
                eventually(() -> assertThat(shop(next).running()).isEqualTo(2));
                eventually(() -> assertThat(
                                Cluster.get(next.currentSystem()).selfMember().status())
                        .isEqualTo(MemberStatus.up()));
                long counted = requests(next);

                delayLastWrite(old);
                stop(old);

                eventually(() -> assertThat(
                                meters.get("swell.verdict.requests").gauge().value())
                        .isGreaterThanOrEqualTo((double) counted));
            }
        }
    }

    @Test
    void countsTheRequestsFromBeforeTheNodeHadAController() {
        try (Swell node = Swell.node(ConfigFactory.parseString(NODE + "swell.cluster.join-itself = false"))
                .start()) {
            for (int i = 0; i < 7; i++) {
                node.server("shop").begin(() -> "GET /", null).ended(null);
            }

            Cluster cluster = Cluster.get(node.currentSystem());
            cluster.manager().tell(Join.create(cluster.selfMember().address()));

            eventually(() -> assertThat(requests(node)).isEqualTo(7));
        }
    }

    /** As busy CPUs do. It holds only the replicator's typed front, which the reads of other nodes do not pass. */
    private static void delayLastWrite(Swell node) {
        var front = (ActorRefWithCell)
                Adapter.toClassic(ControllerData.get(node.currentSystem()).replicator());
        ActorCell cell = (ActorCell) front.underlying();
        LocalController controller = LocalController.get(node.currentSystem());
        cell.dispatcher().suspend(cell);
        new Thread(() -> {
                    eventually(() -> assertThat(controller.running()).isEmpty());
                    Executor later = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);
                    later.execute(() -> cell.dispatcher().resume(cell));
                })
                .start();
    }

    private static void stop(Swell node) {
        node.close();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(check);
    }

    private static DeploymentStatus shop(Swell node) {
        return node.status(Duration.ofSeconds(2))
                .toCompletableFuture()
                .join()
                .deployments()
                .get(0);
    }

    private static long requests(Swell node) {
        return shop(node)
                .server()
                .flatMap(ServerStatus::verdict)
                .orElseThrow()
                .totals()
                .requests();
    }
}
