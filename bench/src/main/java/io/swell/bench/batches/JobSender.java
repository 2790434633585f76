package io.swell.bench.batches;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the jobs of a batch at their times, and notes their answers. Thread-safe. */
final class JobSender {

    private final List<Job> jobs;

    /** In seconds; not a number without an answer. */
    private final double[] ends;

    private long zeroNanos;
    private int sent;
    private int ended;
    private long leftOfBatch;
    private String firstFailure = "";
    private boolean isStopped;

    JobSender(List<Job> jobs) {
        this.jobs = jobs;
        this.ends = new double[jobs.size()];
        this.leftOfBatch = jobs.stream().filter(job -> !job.isSteady()).count();
        Arrays.fill(ends, Double.NaN);
    }

    /** Returns the {@code nanoTime} from which the jobs' times count. */
    synchronized long begin(Consumer<JobCode.Task> way) {
        long zero = System.nanoTime();
        zeroNanos = zero;
        new Thread(() -> sendAll(way, zero), "sender").start();
        return zero;
    }

    private void sendAll(Consumer<JobCode.Task> way, long zero) {
        for (int number = 0; number < jobs.size(); number++) {
            Job job = jobs.get(number);
            long due = zero + nanos(job.at());
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            if (!countsAsSent()) {
                return;
            }
            way.accept(new JobCode.Task(number, nanos(job.cpu()), nanos(job.waits()), job.heapMib()));
        }
    }

    private synchronized boolean countsAsSent() {
        sent += isStopped ? 0 : 1;
        return !isStopped;
    }

    synchronized void stop() {
        isStopped = true;
    }

    /** Only the first answer of a job counts. */
    synchronized void ended(int number, @Nullable Throwable failure) {
        if (!Double.isNaN(ends[number])) {
            return;
        }
        ended++;
        leftOfBatch -= jobs.get(number).isSteady() ? 0 : 1;
        if (failure == null) {
            ends[number] = (System.nanoTime() - zeroNanos) / 1e9;
        } else if (firstFailure.isEmpty()) {
            firstFailure = failure.toString();
        }
    }

    synchronized Map<String, ?> progress() {
        return Map.of("open", sent - ended, "leftOfBatch", leftOfBatch);
    }

    synchronized Map<String, ?> results() {
        return Map.of("ends", Arrays.copyOf(ends, sent), "firstFailure", firstFailure);
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
