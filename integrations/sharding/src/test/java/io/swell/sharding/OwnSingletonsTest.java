package io.swell.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.ClusterSingletonSettings;
import akka.cluster.typed.SingletonActor;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.testsupport.EventLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Programs start singletons and shards on Swell's actor system, and then their only controller node fails. Shipped timeouts. */
class OwnSingletonsTest {

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String NOTICE = "singletons or shards of its own";

    private final List<ActorSystem<?>> systems = new ArrayList<>();
    private final EventLog<String> log = new EventLog<>("the resolver's log");
    private final Logger resolver = (Logger) LoggerFactory.getLogger("io.swell.node.membership.PatientResolver");
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
        }
    };

    @AfterEach
    void stop() {
        resolver.detachAppender(appender);
        resolver.setLevel(null);
        systems.forEach(ActorSystem::terminate);
        systems.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    @Test
    void onlyTheNodesWithSingletonsOrShardsExitWithoutAMajority() {
        appender.start();
        resolver.addAppender(appender);
        resolver.setLevel(Level.WARN);
        // On a host of the same name, the refused connections would prove that it has ended.
        ActorSystem<?> controller = node("localhost", "roles = [controller]");
        String joining = "seed-nodes = [\"" + Cluster.get(controller).selfAddress() + "\"], roles = ";
        ActorSystem<?> plain = node("127.0.0.1", joining + "[handle]");
        ActorSystem<?> withSingleton = node("127.0.0.1", joining + "[handle]");
        ActorSystem<?> withShards = node("127.0.0.1", joining + "[shards]");

        Behavior<String> idle = Behaviors.empty();
        ClusterSingleton.get(withSingleton)
                .init(SingletonActor.of(idle, "invoices")
                        .withSettings(ClusterSingletonSettings.create(withSingleton)
                                .withRemovalMargin(Duration.ofSeconds(20))));
        ClusterSharding.get(withShards)
                .init(Entity.of(EntityTypeKey.create(String.class, "cart"), entity -> idle)
                        .withRole("shards"));
        log.await(
                "the singleton's notice",
                LONG,
                line -> line.contains(NOTICE) && line.contains("singletonManagerinvoices"));
        log.await(
                "the shards' notice",
                LONG,
                line -> line.contains(NOTICE) && !line.contains("singletonManagerinvoices"));
        controller.terminate(); // without leaving the cluster

        assertThat(withSingleton.getWhenTerminated().toCompletableFuture()).succeedsWithin(LONG);
        assertThat(withShards.getWhenTerminated().toCompletableFuture()).succeedsWithin(LONG);
        assertThat(Cluster.get(plain).isTerminated()).isFalse();
        assertThat(log.all()).filteredOn(line -> line.contains(NOTICE)).hasSize(2);
    }

    /** @param cluster settings under {@code akka.cluster} */
    private ActorSystem<?> node(String host, String cluster) {
        ActorSystem<?> system =
                NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "%s", port = 0 }
                swell.cluster.private-network = true
                akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                akka.cluster { %s }
                """.formatted(host, cluster))));
        systems.add(system);
        CompletableFuture<Boolean> up = new CompletableFuture<>();
        Runnable complete = () -> up.complete(true);
        Cluster.get(system).registerOnMemberUp(complete);
        assertThat(up).succeedsWithin(LONG);
        return system;
    }
}
