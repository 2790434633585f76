package io.swell.bench.nodes;

import akka.actor.typed.ActorSystem;
import io.swell.Swell;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.cli.text.TextTable;
import io.swell.handle.DeploymentHandle;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import io.swell.shared.protocol.ClusterStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Benchmarks a pool of real processes with four deployments, under a load that rises, falls to nothing and rises again. */
public final class NodeLoop implements Bench {

    private static final int NODE_CPU = 4;
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /**
     * A deployment and its load.
     *
     * @param perReplica ongoing requests that one replica should have
     * @param peakRate per second
     */
    private record Load(String name, double cpu, int perReplica, int minReplicas, Duration work, double peakRate) {

        double replicasAt(double share) {
            return Math.max(minReplicas, Math.ceil(share * peakRate * work.toMillis() / 1_000 / perReplica - 1e-9));
        }
    }

    /** @param share of the peak rates */
    private record Phase(int untilSecond, double share) {}

    private static final List<Load> LOADS = List.of(
            new Load("web", 0.5, 2, 1, Duration.ofMillis(400), 40),
            new Load("api", 1, 2, 0, Duration.ofSeconds(1), 10),
            new Load("jobs", 2, 1, 0, Duration.ofSeconds(30), 0.1),
            new Load("queue", 1, 2, 0, Duration.ofSeconds(40), 0.1));

    private static final List<Phase> PHASES =
            List.of(new Phase(10, 0.2), new Phase(125, 1), new Phase(205, 0.3), new Phase(305, 0), new Phase(385, 1));
    private static final List<Phase> QUICK = List.of(new Phase(30, 1), new Phase(130, 0));

    private static final String DEPLOYMENTS = """
            swell.deployment-defaults.autoscaling { look-back-period = 6s, upscale-delay = 2s, downscale-delay = 20s }
            swell.deployments {
              web { resources.cpu = 0.5, autoscaling { min-replicas = 1, max-replicas = 16 } }
              api { resources.cpu = 1, handler-config.start-up = 3s, autoscaling { min-replicas = 0, max-replicas = 8 } }
              jobs {
                resources.cpu = 2, max-ongoing-requests = 1, graceful-shutdown-timeout = 35s
                autoscaling { min-replicas = 0, max-replicas = 4, target-ongoing-requests = 1 }
              }
              # Its jobs take longer than its graceful-shutdown-timeout.
              queue {
                handler = "", resources.cpu = 1, max-ongoing-requests = 2
                autoscaling { min-replicas = 0, max-replicas = 4, backlog { drain-within = 30s, service-time = 40s } }
              }
            }
            """;

    private final CountedCalls calls = new CountedCalls();
    private double targetSeconds;
    private double neededSeconds;

    @Override
    public String question() {
        return "how many node-seconds does a changing load cost when Swell adds and removes the nodes?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        FolderQueue queue = FolderQueue.create();
        int port = BenchNode.freePort();
        ActorSystem<Void> system = PoolNode.start(BenchNode.config(
                port, port, "controller, handle", PoolNode.configuration(queue.folder(), NODE_CPU, 10) + DEPLOYMENTS));
        try (PoolProcesses processes = new PoolProcesses()) {
            Swell swell = Swell.get(system);
            Rig.await(
                    "the first replica",
                    () -> status(swell).deployments().stream().anyMatch(it -> it.running() > 0));
            List<Phase> phases = call.quick() ? QUICK : PHASES;
            double paid = -processes.seconds();
            double reported = -reportedSeconds(status(swell));
            play(phases, swell, queue, processes);
            paid += processes.seconds();
            reported += reportedSeconds(status(swell));
            Rig.await(
                    "all calls and jobs to end",
                    () -> calls.open.get() == 0 && queue.finished() + queue.cutOff() == queue.added());
            return report(phases.get(phases.size() - 1).untilSecond(), paid, reported, queue, processes);
        } finally {
            system.terminate();
            queue.delete();
        }
    }

