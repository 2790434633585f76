package io.swell.node.workers;

import io.swell.shared.measure.WaitingJobs;
import io.swell.shared.measure.WaitingJobs.Begun;
import io.swell.shared.protocol.JobAges;
import io.swell.worker.Backlog;
import io.swell.worker.Backlog.Partition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/** Measures how long a worker's jobs wait, from successive backlogs. Jobs keep their order only within a partition, so each is followed alone. */
final class JobWaits {

    private record Line(WaitingJobs jobs, Partition seen, boolean runsFirst) {

        boolean hasMovedTo(Partition now) {
            return now.end() - now.lag() != seen.end() - seen.lag();
        }
    }

    private Map<String, Line> lines = Map.of();
    private long arrivals;
    private boolean hasPartitions;

    /** Takes in a reading, with the arrivals since the last one. */
    Begun read(QueueReading reading, long arrived) {
        Backlog backlog = reading.backlog();
        double now = reading.now();
        arrivals += arrived;
        hasPartitions = !backlog.byPartition().isEmpty();
        List<Partition> partitions = hasPartitions
                ? backlog.byPartition()
                : List.of(new Partition(
                        "",
                        arrivals,
                        reading.waiting(),
                        backlog.oldest().filter(_ -> reading.jobs().held() == 0)));
        Set<Partition> running = running(backlog.byPartition(), reading.slots());
        Map<String, Line> before = lines;
        lines = new HashMap<>();
        Begun begun = Begun.NONE;
        for (Partition partition : partitions) {
            long waiting = partition.lag() - (running.contains(partition) ? 1 : 0);
            OptionalDouble age = partition.oldest().stream()
                    .mapToDouble(time -> time.getSeconds() + time.getNano() / 1e9)
                    .findAny();
            Line line = before.get(partition.name());
            WaitingJobs jobs;
            if (line == null || partition.end() < line.seen().end()) {
                jobs = new WaitingJobs(now, waiting, age);
            } else {
                jobs = line.jobs();
                begun = begun.plus(
                        jobs.read(now, waiting, partition.end() - line.seen().end(), reading.goal()));
                age.ifPresent(jobs::setOldestAge);
            }
            lines.put(partition.name(), new Line(jobs, partition, running.contains(partition)));
        }
        return begun;
    }

    /**
     * The partitions whose first job is taken to run, which their lag does not show. A job keeps its slot until its partition moves. A
     * free slot stays with a partition that has just moved, or else goes to the oldest job.
     */
    private Set<Partition> running(List<Partition> partitions, long slots) {
        Set<Partition> running = new HashSet<>();
        Map<Partition, Double> claims = new HashMap<>();
        partitions.stream().filter(partition -> partition.lag() > 0).forEach(partition -> {
            Line line = lines.get(partition.name());
            if (line == null || line.hasMovedTo(partition)) {
                claims.put(partition, Double.POSITIVE_INFINITY);
            } else if (line.runsFirst()) {
                running.add(partition);
            } else {
                claims.put(partition, line.jobs().oldestAge());
            }
        });
        claims.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(Math.max(0, slots - running.size()))
                .forEach(claim -> running.add(claim.getKey()));
        return running;
    }

    JobAges ages() {
        List<WaitingJobs> all = lines.values().stream().map(Line::jobs).toList();
        long oldest =
                (long) all.stream().mapToDouble(WaitingJobs::oldestAge).max().orElse(0);
        var lengths = all.stream().mapToLong(WaitingJobs::waiting).summaryStatistics();
        return new JobAges(
                oldest,
                all.stream().anyMatch(WaitingJobs::mayBeOlder),
                hasPartitions && oldest > 0 ? Math.round(10.0 * lengths.getSum() / lengths.getMax()) / 10.0 : 0);
    }
}
