package io.swell.bench.batches;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Nodes that take a batch's jobs from one queue, in order, and lose no time. A node takes the next job as soon as its CPU is free and
 * its heap has room. No job is divided. All fleets that Swell is compared with run on these.
 */
final class Workers {

    /** One node. */
    static final class Worker {
        private final PriorityQueue<Double> latestEnds = new PriorityQueue<>();
        private final double ordered;
        private double cpuFree;
        private double lastEnd;
        private double neededUntil = Double.POSITIVE_INFINITY;
        private double removed = Double.POSITIVE_INFINITY;

        private Worker(double ordered, double joined) {
            this.ordered = ordered;
            this.cpuFree = joined;
            this.lastEnd = joined;
        }

        /** It goes the first time that it has no job after this time. */
        void leaveWhenIdle(double from) {
            neededUntil = from;
        }

        /** It takes no more jobs, and goes when its last one has ended. */
        void remove(double now) {
            removed = now;
            lastEnd = latestEnds.isEmpty() ? now : Math.max(now, lastEnd);
        }

        private double beginOf(Job job) {
            double room = latestEnds.size() < Platform.atATime(job) ? 0 : latestEnds.element();
            double begin = Math.max(job.at(), Math.max(cpuFree, room));
            return begin >= removed || job.at() > Math.max(neededUntil, lastEnd) ? Double.POSITIVE_INFINITY : begin;
        }

        private double ended() {
            return Double.isFinite(removed) ? lastEnd : Math.max(neededUntil, lastEnd);
        }
    }

    private final BenchBatch batch;
    private final Platform platform;
    private final List<Worker> workers = new ArrayList<>(List.of(new Worker(0, 0)));
    private final List<Double> ends = new ArrayList<>();

    Workers(BenchBatch batch, Platform platform) {
        this.batch = batch;
        this.platform = platform;
    }

    Worker add(double ordered, double joined) {
        Worker worker = new Worker(ordered, joined);
        workers.add(worker);
        return worker;
    }

    /** Begins the jobs that can begin before that time. */
    void playUntil(double time) {
        while (ends.size() < batch.jobs().size()) {
            Job job = batch.jobs().get(ends.size());
            Worker first = workers.getFirst();
            for (Worker other : workers) {
                first = other.beginOf(job) < first.beginOf(job) ? other : first;
            }
            if (first.beginOf(job) >= time) {
                return;
            }
            begin(job, first);
        }
    }

    private void begin(Job job, Worker worker) {
        worker.cpuFree = worker.beginOf(job) + job.cpu() / platform.usableCpu();
        double end = worker.cpuFree + job.waits();
        worker.lastEnd = Math.max(worker.lastEnd, end);
        worker.latestEnds.add(end);
        if (worker.latestEnds.size() > Platform.atATime(job)) {
            worker.latestEnds.remove();
        }
        ends.add(end);
    }

    /** The jobs that wait or run at the time that was played. */
    long open(double now) {
        return batch.jobs().stream().filter(job -> job.at() <= now).count()
                - ends.stream().filter(end -> end <= now).count();
    }

    BatchResult finish() {
        playUntil(Double.POSITIVE_INFINITY);
        return new BatchResult(
                List.copyOf(ends),
                workers.stream()
                        .skip(1)
                        .map(worker -> BatchResult.Node.watched(worker.ordered, worker.ended()))
                        .toList());
    }
}
