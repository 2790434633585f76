package io.swell.node.membership;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ClusterEvent.ReachabilityChanged;
import akka.cluster.ClusterEvent.SeenChanged;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.util.Version;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/** Told about members that do not exist, beside the one of this process. */
class VotingResolverTest {

    private final ActorTestKit node = ActorTestKit.create(
            "swell",
            NodeMain.withDefaults(
                    ConfigFactory.parseString(
                            """
                            akka.remote.artery.canonical.port = 0
                            akka.coordinated-shutdown.exit-jvm = off
                            akka.actor.testkit.typed.filter-leeway = 60s
                            """)));
    private final Cluster cluster = Cluster.get(Adapter.toClassic(node.system()));
    private final UniqueAddress self = cluster.selfUniqueAddress();
    private final UniqueAddress caller = new UniqueAddress(new Address("akka", "swell", "127.0.0.1", 1), 1L);

    @AfterEach
    void stop() {
        node.shutdownTestKit();
    }

    /** With Akka's resolver, both end. */
    @Test
    void downsOnlyTheCallerIfItsConnectionToAControllerIsBroken() {
        Voters voters =
                new Voters("controller", 0, role -> new KeepRoleMajority(cluster.selfDataCenter(), self, "controller"));
        ActorRef resolver = ((ExtendedActorSystem) Adapter.toClassic(node.system()))
                .systemActorOf(
                        VotingResolver.props(
                                FiniteDuration.create(100, TimeUnit.MILLISECONDS),
                                voters,
                                new CountedReports(self, 9, voters::rank)),
                        "resolver");

        LoggingTestKit.warn("is downing [" + caller.address() + "],").expect(node.system(), () -> {
            resolver.tell(new MemberUp(member(self, "controller")), ActorRef.noSender());
            resolver.tell(new MemberUp(member(caller, "handle")), ActorRef.noSender());
            resolver.tell(
                    new SeenChanged(true, immutable(Set.of(self.address(), caller.address()))), ActorRef.noSender());
            resolver.tell(
                    new ReachabilityChanged(
                            Reachability.empty().unreachable(caller, self).unreachable(self, caller)),
                    ActorRef.noSender());
            resolver.tell(new UnreachableMember(member(caller, "handle")), ActorRef.noSender());
            return null;
        });
    }

    private static Member member(UniqueAddress address, String role) {
        return new Member(
                address, 1, MemberStatus.up(), immutable(Set.copyOf(List.of("dc-default", role))), Version.Zero());
    }

    private static <T> scala.collection.immutable.Set<T> immutable(Set<T> values) {
        return scala.collection.immutable.Set$.MODULE$.from(CollectionConverters.asScala(values));
    }
}
