package io.swell.bench.nodes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.nodes.SharedNode.Work;
import io.swell.cli.text.TextTable;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs ten services that wait and compute on a real node of one CPU. One of them bursts, and the pool adds a second node. Then it simulates
 * the same calls. Needs Linux and two idle CPUs.
 */
public final class SharedPool implements Bench {

    private static final int SERVICES = 10;

    /** Nodes in this JVM. Each has its own connections, and its own knowledge of the pool's nodes. */
    private static final int CALLERS = 4;

    private static final String BURSTING = name(0);

    private static final int BURST_FROM_SECOND = 40;
    private static final int BURST_UNTIL_SECOND = 130;
    private static final int SECONDS = 450;

    private static final Duration SLO_WAIT = Duration.ofMillis(500);

    private static final double LATE_ERROR_POINTS = 1;

    /** The code has nothing to load. */
    private static final Duration COLD_START = Duration.ofMillis(500);

    private static final String CONFIGURATION = """
            bench.last-cpu = %s
            akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            swell.management.enabled = false
            swell.deployment-defaults { max-ongoing-requests = auto, autoscaling { max-replicas = 4, slo.wait = %dms } }
            swell.node-pools.general {
              resources.cpu = 1, min-nodes = 1, max-nodes = 2, start-time = 12s, poll-interval = 1s
              processes {
                main-class = io.swell.bench.nodes.SharedNode
                java-options = ["%s", "-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-XX:-AlwaysPreTouch"]
              }
            }
            """;

    /** Times are seconds. */
    private record Call(double at, String service, double waitsBefore, double computes, double waitsAfter) {

        double takes() {
            return waitsBefore + computes + waitsAfter;
        }
    }

    /** @param late by service */
    private record Result(double nodeSeconds, Map<String, Long> late) {

