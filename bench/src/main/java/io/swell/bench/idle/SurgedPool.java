package io.swell.bench.idle;

import io.swell.Swell;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.idle.JvmCensus.Counts;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.PoolProcesses;
import io.swell.cli.text.TextTable;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A pool of processes, whose deployments all surge to ten actors and then rest. This JVM has the controller and the routers. */
final class SurgedPool implements AutoCloseable {

    private static final int FEWEST_NODES = 1;
    private static final int MODEL_MEBIBYTES = 200;

    /** Ten of its actors reserve more than a node offers, so that the pool grows. */
    private static final String LARGE = "large";

    private static final String SETTINGS =
            """
            swell.deployments.%s { resources.memory = 150MiB, autoscaling {} }
            swell.node-pools.general {
              resources { cpu = 2, memory = 1100MiB }
              min-nodes = %d
              max-nodes = 3
              keep-empty = 10s
              processes { main-class = %s, java-options = ["%s", "-Xmx1536m"] }
            }
            """.formatted(LARGE, FEWEST_NODES, IdleNode.class.getName(), PoolProcesses.MARK);

    /** The deployments get their batches one after another within this time, while {@link #LARGE} has work for ten actors. */
    private static final int SURGE_SECONDS = 30;

    private static final int BATCH = 50;

    /** An idle thread ends after a minute. */
    private static final Duration REST = Duration.ofSeconds(70);

    /** From the end of the surge. The forecast keeps the nodes of a peak for three minutes. */
    private static final Duration LONGEST_SHRINKING = Duration.ofMinutes(6);

    /** Several times {@code keep-empty}, and longer than the 30 s that a decision looks back. */
    private static final Duration WATCHED = Duration.ofSeconds(40);

    /** Akka's own dispatchers start and end threads as they need them. */
    private static final int MORE_THREADS = 15;

    /** With fewer further actors for each deployment, the growth of the heap would be mostly noise. */
    private static final int FURTHER_FOR_HEAP = 4;

    /** Some may be on their way to another node. */
    private static final double PERCENT_THAT_STAY = 95;

    private final BenchReport report;
    private final List<String> deployments;
    private final PoolProcesses processes = new PoolProcesses();
    private final JvmCensus own = new JvmCensus();
    private final Swell swell;
    private final RoutedJobs jobs;
    private final long beganNanos = System.nanoTime();
    private long surgeEndedNanos;
    private int unanswered;

    SurgedPool(int count, BenchReport report) {
        this.report = report;
        this.deployments = IntStream.range(0, count)
                .mapToObj(i -> BenchNode.deployment(i).name())
                .toList();
        String settings = IdleNode.SETTINGS
                + JvmCensus.BINDING
                + SETTINGS
                + IdleNode.neighbour(MODEL_MEBIBYTES)
                + BenchNode.deployments(count);
        int port = BenchNode.freePort();
        this.swell = IdleNode.start(BenchNode.config(port, port, "controller, handle", settings), own);
        this.jobs = new RoutedJobs(swell);
    }

    void surgeAndRest() {
        Rig.await("the first node", Duration.ofSeconds(1), () -> !openNodes().isEmpty());
        Rig.await("half of the first actors", Duration.ofSeconds(1), () -> 2 * withActors() > deployments.size());
        Rig.await("all first actors", Duration.ofSeconds(1), () -> withActors() > deployments.size());
        // So that what a deployment needs once, such as its router, does not count for its further actors.
        BenchFailure.unless(callEach() == 0, "jobs are unanswered before the surge");
        Counts ownBefore = own.take();
        Map<String, Counts> before = census();

        progress("the surge begins");
        surge();
        progress("the surge has ended");
        Rig.sleep(REST);
        Map<String, Counts> after = census();
        Counts ownAfter = own.take();

        judgeActors(after.values());
        TextTable table = new TextTable(
                "JVM",
                ">actors before",
                ">at rest",
                ">threads before",
                ">at rest",
                ">of replicas",
                ">heap before, MiB",
                ">at rest",
                ">kB for each further actor");
        int further = sum(after.values(), Counts::alive) - sum(before.values(), Counts::alive);
        judgeJvm("controller and routers", ownBefore, ownAfter, further, table);
        Counts first = before.values().iterator().next();
        after.forEach((node, counts) -> {
            Counts earlier = before.getOrDefault(node, first);
            String name = before.containsKey(node) ? "first node" : "later node " + node;
            judgeJvm(name, earlier, counts, counts.alive() - earlier.alive(), table);
        });
        report.line(deployments.size() + " deployments, before their surge and " + REST.toSeconds()
                        + " s after it; a later node is compared with the first")
                .table(table)
                .line("");

        jobs.send(IdleNode.NEIGHBOUR, 1);
        report.must(Must.never("pool: the neighbour does not answer", jobs.awaitReplies()));
        progress("the neighbour was called");
    }

    private void surge() {
        long fromNanos = System.nanoTime();
        int steps = 10 * SURGE_SECONDS;
        for (int step = 0; step < steps; step++) {
            Rig.sleep(Duration.ofNanos(Math.max(0, fromNanos + step * 100_000_000L - System.nanoTime())));
            deployments
                    .subList(step * deployments.size() / steps, (step + 1) * deployments.size() / steps)
                    .forEach(name -> jobs.send(name, BATCH));
            jobs.send(LARGE, 1);
        }
        unanswered += jobs.awaitReplies();
        surgeEndedNanos = System.nanoTime();
    }

