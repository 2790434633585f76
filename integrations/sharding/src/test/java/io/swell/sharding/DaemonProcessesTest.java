package io.swell.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testkit.SwellTestKit;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

class DaemonProcessesTest {

    private static final Config CONFIG = ConfigFactory.parseString("""
            akka.cluster.sharded-daemon-process.keep-alive-interval = 1s
            swell.deployments.carts {
              hosted = false
              max-ongoing-requests = 1
              autoscaling {
                min-replicas = 2, look-back-period = 2s, upscale-delay = 0, downscale-delay = 0
                backlog { drain-within = 10s, service-time = 100ms, min-time-between-changes = 0 }
              }
            }
            """);

    @Test
    void projectionsFollowTheirLagInDivisorsOf1024() {
        Set<String> running = ConcurrentHashMap.newKeySet();
        AtomicLong lag = new AtomicLong();
        try (SwellTestKit kit = SwellTestKit.start(CONFIG, node -> {})) {
            var carts = ShardedDaemonProcess.get(kit.system())
                    .initWithContext(
                            String.class,
                            "carts",
                            2,
                            process -> listedIn(running, process.processNumber() + "/" + process.totalProcesses()));
            Swell swell = kit.swell();
            swell.scale("carts", DaemonProcesses.bySlices(swell.system(), carts), lag::get);
            eventually().untilAsserted(() -> assertThat(running).containsOnly("0/2", "1/2"));

            lag.set(300);
            eventually().untilAsserted(() -> assertThat(running).containsOnly("0/4", "1/4", "2/4", "3/4"));

            lag.set(0);
            eventually().untilAsserted(() -> assertThat(running).containsOnly("0/2", "1/2"));
        }
    }

    @Test
    void keepsOneProcessDuringAnOrderForNoneAndReturnsAfterwards() {
        Set<String> running = ConcurrentHashMap.newKeySet();
        try (SwellTestKit kit = SwellTestKit.start(CONFIG, node -> {})) {
            var daemons = ShardedDaemonProcess.get(kit.system());
            var carts = daemons.initWithContext(
                    String.class,
                    "carts",
                    2,
                    process -> listedIn(running, process.processNumber() + "/" + process.totalProcesses()));
            kit.swell().scale("carts", DaemonProcesses.of(kit.system(), carts), () -> 0);
            eventually().untilAsserted(() -> assertThat(running).containsOnly("0/2", "1/2"));

            eventually()
                    .untilAsserted(() -> kit.swell()
                            .orders()
                            .scale("carts", 0, Optional.empty())
                            .toCompletableFuture()
                            .join());
            eventually().untilAsserted(() -> {
                assertThat(running).containsOnly("0/1");
                var status = kit.swell()
                        .status(Duration.ofSeconds(10))
                        .toCompletableFuture()
                        .join();
                assertThat(status.deployments().get(0).detail()).contains("cannot return from 0, so it keeps 1");
            });

            kit.swell().orders().resume("carts").toCompletableFuture().join();
            eventually().untilAsserted(() -> assertThat(running).containsOnly("0/2", "1/2"));

            var none = DaemonProcesses.of(
                    kit.system(), daemons.initWithContext(String.class, "none", 0, process -> Behaviors.empty()));
            eventually()
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> none.size().toCompletableFuture().join())
                            .hasMessageContaining("cannot be rescaled from 0"));
        }
    }

    private static Behavior<String> listedIn(Set<String> running, String name) {
        return Behaviors.setup(context -> {
            running.add(name);
            return Behaviors.receive(String.class)
                    .onSignal(PostStop.class, stopped -> {
                        running.remove(name);
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInSameThread().ignoreExceptions();
    }
}
