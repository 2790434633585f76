package io.swell.outages;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.transport.EncodedReply;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.ReplyOutbox;
import io.swell.testsupport.DelayingProxy;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Two members of a cluster, with a proxy before the one that gets the replies. */
class LostRepliesTest {

    private static final DeploymentId EXPORTS = new DeploymentId("exports");
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int BURST = 200;

    private static ActorTestKit start(int port, int boundPort) {
        String settings = """
                akka.actor.provider = cluster
                akka.cluster { roles = [handle], jmx.enabled = off }
                akka.remote.artery { canonical { hostname = "127.0.0.1", port = %d }, bind.port = %d }
                """;
        return ActorTestKit.create(
                "replies",
                ConfigFactory.parseString(settings.formatted(port, boundPort)).withFallback(ConfigFactory.load()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40_000})
    void theLogCountsExactlyTheRepliesThatAResetLoses(int padding) throws Exception {
        AtomicLong logged = new AtomicLong();
        AppenderBase<ILoggingEvent> counting = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                logged.addAndGet((Long) event.getArgumentArray()[0]);
            }
        };
        counting.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.swell.shared.transport.ReplyLosses");
        log.setLevel(Level.WARN);
        log.addAppender(counting);
        int port = FreePorts.one();
        DelayingProxy proxy = new DelayingProxy(port, Duration.ZERO);
        ActorTestKit there = start(proxy.port(), port);
        ActorTestKit here = start(0, 0);
        try {
            PayloadChannel.get(there.system());
            Cluster cluster = Cluster.get(here.system());
            cluster.join(cluster.selfAddress());
            Cluster.get(there.system()).join(cluster.selfAddress());
            TestProbe<Object> clock = here.createTestProbe();
            clock.awaitAssert(
                    PATIENCE, () -> assertThat(cluster.state().getMembers()).hasSize(2));
            List<Integer> heard = new CopyOnWriteArrayList<>();
            var reader = there.spawn(Behaviors.receiveMessage(reply -> {
                heard.add(Integer.valueOf(((String) reply).strip()));
                return Behaviors.same();
            }));
            ActorRef recipient = Adapter.toClassic(ActorRefResolver.get(here.system())
                    .resolveActorRef(ActorRefResolver.get(there.system()).toSerializationFormat(reader)));
            ReplyOutbox outbox = PayloadChannel.get(here.system()).newOutbox(EXPORTS);
            PayloadFormat format = PayloadFormat.get(here.system());
            // A large reply waits for the end of the first contact.
            EncodedReply first = EncodedReply.of("0" + " ".repeat(50_000), EXPORTS, format);
            outbox.send(first, first.size(), recipient, null);
            clock.awaitAssert(PATIENCE, () -> assertThat(heard).containsExactly(0));

            for (int i = 1; i <= 2 * BURST; i++) {
                String reply = i + " ".repeat(padding);
                outbox.send(
                        i % 2 == 0 ? reply : EncodedReply.of(reply, EXPORTS, format), reply.length(), recipient, null);
                if (i == BURST) {
                    clock.awaitAssert(PATIENCE, () -> assertThat(heard).hasSize(1 + BURST));
                    Links.Choice ordinary = Links.to(proxy, Links.ORDINARY);
                    proxy.reset(connection -> ordinary.test(proxy, connection));
                }
            }

            clock.awaitAssert(
                    PATIENCE, () -> assertThat(logged.get()).isPositive().isEqualTo(1L + 2 * BURST - heard.size()));
            assertThat(heard).isSorted().doesNotHaveDuplicates();
        } finally {
            log.detachAppender(counting);
            log.setLevel(null);
            here.shutdownTestKit();
            there.shutdownTestKit();
            proxy.close();
        }
    }
}
