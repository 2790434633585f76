package io.swell.node;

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
    private final AtomicInteger begun = new AtomicInteger();
    private volatile CompletableFuture<String> answer = new CompletableFuture<>();

    private Swell start(String roles) {
        Config config = ConfigFactory.parseString(
                """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s], jmx.enabled = off }
                akka.cluster.failure-detector.acceptable-heartbeat-pause = 3m
                akka.coordinated-shutdown.exit-jvm = off
                swell { cluster.state-folder = null, management.enabled = false, longest-job = 10m, recorder.file = %s }
                swell.deployments.supplier { max-ongoing-requests = auto, max-auto-requests = 50 }
                """
                        .formatted(
                                ports.get(systems.size()),
                                ports.get(0),
                                roles,
                                ConfigUtil.quoteString(
                                        folder.resolve(systems.size() + ".rec").toString())));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "swell", NodeMain.withDefaults(config));
        systems.add(system);
        return Swell.node(system)
                .service("supplier", Supplier.class, replica -> {
                    replicas.incrementAndGet();
                    return item -> {
                        begun.incrementAndGet();
                        return answer.copy();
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
    void aReplicaGetsSlotsForLongCallsUpToItsBoundAndKeepsThemInAFailOver() throws Exception {
        Supplier first = start("controller, handle").client("supplier", Supplier.class);
        Supplier second = start("controller, handle").client("supplier", Supplier.class);
        start("replica");
        TestProbe<Void> probe = TestProbe.create(systems.get(1));

        List<CompletionStage<String>> calls = IntStream.range(0, 80)
                .mapToObj(i -> (i % 2 == 0 ? first : second).quote("tea"))
                .toList();
        probe.awaitAssert(LONG, () -> assertThat(begun).hasValue(50));
        answer.complete("1 euro");
        assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(LONG));

        // Fewer calls than the first slots, so that the next controller cannot learn the number anew.
        answer = new CompletableFuture<>();
        CompletionStage<String> lasting = second.quote("coffee");
        probe.awaitAssert(LONG, () -> assertThat(begun).hasValue(81));
        stop(0);
        TestProbe<ClusterMetrics> metrics = TestProbe.create(systems.get(1));
        probe.awaitAssert(LONG, () -> {
            LocalController.get(systems.get(1))
                    .running()
                    .orElseThrow()
                    .tell(new ClusterMetrics.GetMetrics(metrics.getRef()));
            return assertThat(metrics.receiveMessage().deployments().get(0).slots())
                    .isEqualTo(50);
        });
        answer.complete("2 euros");
        assertThat(lasting).succeedsWithin(LONG);
        assertThat(replicas).hasValue(1);

        stop(2);
        assertThat(recordedCpuMillis(folder.resolve("2.rec"))).isPositive();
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