    /** Only open nodes count, since the actors of a node that can go may stop. One that has moved is still there. */
    private void judgeActors(Collection<Counts> atRest) {
        int all = deployments.stream()
                .mapToInt(name -> Math.min(10, jobs.actorsThatAnswered(name)))
                .sum();
        double reached = (double) all / deployments.size();
        int alive = sum(atRest, Counts::alive);
        int started = sum(atRest, Counts::started);
        double stayed = Math.min(100, 100.0 * alive / Math.min(all, started));
        report.line("%d actors have started on the open nodes, and %d of them have stopped."
                .formatted(started, started - alive));
        report.must(Must.atLeast("pool: actors of a deployment in the surge", "", IdleNode.ENOUGH_ACTORS, reached)
                        .promised())
                .must(Must.atLeast("pool: actors that are still there at rest", "%", PERCENT_THAT_STAY, stayed)
                        .promised());
    }

    /** The threads that the first jobs have left behind are no part of the former number. */
    private void judgeJvm(String name, Counts before, Counts after, int furtherActors, TextTable table) {
        int former = before.threads() - before.replicaThreads();
        Map<String, Object> figures = report.variant(name);
        figures.putAll(Map.of("before", before, "atRest", after));
        String perActor = "-";
        if (furtherActors >= FURTHER_FOR_HEAP * deployments.size()) {
            double bytes = (double) (after.heapBytes() - before.heapBytes()) / furtherActors;
            figures.put("heapBytesPerIdleActor", bytes);
            perActor = String.format(Locale.ROOT, "%.1f", bytes / 1e3);
        }
        table.row(
                name,
                before.alive(),
                after.alive(),
                former,
                after.threads(),
                after.replicaThreads(),
                before.heapBytes() >> 20,
                after.heapBytes() >> 20,
                perActor);
        report.must(Must.atMost("pool: threads at rest, " + name, "", former + MORE_THREADS, after.threads())
                .promised());
    }

    void shrink() {
        while (processes.pids().size() > FEWEST_NODES
                && System.nanoTime() - surgeEndedNanos < LONGEST_SHRINKING.toNanos()) {
            Rig.sleep(Duration.ofSeconds(1));
        }
        long seconds = Duration.ofNanos(System.nanoTime() - surgeEndedNanos).toSeconds();
        int nodes = processes.pids().size();
        int started = processes.started();
        progress("the pool is watched");
        Rig.sleep(WATCHED);
        int startedLater = processes.started() - started;
        int actors = sum(census().values(), Counts::alive);
        if (nodes > FEWEST_NODES) {
            nodes().forEach(node -> report.line(node.id() + " stays: " + node.why()));
        }
        jobs.send(IdleNode.NEIGHBOUR, 1);
        jobs.send(LARGE, 1);
        unanswered += callEach();

        report.variant("pool").putAll(Map.of("mostNodes", processes.most(), "nodes", nodes, "actors", actors));
        report.line("The pool had up to %d nodes, and %d at %d s after the surge. %d actors are left."
                        .formatted(processes.most(), nodes, seconds, actors))
                .must(Must.atLeast("pool: most nodes", "", FEWEST_NODES + 1, processes.most())
                        .promised())
                .must(Must.atMost("pool: nodes at rest", "", FEWEST_NODES, nodes)
                        .promised())
                .must(Must.never("pool: nodes that start after that", startedLater))
                .must(Must.never("pool: unanswered jobs", unanswered));
    }

    /** How many deployments have an actor. */
    private long withActors() {
        return status().deployments().stream().filter(it -> it.running() > 0).count();
    }

    /** Returns how many jobs are unanswered. */
    private int callEach() {
        deployments.forEach(name -> jobs.send(name, 1));
        return jobs.awaitReplies();
    }

    /** By the id of each open node. */
    private Map<String, Counts> census() {
        Map<String, Counts> counts = new HashMap<>();
        openNodes().forEach(node -> counts.put(node.id(), JvmCensus.ask(swell.system(), node.address())));
        return counts;
    }

    private List<NodeStatus> openNodes() {
        return nodes().stream()
                .filter(node -> node.state().equals("open") && !node.address().isEmpty())
                .toList();
    }

    private List<NodeStatus> nodes() {
        return status().nodes().stream()
                .flatMap(nodes -> nodes.pools().stream())
                .flatMap(pool -> pool.nodes().stream())
                .toList();
    }

    private ClusterStatus status() {
        return swell.status(Duration.ofSeconds(30)).toCompletableFuture().join();
    }

    private void progress(String what) {
        System.err.printf(
                "%3d s: %s; replicas by node: %s%n",
                Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds(),
                what,
                nodes().stream().map(node -> Integer.toString(node.replicas())).collect(Collectors.joining("+")));
    }

    private static int sum(Collection<Counts> all, ToIntFunction<Counts> figure) {
        return all.stream().mapToInt(figure).sum();
    }

    @Override
    public void close() {
        try (processes) {
            swell.close();
        }
    }
}
