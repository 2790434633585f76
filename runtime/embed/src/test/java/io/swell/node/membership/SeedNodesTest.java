package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.node.membership.Founding.Patience;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.SeedCommand.AskCluster;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SeedNodesTest {

    private final ActorTestKit restarted = node();
    private final ActorTestKit other = node();

    @AfterEach
    void stop() {
        other.shutdownTestKit();
        restarted.shutdownTestKit();
    }

    @Test
    void theNodeOfTheYoungerClusterEnds() {
        formClusterOfItsOwn(other);
        watch(other, List.of(address(restarted)));
        TestProbe<SeedCommand> asking = other.createTestProbe(SeedCommand.class);
        asking.awaitAssert(Duration.ofSeconds(20), () -> {
            assertThat(founded(asking)).isPositive();
            return null;
        });

        formClusterOfItsOwn(restarted);
        watch(restarted, List.of(address(other)));

        assertThat(restarted.system().getWhenTerminated().toCompletableFuture()).succeedsWithin(Duration.ofSeconds(60));
        assertThat(Cluster.get(other.system()).selfMember().status()).isEqualTo(MemberStatus.up());
    }

    private long founded(TestProbe<SeedCommand> asking) {
        Adapter.toClassic(other.system())
                .actorSelection("/system/" + SeedNodes.NAME)
                .tell(
                        new AskCluster(new ProcessId("127.0.0.1:1", 1), 0, asking.getRef(), -1, Optional.empty()),
                        ActorRef.noSender());
        return asking.expectMessageClass(TellCluster.class).founded();
    }

    // A member that was killed and starts again is admitted only after its old process has been removed.
    @Test
    void aRestartedSeedNodeFormsNoSecondCluster() throws Exception {
        TestProbe<SeedCommand> restartedAsks = other.createTestProbe(SeedCommand.class);
        other.system()
                .systemActorOf(
                        Behaviors.receiveMessage((SeedCommand question) -> {
                            restartedAsks.getRef().tell(question);
                            if (question instanceof AskCluster ask) {
                                ask.replyTo()
                                        .tell(new TellCluster(
                                                ProcessId.of(address(other).toString(), 1),
                                                4,
                                                0,
                                                Optional.empty(),
                                                true));
                            }
                            return Behaviors.same();
                        }),
                        SeedNodes.NAME,
                        Props.empty());
        try (Socket away = new Socket()) {
            away.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), 0)); // refuses connections, as a node that does not run
            Address first = new Address("akka", "swell", "127.0.0.1", away.getLocalPort());
            restarted
                    .system()
                    .systemActorOf(
                            SeedNodes.create(settings(List.of(first, address(restarted), address(other)))),
                            SeedNodes.NAME,
                            Props.empty());

            for (int second = 0; second < 5; second++) {
                AskCluster question = restartedAsks.expectMessageClass(AskCluster.class);
                assertThat(question.members()).isZero();
            }
        }
    }

    private static void watch(ActorTestKit node, List<Address> seeds) {
        node.system().systemActorOf(SeedNodes.create(settings(seeds)), SeedNodes.NAME, Props.empty());
    }

    private static MembershipSettings settings(List<Address> seeds) {
        Duration patience = Duration.ofMillis(1_500);
        return new MembershipSettings(
                seeds.stream()
                        .map(seed -> MembershipSettings.nameOf(seed.toString()))
                        .toList(),
                Duration.ofMillis(100),
                Duration.ofMillis(300),
                new Patience(patience, patience, patience),
                new Downing.Patience(7, 90, 20, 7),
                true,
                true,
                false);
    }

    private static Address address(ActorTestKit node) {
        return Cluster.get(node.system()).selfMember().address();
    }

    private static ActorTestKit node() {
        return ActorTestKit.create("swell", NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.cluster.private-network = true
                akka.actor.typed.extensions = [] # the tests start the actor
                """)));
    }

    private static void formClusterOfItsOwn(ActorTestKit node) {
        Cluster.get(node.system()).manager().tell(Join.create(address(node)));
        node.createTestProbe().awaitAssert(Duration.ofSeconds(20), () -> {
            MemberStatus status = Cluster.get(node.system()).selfMember().status();
            if (!status.equals(MemberStatus.up())) {
                throw new AssertionError("member is " + status);
            }
            return null;
        });
    }
}
