package io.swell.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.swell.Swell;
import io.swell.controller.LocalController;
import io.swell.controller.status.ClusterMetrics;
import io.swell.shared.recording.LoadRow;
import io.swell.shared.recording.RecordingReader;
import io.swell.testsupport.FreePorts;
import java.io.BufferedInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code max-ongoing-requests = auto} with callers on two controller nodes, and the replica on a third node. */
class MeasuredSlotsIT {

    public interface Supplier {
        CompletionStage<String> quote(String item);
    }

    private static final Duration LONG = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private final List<Integer> ports = FreePorts.several(3);
    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private final AtomicInteger replicas = new AtomicInteger();
    private final AtomicInteger ongoing = new AtomicInteger();
    private final AtomicInteger mostOngoing = new AtomicInteger();
    private final CompletableFuture<String> answer = new CompletableFuture<>();

    private Swell start(String roles) {
        Config config = ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s], jmx.enabled = off }
                akka.cluster.failure-detector.acceptable-heartbeat-pause = 3m
                akka.coordinated-shutdown.exit-jvm = off
                swell { cluster.state-folder = null, management.enabled = false, longest-job = 10m, recorder.file = %s }
                swell.deployments.supplier { max-ongoing-requests = auto, max-auto-requests = 50 }
                """.formatted(
                ports.get(systems.size()),
                ports.get(0),
                roles,
                ConfigUtil.quoteString(folder.resolve(systems.size() + ".rec").toString())));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "swell", NodeMain.withDefaults(config));
        systems.add(system);
        return Swell.node(system)
                .service("supplier", Supplier.class, replica -> {
                    replicas.incrementAndGet();
                    return item -> {
                        mostOngoing.accumulateAndGet(ongoing.incrementAndGet(), Math::max);
                        CompletableFuture<String> price = item.equals("tea")
                                ? CompletableFuture.supplyAsync(
                                        () -> "1 euro", CompletableFuture.delayedExecutor(500, MILLISECONDS))
                                : answer.copy();
                        return price.whenComplete((result, failure) -> ongoing.decrementAndGet());
                    };
                })
                .start();
    }

    private void stop(int node) {
        systems.get(node).terminate();
        assertThat(systems.get(node).getWhenTerminated()).succeedsWithin(LONG);
    }

    @AfterEach
    void stopAll() {
        answer.complete("1 euro");
        systems.forEach(ActorSystem::terminate);
        IntStream.range(0, systems.size()).forEach(this::stop);
    }

    @Test
    void aReplicaGetsSlotsForWaitingCallsUpToItsBoundAndKeepsThemInAFailOver() throws Exception {
        Supplier first = start("controller, handle").client("supplier", Supplier.class);
        Supplier second = start("controller, handle").client("supplier", Supplier.class);
        start("replica");
        TestProbe<Void> probe = TestProbe.create(systems.get(1));

        AtomicBoolean isLoaded = new AtomicBoolean(true);
        List<CompletionStage<String>> callers = IntStream.range(0, 80)
                .mapToObj(i -> callWhile(isLoaded, i % 2 == 0 ? first : second))
                .toList();
        probe.awaitAssert(LONG, () -> assertThat(mostOngoing).hasValueGreaterThan(20));
        isLoaded.set(false);
        assertThat(callers).allSatisfy(caller -> assertThat(caller).succeedsWithin(LONG));

        // Fewer calls than the first slots, so that the next controller cannot learn the number anew.
        CompletionStage<String> lasting = second.quote("coffee");
        probe.awaitAssert(LONG, () -> assertThat(ongoing).hasValue(1));
        stop(0);
        probe.awaitAssert(LONG, () -> assertThat(slots(1)).isGreaterThan(5));
        answer.complete("2 euros");
        assertThat(lasting).succeedsWithin(LONG);
        assertThat(replicas).hasValue(1);
        assertThat(mostOngoing).hasValueLessThanOrEqualTo(50);

        stop(2);
        assertThat(recordedCpuMillis(folder.resolve("2.rec"))).isPositive();
    }

    private static CompletionStage<String> callWhile(AtomicBoolean isLoaded, Supplier supplier) {
        return supplier.quote("tea")
                .thenCompose(price ->
                        isLoaded.get() ? callWhile(isLoaded, supplier) : CompletableFuture.completedFuture(price));
    }

    /** As the controller on that node has them. */
    private int slots(int node) {
        TestProbe<ClusterMetrics> metrics = TestProbe.create(systems.get(node));
        LocalController.get(systems.get(node))
                .running()
                .orElseThrow()
                .tell(new ClusterMetrics.GetMetrics(metrics.getRef()));
        return metrics.receiveMessage().deployments().get(0).slots();
    }

    private static long recordedCpuMillis(Path file) throws Exception {
        List<LoadRow> rows = new ArrayList<>();
        try (RecordingReader reader = RecordingReader.of(new BufferedInputStream(Files.newInputStream(file)))) {
            for (RecordingReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                entry.sample().ifPresent(sample -> rows.addAll(sample.rows()));
            }
        }
        return rows.stream().mapToLong(row -> row.hosted().cpuMillis()).sum();
    }
}
