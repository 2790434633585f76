package io.swell.bench.naive;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.bench.naive.NaiveReports.ColumnarReport;
import io.swell.bench.naive.NaiveReports.HandleReport;
import io.swell.shared.protocol.WireMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;

/**
 * Receives {@link NaiveReports}. It keeps the ongoing requests of each handle, as last reported, and their sum for each
 * deployment.
 */
public final class NaiveSink {

    /**
     * Requests what was received since the last such request. Stays in the JVM.
     *
     * @param forget whether to forget the load of all handles, since other senders report from now on
     */
    public record Take(boolean forget, CompletableFuture<Taken> answer) implements WireMessage {}

    /**
     * Answer to {@link Take}.
     *
     * @param allMessages since the sink started
     * @param ongoing present ongoing requests of all deployments
     * @param ageNanos time from reading the load until it was added to the sums
     */
    public record Taken(long allMessages, long entries, long ongoing, Histogram ageNanos) {}

    private final Map<String, Map<String, Integer>> handles = new HashMap<>();
    private final Map<String, Map<Long, Integer>> handlesByProcess = new HashMap<>();
    private final Map<String, int[]> deployments = new HashMap<>();
    private Histogram ageNanos = new Histogram(3);
    private long messages;
    private long entries;

    private NaiveSink() {}

    public static Behavior<WireMessage> create() {
        return Behaviors.setup(context -> new NaiveSink().receive());
    }

    private Behavior<WireMessage> receive() {
        return Behaviors.receive(WireMessage.class)
                .onMessage(HandleReport.class, report -> counted(report.nanoTime(), () -> fold(report)))
                .onMessage(ColumnarReport.class, report -> counted(report.nanoTime(), () -> fold(report)))
                .onMessage(Take.class, this::take)
                .build();
    }

    private Behavior<WireMessage> counted(long readNanos, Runnable fold) {
        messages++;
        fold.run();
        ageNanos.recordValue(Math.max(0, System.nanoTime() - readNanos));
        return Behaviors.same();
    }

    private void fold(HandleReport report) {
        int ongoing = report.queued();
        for (int running : report.running().values()) {
            ongoing += running;
        }
        Integer before = handles.computeIfAbsent(report.deployment(), _ -> new HashMap<>())
                .put(report.handle(), ongoing);
        sum(report.deployment())[0] += ongoing - (before == null ? 0 : before);
        entries++;
    }

    private void fold(ColumnarReport report) {
        Map<Long, Integer> known = handlesByProcess.computeIfAbsent(report.process(), _ -> new HashMap<>());
        int[][] sums = new int[report.deployments().length][];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = sum(report.deployments()[i]);
        }
        for (int row = 0; row < report.handle().length; row++) {
            int ongoing = report.queued()[row];
            for (int i = report.firstReplica()[row]; i < report.firstReplica()[row + 1]; i++) {
                ongoing += report.running()[i];
            }
            Integer before = known.put(report.handle()[row], ongoing);
            sums[report.deployment()[row]][0] += ongoing - (before == null ? 0 : before);
            entries++;
        }
    }

    private int[] sum(String deployment) {
        return deployments.computeIfAbsent(deployment, _ -> new int[1]);
    }

    private Behavior<WireMessage> take(Take take) {
        long ongoing = deployments.values().stream().mapToLong(sum -> sum[0]).sum();
        take.answer().complete(new Taken(messages, entries, ongoing, ageNanos));
        entries = 0;
        ageNanos = new Histogram(3);
        if (take.forget()) {
            handles.clear();
            handlesByProcess.clear();
            deployments.clear();
        }
        return Behaviors.same();
    }
}
