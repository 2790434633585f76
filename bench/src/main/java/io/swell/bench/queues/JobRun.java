package io.swell.bench.queues;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One time that a job ran on a node.
 *
 * @param isDone whether its task returned
 */
record JobRun(long job, long begunNanos, long endedNanos, boolean isDone) {

    private static final Pattern EVENT = Pattern.compile(
            "(" + String.join("|", WorkerNode.BEGUN, WorkerNode.DONE, WorkerNode.CUT_OFF) + ") (\\d+) (-?\\d+)");

    /** The runs in the output of a {@link WorkerNode}. Those without an end lasted until {@code lastNanos}. */
    static List<JobRun> in(List<String> lines, long lastNanos) {
        List<JobRun> runs = new ArrayList<>();
        Map<Long, List<Long>> running = new HashMap<>();
        for (String line : lines) {
            Matcher event = EVENT.matcher(line);
            if (event.matches()) {
                long job = Long.parseLong(event.group(2));
                long nanos = Long.parseLong(event.group(3));
                List<Long> begins = running.computeIfAbsent(job, first -> new ArrayList<>());
                if (event.group(1).equals(WorkerNode.BEGUN)) {
                    begins.add(nanos);
                } else {
                    runs.add(new JobRun(
                            job, begins.remove(0), nanos, event.group(1).equals(WorkerNode.DONE)));
                }
            }
        }
        running.forEach((job, begins) -> begins.forEach(begun -> runs.add(new JobRun(job, begun, lastNanos, false))));
        return runs;
    }

    boolean overlaps(long fromNanos, long toNanos) {
        return begunNanos < toNanos && fromNanos < endedNanos;
    }
}
