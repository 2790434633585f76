package io.swell.bench.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TryAgain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Main class of the nodes of the benches in which calls meet trouble. The first node runs the controller and makes the calls.
 *
 * <p>Arguments: own port, port of the first node, and HOCON with the deployments.
 */
public final class TroubledNode {

    private static final ScheduledExecutorService CLOCK = Executors.newSingleThreadScheduledExecutor();
    private static final Map<String, Tally> TALLIES = new ConcurrentHashMap<>();

    /** What happened to the calls of one deployment in this JVM. */
    private static final class Tally {
        private final AtomicInteger replicas = new AtomicInteger();
        private final AtomicInteger open = new AtomicInteger();
        private final AtomicLong calls = new AtomicLong();
        private final AtomicLong runs = new AtomicLong();
        private final AtomicLong failed = new AtomicLong();
        private final BlockingQueue<Long> answerNanos = new LinkedBlockingQueue<>();
        private final Set<Long> answeringProcesses = ConcurrentHashMap.newKeySet();

        /** The figures since the last time. */
        Map<String, ?> take() {
            List<Long> nanos = new ArrayList<>();
            answerNanos.drainTo(nanos);
            Collections.sort(nanos);
            return Map.of(
                    "calls",
                    calls.getAndSet(0),
                    "runs",
                    runs.getAndSet(0),
                    "failed",
                    failed.getAndSet(0),
                    "answered",
                    nanos.size(),
                    "p99Millis",
                    nanos.isEmpty() ? 0 : nanos.get(nanos.size() * 99 / 100) / 1_000_000);
        }

        Map<String, ?> state() {
            return Map.of("replicas", replicas.get(), "open", open.get(), "processes", answeringProcesses.size());
        }
    }

    /**
     * Answers with the id of its process. Its {@code handler-config} has {@code millis}, the mean time of an answer, or {@code
     * declines}; and perhaps {@code first-slower-millis} for one replica, or a {@code journal} of the requests that began.
     */
    public static final class Work implements RequestHandler<Long, Long> {
        private final Config config;
        private final Tally tally;
        private final long slowerMillis;

        public Work(ReplicaContext replica) {
            config = replica.config();
            tally = tally(replica.replica().deployment().name());
            boolean isFirst = tally.replicas.incrementAndGet() == 1;
            slowerMillis = isFirst && config.hasPath("first-slower-millis") ? config.getLong("first-slower-millis") : 0;
        }

        @Override
        public CompletionStage<Long> handle(Long number, RequestContext request) throws IOException {
            tally.runs.incrementAndGet();
            if (config.hasPath("declines")) {
                throw new TryAgain("declines everything");
            }
            if (config.hasPath("journal")) {
                Files.writeString(Path.of(config.getString("journal")), number + "\n", StandardOpenOption.APPEND);
            }
            long millis = slowerMillis
                    + Math.round(config.getInt("millis")
                            * ThreadLocalRandom.current().nextDouble(0.5, 1.5));
            return new CompletableFuture<Long>()
                    .completeOnTimeout(ProcessHandle.current().pid(), millis, TimeUnit.MILLISECONDS);
        }
    }

    private final Swell swell;
    private final Map<String, DeploymentHandle<Long, Long>> handles = new HashMap<>();
    private final Map<String, Future<?>> loads = new HashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();

    private TroubledNode(int port, int firstPort, String deployments) {
        String defaults = """
                swell.management.enabled = false
                swell.deployment-defaults { handler = "%s", resources.cpu = 0.01 }
                """.formatted(Work.class.getName());
        swell = Swell.get(NodeMain.start(BenchNode.config(
                port,
                firstPort,
                port == firstPort ? "controller, handle, replica" : "replica",
                defaults + deployments)));
    }

    public static void main(String[] arguments) {
        TroubledNode node =
                new TroubledNode(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2]);
        new ChildCommands()
                .on("load", node::load)
                .on("take", of -> tally(of.get("deployment").asText()).take())
                .on("state", of -> tally(of.get("deployment").asText()).state())
                .serve();
    }

    private static Tally tally(String deployment) {
        return TALLIES.computeIfAbsent(deployment, name -> new Tally());
    }

    /** Calls at a steady rate from now on, however long answers take. */
    private Map<String, ?> load(JsonNode load) {
        String deployment = load.get("deployment").asText();
        int perSecond = load.get("perSecond").asInt();
        Optional.ofNullable(loads.remove(deployment)).ifPresent(before -> before.cancel(false));
        if (perSecond > 0) {
            DeploymentHandle<Long, Long> handle =
                    handles.computeIfAbsent(deployment, name -> swell.handle(name, Long.class, Long.class));
            Tally tally = tally(deployment);
            Runnable caller = () -> {
                tally.calls.incrementAndGet();
                tally.open.incrementAndGet();
                call(handle, tally, load.get("retries").asInt(), System.nanoTime());
            };
            loads.put(deployment, CLOCK.scheduleAtFixedRate(caller, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS));
        }
        return Map.of();
    }

    private void call(DeploymentHandle<Long, Long> handle, Tally tally, int retries, long beganNanos) {
        handle.call(lastNumber.incrementAndGet()).whenComplete((process, failure) -> {
            if (failure == null) {
                tally.answerNanos.add(System.nanoTime() - beganNanos);
                tally.answeringProcesses.add(process);
            } else if (retries > 0) {
                call(handle, tally, retries - 1, beganNanos);
                return;
            } else {
                tally.failed.incrementAndGet();
            }
            tally.open.decrementAndGet();
        });
    }
}
