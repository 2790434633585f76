package io.swell.bench.batches;

import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What happened during one batch, for {@code --verbose}. Times count from its first round. Thread-safe. */
final class Timeline {

    /** @param cpu the share of the node's CPU that was in use, from 0 to 1 */
    record NodeUse(String id, int replicas, int jobs, double cpu) {}

    private record Line(double at, String words) {}

    private final BenchBatch batch;
    private final List<Line> lines = new ArrayList<>();
    private String latestStatus = "";

    Timeline(BenchBatch batch) {
        this.batch = batch;
    }

    synchronized void note(double at, String words) {
        lines.add(new Line(at, words));
    }

    /** A status is only repeated if it has changed. */
    synchronized void look(double at, long open, List<NodeUse> nodes, String status) {
        String uses = nodes.stream()
                .map(node -> String.format(
                        Locale.ROOT, "%s %d/%d %.0f%%", node.id, node.jobs, node.replicas, 100 * node.cpu))
                .collect(Collectors.joining(", "));
        note(at, "open " + open + " [" + uses + "]" + (status.equals(latestStatus) ? "" : " " + status));
        latestStatus = status;
    }

    /** Leaves out the lines that repeat the one before. */
    synchronized String text() {
        StringBuilder text = new StringBuilder(String.format(
                "batch %s, %s: %s. A node has running jobs/replicas, and its CPU use.%n",
                batch.name(), Drawing.inWords(batch.way()), batch.words()));
        String before = "";
        lines.sort(Comparator.comparingDouble(Line::at));
        for (Line line : lines) {
            if (!line.words.equals(before)) {
                text.append(String.format(
                        Locale.ROOT, "%7.1f %s%n", line.at - batch.rounds().getFirst(), line.words));
            }
            before = line.words;
        }
        return text.toString();
    }

    static String status(DeploymentStatus status) {
        return ("target " + status.target() + ", pending " + status.pending() + ": " + status.reason()
                        + (status.detail().isEmpty() ? "" : " | " + status.detail()))
                .strip();
    }
}