        long allLate() {
            return late.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    @Override
    public String question() {
        return "do ten services that share a CPU cost what simulate says, while one bursts? are late calls counted as callers see them?";
    }

    private static String name(int service) {
        return "service-" + service;
    }

    /** The nine neighbours use a sixth of a CPU together, and the burst nine tenths. */
    private static List<Call> calls() {
        SplittableRandom random = new SplittableRandom(1);
        List<Call> calls = new ArrayList<>();
        for (int service = 0; service < SERVICES; service++) {
            double computes = service == 0 ? 0.15 : 0.01 * (1 + service % 3);
            double waits = service == 0 ? 0.3 : 0.1 * (service - 1);
            for (double at = random.nextDouble(); at < SECONDS; at += random.nextExponential() / rate(service, at)) {
                double size = 0.5 + random.nextDouble();
                double before = random.nextDouble() * waits;
                calls.add(new Call(at, name(service), size * before, size * computes, size * (waits - before)));
            }
        }
        calls.sort(Comparator.comparingDouble(Call::at));
        return calls;
    }

    /** Calls per second. */
    private static double rate(int service, double second) {
        if (service != 0) {
            return 1;
        }
        return second >= BURST_FROM_SECOND && second < BURST_UNTIL_SECOND ? 6 : 0.5;
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try {
            Path lastCpu = Files.createTempFile("swell-bench-", ".cpu");
            try {
                return run(config(lastCpu));
            } finally {
                Files.delete(lastCpu);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Config config(Path lastCpu) {
        int port = BenchNode.freePort();
        String text = CONFIGURATION.formatted(
                        ConfigUtil.quoteString(lastCpu.toString()), SLO_WAIT.toMillis(), PoolProcesses.MARK)
                + IntStream.range(0, SERVICES)
                        .mapToObj(service -> "swell.deployments." + name(service) + ".autoscaling {}\n")
                        .collect(Collectors.joining());
        return BenchNode.config(port, port, "controller, handle", text);
    }

    private static Config callerConfig(Config controller) {
        return BenchNode.config(
                BenchNode.freePort(),
                controller.getInt("akka.remote.artery.canonical.port"),
                "handle",
                "swell.management.enabled = false, akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off");
    }

    private static BenchReport run(Config config) {
        List<Call> calls = calls();
        List<MeterRegistry> registries = Stream.<MeterRegistry>generate(SimpleMeterRegistry::new)
                .limit(CALLERS)
                .toList();
        Swell swell = Swell.node(config).metrics(registries.get(0)).start();
        List<Swell> callers = new ArrayList<>(List.of(swell));
        try (PoolProcesses processes = new PoolProcesses()) {
            long began = System.nanoTime();
            while (callers.size() < CALLERS) {
                callers.add(Swell.node(callerConfig(config))
                        .metrics(registries.get(callers.size()))
                        .start());
            }
            Rig.await(
                    "all replicas",
                    Duration.ofSeconds(1),
                    () -> deployments(swell).stream()
                                    .filter(it -> it.running() > 0)
                                    .count()
                            == SERVICES);
            double age = (System.nanoTime() - began) / 1e9;
            double before = processes.seconds();
            Map<String, Long> late = make(calls, callers);
            double paid = processes.seconds() - before;
            Rig.sleep(Duration.ofSeconds(1)); // the last answers are counted after their callers have them
            Map<String, Long> counted = registries.stream()
                    .flatMap(metrics -> metrics.find("swell.requests.late").counters().stream())
                    .collect(Collectors.toMap(
                            it -> Objects.requireNonNull(it.getId().getTag("deployment")),
                            it -> Math.round(it.count()),
                            Long::sum));
            long nodeStart =
                    NodeLoop.status(swell).nodes().orElseThrow().pools().get(0).startMillis();
            return report(
                    calls, new Result(paid, late), new Result(paid, counted), simulate(calls, config, nodeStart, age));
        } finally {
            callers.forEach(caller -> caller.system().terminate());
        }
    }

    private static List<DeploymentStatus> deployments(Swell swell) {
        return NodeLoop.status(swell).deployments();
    }

    /** Returns the late calls by service. No call waits for an earlier one, and a failure ends the bench. */
    private static Map<String, Long> make(List<Call> calls, List<Swell> nodes) {
        SplittableRandom random = new SplittableRandom(2);
        Map<String, List<Work>> clients = IntStream.range(0, SERVICES)
                .mapToObj(SharedPool::name)
                .collect(Collectors.toMap(
                        name -> name,
                        name -> nodes.stream()
                                .map(node -> node.client(name, Work.class))
                                .toList()));
        ExecutorService callers = Executors.newCachedThreadPool();
        try {
            List<CompletableFuture<Boolean>> isLate = new ArrayList<>();
            long began = System.nanoTime();
            for (Call call : calls) {
                Rig.sleep(Duration.ofNanos(Math.max(0, began + nanos(call.at()) - System.nanoTime())));
                Work client =
                        Objects.requireNonNull(clients.get(call.service())).get(random.nextInt(CALLERS));
                isLate.add(CompletableFuture.supplyAsync(() -> isLate(call, client), callers));
            }
            return IntStream.range(0, calls.size())
                    .filter(i -> isLate.get(i).join())
                    .mapToObj(calls::get)
                    .collect(Collectors.groupingBy(Call::service, Collectors.counting()));
        } finally {
            callers.shutdownNow();
        }
    }

    private static boolean isLate(Call call, Work client) {
        long began = System.nanoTime();
        try {
            client.run(nanos(call.waitsBefore()), nanos(call.computes()), nanos(call.waitsAfter()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return System.nanoTime() - began > nanos(call.takes()) + SLO_WAIT.toNanos();
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * TimeUnit.SECONDS.toNanos(1));
    }

    /** @param age seconds for which the real deployments existed before the first call, on one node */
    private static Result simulate(List<Call> calls, Config config, long nodeStartMillis, double age) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell.node-pools.general.start-time = " + nodeStartMillis + "ms")
                        .withFallback(config));
        ClusterOutcome outcome = ClusterSimulation.run(
                settings,
                settings.deployments().stream()
                        .map(it -> load(it, settings, calls, age))
                        .toList(),
                0,
                share -> {});
        return new Result(
                Objects.requireNonNull(outcome.pools().get("general")).paid().nodeSeconds() - age,
                outcome.deployments().stream()
                        .collect(Collectors.toMap(
                                Outcome::policy, it -> Math.round(it.violationRate() * it.requests()))));
    }

    private static ClusterSimulation.Load load(
            DeploymentConfig deployment, SwellSettings settings, List<Call> calls, double age) {
        List<Call> own = calls.stream()
                .filter(call -> call.service().equals(deployment.id().name()))
                .toList();
        Trace.Builder builder = new Trace.Builder();
        own.forEach(call -> builder.add(age + call.at(), call.takes()));
        Trace trace = builder.build().computing(request -> own.get(request).computes());
        return new ClusterSimulation.Load(
                deployment,
                trace,
                Conditions.of(deployment, settings, trace, COLD_START, SLO_WAIT)
                        .withWarmReplicas(1)
                        .withHandles(CALLERS));
    }

    private static BenchReport report(List<Call> calls, Result real, Result counted, Result simulated) {
        BenchReport report = new BenchReport("shared-pool");
        TextTable table =
                new TextTable("", ">node-seconds", ">late calls", ">of the burst's service", ">of its neighbours");
        for (Map.Entry<String, Result> row : List.of(
                Map.entry("the callers' clock", real),
                Map.entry("Swell's metrics", counted),
                Map.entry("simulate", simulated))) {
            Result result = row.getValue();
            long ofBurst = result.late().getOrDefault(BURSTING, 0L);
            table.row(
                    row.getKey(),
                    Math.round(result.nodeSeconds()),
                    String.format(Locale.ROOT, "%.2f %%", 100.0 * result.allLate() / calls.size()),
                    ofBurst,
                    result.allLate() - ofBurst);
            report.variant(row.getKey()).putAll(Map.of("nodeSeconds", result.nodeSeconds(), "late", result.late()));
        }
        return report.table(table)
                .line("")
                .line("%d calls, of which %d went to the service that bursts"
                        .formatted(
                                calls.size(),
                                calls.stream()
                                        .filter(call -> call.service().equals(BURSTING))
                                        .count()))
                .must(Must.atMost(
                        "simulate's error of node time",
                        "%",
                        10,
                        100 * Math.abs(simulated.nodeSeconds() / real.nodeSeconds() - 1)))
                .must(Must.atMost(
                        "simulate's error of late calls",
                        "points",
                        LATE_ERROR_POINTS,
                        100.0 * Math.abs(simulated.allLate() - real.allLate()) / calls.size()))
                .must(Must.atMost(
                        "the metrics' error of late calls",
                        "points",
                        0.5,
                        100.0 * Math.abs(counted.allLate() - real.allLate()) / calls.size()));
    }
}
