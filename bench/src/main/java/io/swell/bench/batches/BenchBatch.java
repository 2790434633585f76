package io.swell.bench.batches;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One row of the bench: the jobs that a new cluster gets. Times are seconds since its first node has joined.
 *
 * @param name by which {@code --only} chooses it
 * @param words what it is, for the table
 * @param jobs in the order of sending
 * @param rounds when each round of the batch begins
 * @param stepSeconds for how long the jobs of a step keep coming; 0 if all jobs of a round come at once
 */
record BenchBatch(
        String name,
        String words,
        JobWay way,
        Duration sloWait,
        List<Job> jobs,
        List<Double> rounds,
        double stepSeconds) {

    /** A steady load lasts until then, and no fleet is watched for longer. */
    static final double HORIZON_SECONDS = 600;

    static final Duration USUAL_WAIT = Duration.ofMillis(500);

    /** When a batch comes that is not in the first second. */
    static final double LATER_SECONDS = 12;

    /** A job of a step is late if it takes this much longer than on an idle node. */
    private static final double LATE_SECONDS = 1;

    BenchBatch {
        jobs = jobs.stream().sorted(Comparator.comparingDouble(Job::at)).toList();
    }

    /** 180 s of work with a goal that the first node meets alone. */
    static BenchBatch patient() {
        List<Job> jobs = new ArrayList<>(paced(computing(0.4, true), 0, LATER_SECONDS, 4));
        IntStream.range(0, 450).forEach(_ -> jobs.add(computing(0.4, false).sentAt(LATER_SECONDS)));
        return new BenchBatch(
                "patient",
                "450 x 0.4 s computing, slo.wait 10m",
                JobWay.ROUTER,
                Duration.ofMinutes(10),
                jobs,
                List.of(LATER_SECONDS),
                0);
    }

    /** The batch that each {@link RealFleet} gets: 450 jobs of 100 ms of CPU time, after 15 s with a job a second. */
    static BenchBatch compared() {
        double comes = 15;
        List<Job> jobs = new ArrayList<>(paced(computing(0.2, true), 0, comes, 1));
        IntStream.range(0, 450).forEach(_ -> jobs.add(computing(0.2, false).sentAt(comes)));
        return new BenchBatch("compared", "450 x 0.2 s computing", JobWay.ROUTER, USUAL_WAIT, jobs, List.of(comes), 0);
    }

    /** A steady load of half a node, which rises to 2.5 nodes for a while. */
    static BenchBatch step() {
        double from = 30;
        double to = 120;
        List<Job> jobs = new ArrayList<>(paced(computing(0.2, true), 0, from, 0.2 / 0.5));
        jobs.addAll(paced(computing(0.2, false), from, to, 0.2 / 2.5));
        jobs.addAll(paced(computing(0.2, true), to, HORIZON_SECONDS, 0.2 / 0.5));
        return new BenchBatch(
                "step", "0.5 to 2.5 nodes for 90 s", JobWay.ROUTER, USUAL_WAIT, jobs, List.of(from), to - from);
    }

    /** A job that needs the whole CPU limit of a node for so long. */
    static Job computing(double nodeSeconds, boolean isSteady) {
        return new Job(0, nodeSeconds * Platform.CPU, 0, 0, isSteady);
    }

    static List<Job> paced(Job job, double from, double to, double gap) {
        return IntStream.range(0, (int) Math.ceil((to - from) / gap - 1e-6))
                .mapToObj(i -> job.sentAt(from + i * gap))
                .toList();
    }

    boolean isStep() {
        return stepSeconds > 0;
    }

    /** One of its jobs beside the steady ones, which are all alike. */
    Job job() {
        return jobs.stream().filter(job -> !job.isSteady()).findFirst().orElseThrow();
    }

    /**
     * How long its slowest round took: until the last answer, or for a step until the last late one. Steady and lost jobs do not count.
     *
     * @param ends of each job; not a number if it has none
     */
    double seconds(List<Double> ends, Platform platform) {
        double longest = 0;
        for (int i = 0; i < ends.size(); i++) {
            Job job = jobs.get(i);
            double end = ends.get(i);
            double late = isStep() ? job.seconds(platform.usableCpu()) + LATE_SECONDS : 0;
            if (!job.isSteady() && end > job.at() + late) {
                longest = Math.max(longest, end - (isStep() ? rounds.getFirst() : job.at()));
            }
        }
        return longest;
    }
}
