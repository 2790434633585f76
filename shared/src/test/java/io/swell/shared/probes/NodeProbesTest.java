package io.swell.shared.probes;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.probes.NodeProbes.Changed;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two actor systems. The test publishes the cluster's events in the first one, so Akka's own failure detector takes no part. */
class NodeProbesTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final ActorTestKit caller = node();
    private final ActorTestKit other = node();
    private final TestProbe<Changed> told = caller.createTestProbe();

    @AfterEach
    void close() {
        caller.shutdownTestKit();
        other.shutdownTestKit();
    }

    @Test
    void onlyTheMembersOwnProcessEndsItsSilence() {
        UniqueAddress running = Cluster.get(other.system()).selfMember().uniqueAddress();
        UniqueAddress predecessor = new UniqueAddress(running.address(), running.longUid() + 1);
        NodeProbes probes = NodeProbes.get(caller.system());
        probes.subscribe(told.getRef());
        probes.trafficOf(running.address()).callBegins();

        publishUntil(new MemberUp(member(predecessor)), new Changed(predecessor, NodeState.SILENT));
        publishUntil(new UnreachableMember(member(predecessor)), new Changed(predecessor, NodeState.UNREACHABLE));
        TestProbe<Changed> late = caller.createTestProbe();
        probes.subscribe(late.getRef());
        late.expectMessage(LONG, new Changed(predecessor, NodeState.UNREACHABLE));

        publishUntil(new MemberUp(member(running)), new Changed(running, NodeState.REACHABLE));
    }

    /** Subscribing is asynchronous, so the event is published again until it has had its effect. */
    private void publishUntil(Object event, Changed expected) {
        told.awaitAssert(LONG, () -> {
            caller.system().classicSystem().eventStream().publish(event);
            return told.expectMessage(Duration.ofMillis(200), expected);
        });
    }

    private Member member(UniqueAddress address) {
        Member self = Cluster.get(caller.system()).selfMember();
        return new Member(address, 1, MemberStatus.up(), self.roles(), self.appVersion());
    }

    private static ActorTestKit node() {
        return ActorTestKit.create("probes", ConfigFactory.parseString("""
                        akka.actor.provider = cluster
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                        akka.cluster.jmx.enabled = off
                        """).withFallback(ConfigFactory.load()));
    }
}
