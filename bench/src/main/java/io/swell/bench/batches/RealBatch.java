package io.swell.bench.batches;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays one batch on real JVMs. Times are seconds on the batch's clock. */
final class RealBatch implements AutoCloseable {

    /** The processors that an idle member of such a cluster uses. The ideal's jobs get the rest. */
    private static final double OWN_CPU = 0.025;

    /** A node of the pool starts this many times as long as the first, which has no cluster to join. */
    private static final double POOL_TO_FIRST_START = 1.3;

    private static final Duration POLL = Duration.ofMillis(500);

    /** Between two lines of the timeline. A status takes CPU time of the first node. */
    private static final double LOOK_SECONDS = 3;

    /** An order may still come so long after the last job. */
    private static final double LATE_ORDER_SECONDS = 5;

    /** Nodes are watched for so long after they have cost too much. */
    private static final double OVERTIME_SECONDS = 20;

    /** So many jobs may share a CPU before any ends. Open jobs count as lost after their time, and {@link #SILENCE_SECONDS}. */
    private static final int SHARING_JOBS = 8;

    private static final double SILENCE_SECONDS = 45;
    private static final int LOG_LINES = 12;

    private final BenchBatch batch;
    private final RealFleet fleet;
    private final boolean isVerbose;
    private final Timeline timeline;
    private final LimitedCluster cluster;
    private final Set<LimitedNode> nodesOfBench;
    private long zeroNanos;
    private double lookAt;

    /**
     * Starts the first node.
     *
     * @param nodesOfBench gets the nodes of its pool; those of other batches give the start time if it has none
     */
    RealBatch(BenchBatch batch, RealFleet fleet, boolean hasSeeds, Set<LimitedNode> nodesOfBench, boolean isVerbose) {
        this.nodesOfBench = nodesOfBench;
        this.batch = batch;
        this.fleet = fleet;
        this.isVerbose = isVerbose;
        this.timeline = new Timeline(batch);
        this.cluster = new LimitedCluster(batch, fleet.settings(), hasSeeds, isVerbose);
    }

    double startCpuSeconds() {
        return cluster.startCpuSeconds();
    }

    /** After the play: the mean time from the order of a node to its first job; not a number if none had a job. */
    double secondsToFirstJob() {
        return cluster.pool().stream()
                .flatMap(node -> node.workedNanos().map(worked -> worked - node.orderedNanos).stream())
                .mapToDouble(nanos -> nanos / 1e9)
                .average()
                .orElse(Double.NaN);
    }

    /** @param afterWork is run when the batch's jobs have ended, and only idle nodes and a steady load remain */
    Verdict play(Runnable afterWork) {
        fleet.awaitReady(cluster);
        zeroNanos = cluster.jvm().ask("begin").path("nanoTime").asLong();
        cluster.first().use();
        List<Double> ends = new ArrayList<>();
        try {
            awaitNone("leftOfBatch");
            nodesOfBench.addAll(cluster.pool());
            afterWork.run();
            if (!(fleet instanceof RealFleet.ForPeak)) {
                awaitNodes();
            }
            cluster.jvm().ask("stop");
            awaitNone("open");
            JsonNode results = cluster.jvm().ask("results");
            results.path("ends").forEach(end -> ends.add(end.isNumber() ? end.asDouble() : Double.NaN));
            if (!results.path("firstFailure").asText().isEmpty()) {
                timeline.note(
                        now(),
                        "the first failure: " + results.path("firstFailure").asText());
            }
        } catch (BenchFailure e) {
            System.err.println("the first node of batch " + batch.name()
                    + " has failed, so all its jobs count as lost: " + e.getMessage());
            batch.jobs().stream().filter(job -> !job.isSteady()).forEach(job -> ends.add(Double.NaN));
        }
        cluster.requireLimits();
        return verdict(ends);
    }

    /** Waits until that count of the sender is 0, or has not fallen for too long. */
    private void awaitNone(String count) {
        double patience = SILENCE_SECONDS + SHARING_JOBS * batch.job().cpu() / Platform.CPU;
        double lastRound = batch.rounds().getLast();
        double changedAt = now();
        long before = -1;
        for (long left = poll(count); left > 0; left = poll(count)) {
            changedAt = left == before ? changedAt : now();
            before = left;
            if (now() > Math.max(changedAt, lastRound) + patience) {
                return;
            }
            Rig.sleep(POLL);
        }
    }

    private void awaitNodes() {
        double earliest = now() + LATE_ORDER_SECONDS;
        double latest = BenchBatch.HORIZON_SECONDS;
        while (now() < latest) {
            Verdict soFar = verdict(List.of());
            if (!soFar.run().keepsNodes() && now() >= earliest) {
                return;
            }
            if (fleet instanceof RealFleet.OfSwell && soFar.run().nodeSeconds() > soFar.allowedNodeSeconds()) {
                latest = Math.min(latest, now() + OVERTIME_SECONDS);
            }
            poll("open");
            Rig.sleep(POLL);
        }
    }

    private long poll(String count) {
        JsonNode progress = cluster.jvm().ask("progress");
        fleet.follow(now(), progress.path("open").asLong(), cluster);
        if (isVerbose && now() >= lookAt) {
            double at = now();
            lookAt = at + LOOK_SECONDS;
            List<Timeline.NodeUse> uses = Stream.concat(Stream.of(cluster.first()), cluster.pool().stream())
                    .filter(node -> node.endedNanos().isEmpty())
                    .map(LimitedNode::use)
                    .toList();
            timeline.look(
                    at,
                    progress.path("open").asLong(),
                    uses,
                    cluster.jvm().ask("status").path("words").asText());
        }
        return progress.path(count).asLong();
    }

    private Verdict verdict(List<Double> ends) {
        double now = now();
        List<BatchResult.Node> nodes = cluster.pool().stream()
                .map(node -> node.endedNanos()
                        .map(ended -> new BatchResult.Node(seconds(node.orderedNanos), seconds(ended), false))
                        .orElse(new BatchResult.Node(seconds(node.orderedNanos), now, true)))
                .toList();
        double start = meanStart(cluster.pool())
                .orElseGet(() -> meanStart(nodesOfBench)
                        .orElse(POOL_TO_FIRST_START
                                * meanStart(List.of(cluster.first())).orElseThrow()));
        return new Verdict(
                batch, new Platform(Platform.CPU - OWN_CPU, start, RealFleet.MOST_NODES), new BatchResult(ends, nodes));
    }

    private static OptionalDouble meanStart(Collection<LimitedNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.joinedNanos().map(joined -> joined - node.orderedNanos).stream())
                .mapToDouble(nanos -> nanos / 1e9)
                .average();
    }

    /** After the play: its timeline, and the first lines that its nodes have logged. */
    String story() {
        for (LimitedNode node : cluster.pool()) {
            timeline.note(seconds(node.orderedNanos), "ORDERED " + node.name);
            node.joinedNanos().ifPresent(at -> timeline.note(seconds(at), "JOINED " + node.name));
            node.workedNanos().ifPresent(at -> timeline.note(seconds(at), "FIRST JOB " + node.name));
            node.endedNanos().ifPresent(at -> timeline.note(seconds(at), "ENDED " + node.name));
        }
        try (Stream<String> log = Files.lines(cluster.jvm().log())) {
            return timeline.text()
                    + log.filter(line -> !line.startsWith("\t"))
                            .limit(LOG_LINES)
                            .map(line -> "    log " + line + "\n")
                            .collect(Collectors.joining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double now() {
        return seconds(System.nanoTime());
    }

    private double seconds(long nanoTime) {
        return (nanoTime - zeroNanos) / 1e9;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
