package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.ClusterShardingSettings;
import akka.cluster.sharding.ShardCoordinator;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.node.entities.EntityLog;
import io.swell.node.management.view.FindingsView;
import io.swell.replica.inspection.AkkaInternals;
import io.swell.testsupport.EventLog;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the doctor and the log learn about clusters with real sharding. The first node has the controller, and is the one that is asked. */
class ShardedEntitiesTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final List<ActorSystem<?>> systems = new ArrayList<>();
    private final EventLog<String> log = new EventLog<>("the log on entities");
    private final Logger logger = (Logger) LoggerFactory.getLogger(EntityLog.class);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
        }
    };
    private final int port = FreePorts.one();

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(appender);
        logger.setLevel(null);
        systems.forEach(ActorSystem::terminate);
        systems.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    @Test
    void thisVersionHasTheFieldsThatTheChecksRead() {
        assertThat(AkkaInternals.problems()).isEmpty();
    }

    @Test
    void namesOnlyTheTypesThatAMemberOfTheirRoleHasNotStarted() throws IOException {
        ActorSystem<?> controller = withSwell(node("controller, handle", ""));
        ActorSystem<?> shop = withSwell(node("carts, handle", ""));
        for (ActorSystem<?> system : systems) {
            ClusterSharding.get(system).init(entity("Cart").withRole("carts"));
            startClassic(system, "Order", "carts");
        }
        assertThat(findings().findings()).isEmpty();

        ClusterSharding.get(shop).init(entity("Wish list"));
        startClassic(shop, "Stock", "handle");
        String where = ", but is not started on 127.0.0.1:"
                + controller.address().getPort().orElseThrow();
        awaitFindings(found -> assertThat(found.findings())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("sharding of Wish list has no role" + where),
                        second -> assertThat(second).startsWith("sharding of Stock has the role handle" + where)));
        log.await("the warning", LONG, line -> line.contains("Wish list has no role" + where));

        ClusterSharding.get(controller).init(entity("Wish list"));
        startClassic(controller, "Stock", "handle");
        awaitFindings(found -> assertThat(found).isEqualTo(new FindingsView(List.of(), List.of())));
    }

    @Test
    void seesTheShardingOfAMemberWithoutSwell() {
        withSwell(node("controller", ""));
        ActorSystem<?> shop = node("carts", "");
        startClassic(shop, "Order", "carts");
        ClusterSharding.get(shop).init(entity("Cart"));

        awaitFindings(
                found -> assertThat(found.findings()).singleElement().asString().startsWith("sharding has no role"));
    }

    @Test
    void namesTheTypesInAPoolAndThoseThatRebalanceSlowly() {
        withSwell(node(
                "controller", "swell.node-pools.general { provider = external, resources.cpu = 1, max-nodes = 4 }"));
        ActorSystem<?> pooled = withSwell(
                node("carts, replica", "swell.replica-host { pool = general, node-id = a, resources.cpu = 1 }"));
        ClusterSharding.get(pooled)
                .init(entity("Cart")
                        .withRole("carts")
                        .withAllocationStrategy(ShardCoordinator.leastShardAllocationStrategy(20, 0.1)));
        startClassic(pooled, "Order", "carts");

        awaitFindings(found -> {
            assertThat(found.findings()).singleElement().asString().contains("entities of Cart, Order,", "min-nodes");
            assertThat(found.notes())
                    .singleElement()
                    .asString()
                    .contains("shards of Order slowly", "rebalance-absolute-limit");
        });
    }

    private static Entity<String, ShardingEnvelope<String>> entity(String type) {
        return Entity.of(EntityTypeKey.create(String.class, type), context -> Behaviors.empty());
    }

    private static void startClassic(ActorSystem<?> system, String type, String role) {
        ShardRegion.MessageExtractor byText = new ShardRegion.HashCodeMessageExtractor(10) {
            @Override
            public String entityId(Object message) {
                return message.toString();
            }
        };
        akka.cluster.sharding.ClusterSharding.get(system)
                .start(
                        type,
                        Props.empty(),
                        ClusterShardingSettings.create(system.classicSystem()).withRole(role),
                        byText);
    }

    private void awaitFindings(Consumer<FindingsView> check) {
        await().atMost(LONG).untilAsserted(() -> check.accept(findings()));
    }

    private FindingsView findings() throws IOException {
        try (InputStream answer =
                URI.create("http://127.0.0.1:" + port + "/findings").toURL().openStream()) {
            return new ObjectMapper().readValue(answer, FindingsView.class);
        }
    }

    private static ActorSystem<?> withSwell(ActorSystem<?> system) {
        var _ = Swell.node(system).start();
        return system;
    }

    private ActorSystem<?> node(String roles, String more) {
        String settings = """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                akka.cluster.roles = [%s]
                swell.cluster.join-itself = false
                swell.management { enabled = %s, port = %d }
                """.formatted(roles, systems.isEmpty(), port);
        ActorSystem<?> system = ActorSystem.create(
                Behaviors.empty(), "shop", NodeMain.withDefaults(ConfigFactory.parseString(settings + more)));
        systems.add(system);
        Cluster.get(system).join(systems.get(0).address());
        await().atMost(LONG)
                .until(() -> Cluster.get(system).selfMember().status().equals(MemberStatus.up()));
        return system;
    }
}
