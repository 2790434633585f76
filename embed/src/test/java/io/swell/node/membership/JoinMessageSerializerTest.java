package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.InternalClusterAction.CompatibleConfig;
import akka.cluster.InternalClusterAction.InitJoin;
import akka.cluster.InternalClusterAction.InitJoinAck;
import akka.cluster.JoinConfigCompatCheckCluster;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.Valid;
import akka.cluster.protobuf.msg.ClusterMessages;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.GetCurrentState;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.swell.node.NodeMain;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nodes of several versions read when this one joins or admits them. */
class JoinMessageSerializerTest {

    private static final String AKKAS = "akka.cluster.sbr.SplitBrainResolverProvider";
    private static final String SWELLS = SwellDowningProvider.class.getName();

    /** What Akka and a program's own check require. */
    private static final Config SENT = ConfigFactory.parseMap(Map.of(
            "akka.version",
            "2.8.5",
            DowningProviderCheck.PROVIDER,
            SWELLS,
            "akka.cluster.split-brain-resolver.active-strategy",
            "keep-oldest",
            "akka.cluster.min-nr-of-members",
            3,
            "acme.shards",
            100));

    @TempDir
    private Path classPath;

    @Test
    void nodesOfTheFirstVersionReadTheirOwnProvider() throws IOException {
        String conf =
                """
                akka {
                  actor.provider = cluster
                  cluster { roles = [controller], downing-provider-class = "%s", down-removal-margin = 3s }
                  cluster.split-brain-resolver { active-strategy = keep-majority, stable-after = 3s }
                  cluster.distributed-data.delta-crdt.enabled = off
                }
                """;
        Config read = readWith(conf.formatted(AKKAS));

        assertThat(read.getString(DowningProviderCheck.PROVIDER)).isEqualTo(AKKAS);
        assertThat(others(read)).isEqualTo(others(SENT));
        JoinConfigCompatChecker theirs = new JoinConfigCompatCheckCluster();
        Config actual = SENT.withValue(DowningProviderCheck.PROVIDER, read.getValue(DowningProviderCheck.PROVIDER));
        assertThat(theirs.check(read, actual)).isEqualTo(Valid.getInstance());
    }

    @Test
    void nodesOfLaterVersionsReadWhatWasSent() {
        Config read = ConfigFactory.parseString(JoinMessageSerializer.text(SENT));
        assertThat(read.entrySet()).isEqualTo(SENT.entrySet());
    }

    @Test
    void nodesWithoutTheFileReadWhatWasSent() throws IOException {
        assertThat(readWith("").entrySet()).isEqualTo(SENT.entrySet());
    }

    @Test
    void aNodeSendsTheTextWhenItJoinsAndWhenItAdmits() throws Exception {
        ActorTestKit node = ActorTestKit.create(
                "joins",
                NodeMain.withDefaults(ConfigFactory.parseString(
                        "akka { remote.artery.canonical.port = 0, coordinated-shutdown.exit-jvm = off }")));
        try {
            // The actor that answers creates the downing provider when it starts, and later sends the two messages.
            Cluster cluster = Cluster.get(node.system());
            TestProbe<CurrentClusterState> started = node.createTestProbe();
            cluster.subscriptions().tell(new GetCurrentState(started.getRef()));
            started.receiveMessage(Duration.ofSeconds(30));

            Serialization serialization = SerializationExtension.get(node.system());
            Address address = cluster.selfMember().address();
            byte[] joins = serialization.serialize(new InitJoin(SENT)).get();
            byte[] admits = serialization
                    .serialize(new InitJoinAck(address, new CompatibleConfig(SENT)))
                    .get();

            String text = JoinMessageSerializer.text(SENT);
            assertThat(ClusterMessages.InitJoin.parseFrom(joins).getCurrentConfig())
                    .isEqualTo(text);
            assertThat(ClusterMessages.InitJoinAck.parseFrom(admits)
                            .getConfigCheck()
                            .getClusterConfig())
                    .isEqualTo(text);
        } finally {
            node.shutdownTestKit();
        }
    }

    @Test
    void admitsAkkasResolverButNoOtherProviderOrStrategy() {
        DowningProviderCheck check = new DowningProviderCheck();
        String strategy = ", akka.cluster.split-brain-resolver.active-strategy = ";
        Config here = provider(SWELLS + strategy + "keep-majority");
        assertThat(check.check(provider(AKKAS + strategy + "keep-majority"), here))
                .isEqualTo(Valid.getInstance());
        assertThat(check.check(here, provider(AKKAS + strategy + "keep-majority")))
                .isEqualTo(Valid.getInstance());
        assertThat(check.check(provider(AKKAS + strategy + "keep-oldest"), here))
                .isNotEqualTo(Valid.getInstance());
        assertThat(check.check(provider("com.acme.Downing" + strategy + "keep-majority"), here))
                .isNotEqualTo(Valid.getInstance());
    }

    private static Config provider(String value) {
        return ConfigFactory.parseString(DowningProviderCheck.PROVIDER + " = " + value);
    }

    private static Map<String, ConfigValue> others(Config config) {
        return config.withoutPath(DowningProviderCheck.PROVIDER).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Reads the text as a node does whose {@code swell-node.conf} has this content. */
    private Config readWith(String swellNodeConf) throws IOException {
        if (!swellNodeConf.isEmpty()) {
            Files.writeString(classPath.resolve("swell-node.conf"), swellNodeConf);
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader theirs =
                new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null)) {
            thread.setContextClassLoader(theirs);
            return ConfigFactory.parseString(JoinMessageSerializer.text(SENT));
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
