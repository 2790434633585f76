package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.event.Logging;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.RemovalExit;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VersionCheckTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String ADVICE = "stop all nodes once";

    private static final Config LOCAL = ConfigFactory.parseString("""
            akka { actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms, jmx.enabled = off }
            akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
            swell.cluster { join-itself = false, exit-jvm = false, state-folder = null }
            """);

    /** A node, and the warnings and errors that Akka has logged in it. */
    private record Node(ActorSystem system, Queue<String> log) {}

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void endSystems() {
        nodes.forEach(node -> node.system().terminate());
        nodes.forEach(node -> assertThat(node.system().getWhenTerminated()).succeedsWithin(PATIENCE));
    }

    @Test
    void theVersionIsThatOfTheBuild() throws IOException {
        assertThat(Files.readString(Path.of("../../pom.xml")))
                .contains("<version>" + ConfigFactory.load().getString(VersionCheck.VERSION) + "</version>");
    }

    @Test
    void aNodeOfAnotherVersionEndsAndSaysWhy() {
        Node refused = refuse(version("1.2.0"), version("1.20.0"));

        awaitLog(refused, "this node runs Swell 1.20.0, but the cluster runs 1.2.0");
        assertThat(RemovalExit.exitCode(
                        refused.system().settings().config(),
                        CoordinatedShutdown.incompatibleConfigurationDetectedReason(),
                        true))
                .hasValue(1);
    }

    @Test
    void aClusterThatTellsNoVersionIsOlder() {
        awaitLog(
                refuse(withoutCheck(), version("1.2.0")),
                "this node runs Swell 1.2.0, but the cluster runs 0.12 or older");
    }

    @Test
    void aMemberRefusesANodeThatCannotCheck() {
        refuse(version("1.2.0"), withoutCheck());

        awaitLog(nodes.getFirst(), "this node runs Swell 1.2.0, but the joining node runs 0.12 or older");
    }

    @Test
    void aPatchReleaseJoins() {
        admit(start(version("1.2.0")), start(version("1.2.1-SNAPSHOT")));
    }

    @Test
    void nodesWithAndWithoutSwellJoinEachOther() {
        Config ownCluster = ConfigFactory.load(LOCAL);

        admit(startWithoutSwell(), start(ownCluster));
        admit(start(ownCluster), startWithoutSwell());
    }

    private static Config version(String version) {
        return ConfigFactory.load(LOCAL.withoutPath(DowningProviderCheck.PROVIDER)
                        .withFallback(ConfigFactory.parseResources("swell-node.conf")))
                .withValue(VersionCheck.VERSION, ConfigValueFactory.fromAnyRef(version));
    }

    private static Config withoutCheck() {
        return version("")
                .withValue(VersionCheck.VERSION, ConfigValueFactory.fromAnyRef(null))
                .withValue(
                        "akka.cluster.configuration-compatibility-check.checkers.swell",
                        ConfigValueFactory.fromAnyRef(""));
    }

    private Node startWithoutSwell() {
        ClassLoader hidesSwellsSettings = new ClassLoader(getClass().getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                List<URL> files = Collections.list(super.getResources(name));
                files.removeIf(file -> name.equals("reference.conf")
                        && ConfigFactory.parseURL(file).root().containsKey("swell"));
                return Collections.enumeration(files);
            }
        };
        Node node = watch(ActorSystem.create("swell", LOCAL.withoutPath("swell"), hidesSwellsSettings));
        assertThat(node.system().settings().config().hasPath("swell")).isFalse();
        return node;
    }

    private Node refuse(Config member, Config joining) {
        Node first = start(member);
        Node node = start(joining);
        join(first, node);
        assertThat(node.system().getWhenTerminated()).succeedsWithin(PATIENCE);
        assertThat(CoordinatedShutdown.get(node.system()).getShutdownReason())
                .contains(CoordinatedShutdown.incompatibleConfigurationDetectedReason());
        assertThat(Cluster.get(first.system()).state().getMembers()).hasSize(1);
        return node;
    }

    private static void admit(Node member, Node joining) {
        join(member, joining);
        awaitUp(Cluster.get(joining.system()));
    }

    private static void join(Node member, Node joining) {
        Cluster cluster = Cluster.get(member.system());
        cluster.join(cluster.selfAddress());
        awaitUp(cluster);
        Cluster.get(joining.system()).joinSeedNodes(List.of(cluster.selfAddress()));
    }

    private static void awaitUp(Cluster cluster) {
        await().atMost(PATIENCE).until(() -> cluster.selfMember().status().equals(MemberStatus.up()));
    }

    private static void awaitLog(Node node, String text) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(node.log()).anyMatch(line -> line.contains(text) && line.contains(ADVICE)));
    }

    private Node start(Config config) {
        return watch(ActorSystem.create("swell", config));
    }

    private Node watch(ActorSystem system) {
        Node node = new Node(system, new ConcurrentLinkedQueue<>());
        nodes.add(node);
        var listener = node.system().actorOf(Props.create(AbstractActor.class, () -> new AbstractActor() {
            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .match(Logging.LogEvent.class, event -> node.log().add(String.valueOf(event.message())))
                        .build();
            }
        }));
        node.system().eventStream().subscribe(listener, Logging.Warning.class);
        node.system().eventStream().subscribe(listener, Logging.Error.class);
        return node;
    }
}
