package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Real nodes with {@code swell-discovery.conf}, which find each other in the configuration. */
class DiscoveryTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.several(3);
    private final List<ActorSystem<Void>> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        nodes.forEach(ActorSystem::terminate);
        for (ActorSystem<Void> node : nodes) {
            node.getWhenTerminated().toCompletableFuture().get(40, TimeUnit.SECONDS);
        }
    }

    @Test
    void threeNodesWithoutSeedNodesFormOneClusterWithOneController() {
        ports.forEach(this::start);

        List<String> all =
                nodes.stream().map(node -> node.address().toString()).sorted().toList();
        TestProbe<Object> probe = TestProbe.create(nodes.get(0));
        probe.awaitAssert(LONG, () -> {
            assertThat(nodes).allSatisfy(node -> {
                assertThat(membersUp(node)).isEqualTo(all);
                assertThat(processes(node)).isEqualTo(all);
            });
            return null;
        });
    }

    private void start(int port) {
        String contacts = ports.stream()
                .map(each -> "{ host = 127.0.0.1, port = " + each + " }")
                .collect(Collectors.joining(", "));
        nodes.add(NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                                include "swell-discovery.conf"
                                akka.remote.artery.canonical.port = 0
                                akka.coordinated-shutdown.exit-jvm = off
                                akka.management.http.port = %d
                                akka.discovery.config.services.swell.endpoints = [%s]
                                """.formatted(port, contacts)))));
    }

    private static List<String> membersUp(ActorSystem<Void> node) {
        return StreamSupport.stream(Cluster.get(node).state().getMembers().spliterator(), false)
                .filter(member -> member.status().equals(MemberStatus.up()))
                .map(Member::address)
                .map(Object::toString)
                .sorted()
                .toList();
    }

    /** The processes whose reports reach the controller. */
    private static List<String> processes(ActorSystem<Void> node) {
        return Swell.get(node).status(Duration.ofSeconds(2)).toCompletableFuture().join().processes().stream()
                .map(ProcessStatus::address)
                .map(address -> "akka://swell@" + address)
                .sorted()
                .toList();
    }
}
