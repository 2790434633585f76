package io.swell.bench.nodes;

import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigUtil;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.nodes.ThumbnailNode.Thumbnails;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The controller and caller of {@link ColdNodes}. It uses only what version 0.5 has too. */
public final class ThumbnailCaller {

    private static final String CONFIGURATION = """
            bench.last-cpu = %s
            swell.deployments.thumbnails { resources.cpu = 1, autoscaling { min-replicas = 0, max-replicas = 1 } }
            swell.node-pools.general {
              resources.cpu = 1, min-nodes = 1, max-nodes = 2, spare = 0, poll-interval = 1s
              processes {
                main-class = io.swell.bench.nodes.ThumbnailNode
                java-options = ["-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=4", "-XX:-UseG1GC", "-XX:+UseSerialGC"]
              }
            }
            """;

    private static final int OVERLOADING_CLIENTS = 20;

    private final Swell swell;
    private final Thumbnails thumbnails;
    private final byte[] original;
    private final Executor callers = Executors.newCachedThreadPool();
    private final SplittableRandom random = new SplittableRandom(1);

    private ThumbnailCaller(Swell swell) throws IOException {
        this.swell = swell;
        this.thumbnails = swell.client("thumbnails", Thumbnails.class);
        BufferedImage image = new BufferedImage(320, 240, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < image.getWidth(); x++) {
            for (int y = 0; y < image.getHeight(); y++) {
                image.setRGB(x, y, (x / 4) * (y / 4) * 3_001);
            }
        }
        this.original = ThumbnailNode.png(image);
    }

    /** The argument is an empty file for the nodes. */
    public static void main(String[] arguments) throws IOException {
        int port = BenchNode.freePort();
        String configuration = CONFIGURATION.formatted(ConfigUtil.quoteString(arguments[0]));
        ThumbnailCaller caller =
                new ThumbnailCaller(Swell.node(BenchNode.config(port, port, "controller, handle", configuration))
                        .start());
        new ChildCommands()
                .on("first", none -> caller.firstCall())
                .on("roll", given -> caller.roll(given.get("rate").asDouble()))
                .on("overload", none -> caller.addNodeUnderOverload())
                .serve();
    }

    /** On a node that has joined, and has no replica. */
    private Map<String, ?> firstCall() {
        while (!Cluster.get(swell.system()).state().getAllRoles().contains("replica")) {
            Rig.sleep(Duration.ofMillis(200));
        }
        Rig.sleep(Duration.ofSeconds(4));
        return Map.of("firstCallMillis", call(System.nanoTime()));
    }

    /** @param givenRate calls per second; 0 for half of what one caller gets */
    private Map<String, ?> roll(double givenRate) {
        oneAtATime(15);
        double half = oneAtATime(3) / 2;
        double rate = givenRate > 0 ? givenRate : half;
        double[] usual = atRandom(rate, 12);
        double p99 = usual[usual.length * 99 / 100];
        List<String> before = status().hosts();
        swell.orders().roll("general").toCompletableFuture().join();
        double[] rolling = atRandom(rate, 80);
        BenchFailure.unless(Collections.disjoint(before, status().hosts()), "the roll has not ended in 80 s");
        return Map.of(
                "callsPerSecond",
                rate,
                "usualP99Millis",
                p99,
                "slowCalls",
                Arrays.stream(rolling).filter(millis -> millis > 3 * p99).count(),
                "rollingP99Millis",
                rolling[rolling.length * 99 / 100]);
    }

    /** The clients call until the JVM ends. */
    private Map<String, ?> addNodeUnderOverload() {
        AtomicLong answers = new AtomicLong();
        for (int i = 0; i < OVERLOADING_CLIENTS; i++) {
            callers.execute(() -> {
                while (true) {
                    call(System.nanoTime());
                    answers.incrementAndGet();
                }
            });
        }
        swell.orders()
                .scale("thumbnails", 2, Optional.empty())
                .toCompletableFuture()
                .join();
        while (status().running() < 2) {
            Rig.sleep(Duration.ofMillis(200));
        }
        answers.set(0);
        Rig.sleep(Duration.ofSeconds(10));
        return Map.of("overloadPerSecond", answers.get() / 10.0);
    }

    /** Returns the throughput. */
    private double oneAtATime(int seconds) {
        int calls = 0;
        for (double millis = 0; millis < 1_000 * seconds; calls++) {
            millis += call(System.nanoTime());
        }
        return (double) calls / seconds;
    }

    /** Returns the sorted times of the calls. No call waits for an earlier one, and a failure ends the bench. */
    private double[] atRandom(double perSecond, int seconds) {
        List<CompletableFuture<Double>> calls = new ArrayList<>();
        long began = System.nanoTime();
        for (double at = 0; at < seconds; at += random.nextExponential() / perSecond) {
            long due = began + (long) (at * 1e9);
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            calls.add(CompletableFuture.supplyAsync(() -> call(due), callers));
        }
        return calls.stream().mapToDouble(CompletableFuture::join).sorted().toArray();
    }

    /** Returns the milliseconds since the call was due. */
    private double call(long dueNanos) {
        try {
            thumbnails.shrink(original);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return (System.nanoTime() - dueNanos) / 1e6;
    }

    private DeploymentStatus status() {
        return swell.status(Duration.ofSeconds(20))
                .toCompletableFuture()
                .join()
                .deployments()
                .get(0);
    }
}