    private void play(List<Phase> phases, Swell swell, FolderQueue queue, PoolProcesses processes) {
        Map<String, DeploymentHandle<WorkRequest, WorkDone>> handles = new HashMap<>();
        Map<String, Double> owed = new HashMap<>(Map.of("queue", 0.9));
        long began = System.nanoTime();
        double now = 0;
        double sampled = 0;
        for (Phase phase : phases) {
            while (now < phase.untilSecond()) {
                Rig.sleep(STEP);
                double passed = (System.nanoTime() - began) / 1e9 - now;
                now += passed;
                for (Load load : LOADS) {
                    double due = owed.getOrDefault(load.name(), 0.0) + passed * phase.share() * load.peakRate();
                    for (; due >= 1; due--) {
                        if (load.name().equals("queue")) {
                            queue.add(load.work());
                        } else {
                            calls.call(
                                    handles.computeIfAbsent(
                                            load.name(), name -> swell.handle(name, WorkRequest.class, WorkDone.class)),
                                    load.work());
                        }
                    }
                    owed.put(load.name(), due);
                }
                neededSeconds += passed * packed(load -> load.replicasAt(phase.share()));
                if (now - sampled >= 1) {
                    Map<String, Integer> targets = new HashMap<>();
                    status(swell)
                            .deployments()
                            .forEach(it -> targets.put(it.deployment().name(), it.target()));
                    int nodes = packed(load -> targets.getOrDefault(load.name(), 0));
                    targetSeconds += (now - sampled) * nodes;
                    if ((int) now / 5 > (int) sampled / 5) {
                        System.err.printf(
                                Locale.ROOT,
                                "%3.0f s: %d nodes, %d for the targets %s%n",
                                now,
                                processes.living(),
                                nodes,
                                targets);
                    }
                    sampled = now;
                }
            }
        }
    }

    /** The fewest nodes for these replicas. Each size divides the next larger one, so their sum decides. */
    private static int packed(ToDoubleFunction<Load> replicas) {
        return (int) Math.ceil(LOADS.stream()
                        .mapToDouble(load -> load.cpu() * replicas.applyAsDouble(load))
                        .sum()
                / NODE_CPU);
    }

    static ClusterStatus status(Swell swell) {
        return swell.status(PATIENCE).toCompletableFuture().join();
    }

    private static double reportedSeconds(ClusterStatus status) {
        return status.nodes().orElseThrow().pools().get(0).usage().paid().nodeSeconds();
    }

    private BenchReport report(int seconds, double paid, double reported, FolderQueue queue, PoolProcesses processes) {
        int peak = packed(load -> load.replicasAt(1));
        double fixed = (double) peak * seconds;
        BenchReport report = new BenchReport("nodes");
        TextTable table = new TextTable("", ">node-seconds", ">below the fixed fleet");
        for (Map.Entry<String, Double> row : List.of(
                Map.entry("fixed fleet of " + peak + " nodes", fixed),
                Map.entry("processes, from start to end", paid),
                Map.entry("as Swell reports them", reported),
                Map.entry("targets, packed", targetSeconds),
                Map.entry("load, packed, without delays", neededSeconds))) {
            table.row(row.getKey(), Math.round(row.getValue()), Math.round(100 * (1 - row.getValue() / fixed)) + " %");
            report.variant(row.getKey()).put("nodeSeconds", row.getValue());
        }
        return report.table(table)
                .line("")
                .line("%d processes started, at most %d at a time; %d jobs; %d calls, of which %d waited over 1 s"
                        .formatted(
                                processes.started(),
                                processes.most(),
                                queue.added(),
                                calls.sent.get(),
                                calls.late.get()))
                .must(Must.atMost("node-seconds for one of the packed targets", "", 1.15, paid / targetSeconds))
                .must(Must.atMost("error of the reported node-seconds", "%", 2, 100 * Math.abs(reported / paid - 1)))
                .must(Must.never("jobs cut off", queue.cutOff()))
                .must(Must.never("failed calls", calls.failed.get()));
    }
}
