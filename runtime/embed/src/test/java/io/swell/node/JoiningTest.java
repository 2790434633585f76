package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A program's own cluster node, whose configuration does not include {@code swell-node.conf}. */
class JoiningTest {

    private final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(), "any-name", ConfigFactory.parseString("""
                            akka {
                              actor.provider = cluster
                              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                              cluster { roles = [controller, replicas, handle], jmx.enabled = off }
                              actor.testkit.typed.filter-leeway = 30s
                            }
                            """).withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void waitsUntilTheProgramJoinsItAndSaysSo() {
        LoggingTestKit.warn("set akka.cluster.seed-nodes, join a cluster in the program, or set")
                .expect(system, () -> Swell.node(system).start());

        assertThat(Cluster.get(system).selfMember().status()).isEqualTo(MemberStatus.removed());
    }

    @Test
    void warnsIfNoMemberOfTheClusterHasARoleThatCallsNeed() {
        LoggingTestKit.warn("No member of this cluster has the role replica (lets a node run replicas), so")
                .expect(system, () -> {
                    Cluster cluster = Cluster.get(system);
                    cluster.manager().tell(Join.create(cluster.selfMember().address()));
                    return Swell.node(system).start();
                });
    }
}
