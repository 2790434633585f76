package io.swell.bench.idle;

import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.jvm.ChildJvm;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Single nodes without a pool, on which a neighbour's model fits only if some idle actors go. */
final class CrowdedNodes {

    /** A node with this heap offers 377 MiB. Ten actors take 300 of them, or 280, and the neighbour needs 210. */
    private static final int HEAP_MEBIBYTES = 512;

    private static final int MODEL_MEBIBYTES = 200;
    private static final String CROWD = "crowd";

    /** Ten actors take 10 s for them, which leaves time to measure their starts. */
    private static final int JOBS = 100;

    /** Longer than the 30 s for which a peak counts as needed. */
    private static final Duration IDLE = Duration.ofSeconds(35);

    /** The neighbour's first job, with the other actors before and after it. */
    private record Arrival(int actorsBefore, int actorsAfter, boolean isAnswered, double seconds) {}

    private CrowdedNodes() {}

    static void run(boolean isQuick, BenchReport report) {
        try (BenchCluster holding = cluster();
                BenchCluster reserving = cluster()) {
            ChildJvm ofHeap = start(holding, "heap", "bench.model-mebibytes.crowd = 28");
            ChildJvm ofReservation =
                    start(reserving, "reservation", "swell.deployments.crowd.resources.memory = 30MiB");
            List<ChildJvm> both = List.of(ofHeap, ofReservation);
            both.forEach(node -> send(node, CROWD, JOBS));
            int unanswered = both.stream().mapToInt(CrowdedNodes::awaitReplies).sum();
            Rig.sleep(isQuick ? Duration.ofSeconds(5) : IDLE);

            // Both at once, so that the actors of each have been idle for the same time.
            List<CompletableFuture<Arrival>> arrivals = both.stream()
                    .map(node ->
                            CompletableFuture.supplyAsync(() -> callNeighbour(node), task -> new Thread(task).start()))
                    .toList();
            TextTable table =
                    new TextTable("idle actors hold", ">before", ">beside the neighbour", ">its first reply, s");
            judge("heap", ofHeap, arrivals.getFirst().join(), table, report);
            judge("reservation", ofReservation, arrivals.get(1).join(), table, report);
            both.forEach(node -> send(node, CROWD, 1));
            unanswered += both.stream().mapToInt(CrowdedNodes::awaitReplies).sum();
            report.line("Crowded nodes")
                    .table(table)
                    .line("")
                    .must(Must.never("crowded: unanswered jobs of the idle actors", unanswered));
        }
    }

    private static BenchCluster cluster() {
        return new BenchCluster(IdleNode.class, HEAP_MEBIBYTES, List.of("-XX:TieredStopAtLevel=1"));
    }

    private static ChildJvm start(BenchCluster cluster, String name, String crowd) {
        String settings = IdleNode.SETTINGS + IdleNode.neighbour(MODEL_MEBIBYTES)
                + "swell.deployments.crowd.autoscaling {}\n" + crowd;
        ChildJvm node = cluster.start(name, "controller, handle, replica", settings, Duration.ZERO);
        Rig.await("the first actor", () -> actors(node) > 0);
        return node;
    }

    private static Arrival callNeighbour(ChildJvm node) {
        int before = actors(node);
        long beganNanos = System.nanoTime();
        send(node, IdleNode.NEIGHBOUR, 1);
        boolean isAnswered = awaitReplies(node) == 0;
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        return new Arrival(before, actors(node) - (isAnswered ? 1 : 0), isAnswered, seconds);
    }

    private static void judge(String held, ChildJvm node, Arrival arrival, TextTable table, BenchReport report) {
        String what = "crowded by " + held;
        table.row(
                held,
                arrival.actorsBefore(),
                arrival.actorsAfter(),
                arrival.isAnswered() ? Math.round(arrival.seconds()) : "-");
        report.variant(what).put("neighbour", arrival);
        if (!arrival.isAnswered()) {
            node.ask("details").path("lines").forEach(line -> report.line(what + ": " + line.asText()));
        }
        report.must(Must.atLeast(what + ": idle actors before", "", IdleNode.ENOUGH_ACTORS, arrival.actorsBefore())
                        .promised())
                .must(Must.never(what + ": the neighbour does not answer", arrival.isAnswered() ? 0 : 1))
                .must(Must.never(what + ": out of memory", node.countLogged(Pattern.compile("OutOfMemoryError"))));
    }

    private static void send(ChildJvm node, String deployment, int jobs) {
        node.ask("send", Map.of("deployment", deployment, "jobs", jobs));
    }

    private static int awaitReplies(ChildJvm node) {
        return node.ask("replies").path("unanswered").asInt();
    }

    private static int actors(ChildJvm node) {
        return node.ask("actors").path("alive").asInt();
    }
}
