package io.swell.controller.autoscaling;

import io.swell.controller.load.WholeReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a queue drops jobs. One that is full, or whose jobs expire, stays level and shows only as many arrivals as jobs
 * begin. A load that just fills its replicas looks the same, so more replicas are tried:
 *
 * <pre>
 * the queue gets shorter            the trial ends
 * it stays, and more jobs end       the replicas double
 * it stays, and no more jobs end    the limit is behind the replicas, and the added ones go
 * </pre>
 *
 * If arrivals rise with the replicas, jobs were probably dropped. Times are in seconds.
 */
final class LevelQueue {

    /** A shorter queue does not show that all slots are busy. */
    private static final int SHORTEST = 5;

    /** A measurement takes at least so long, and so many jobs. */
    private static final double SECONDS = 4;

    private static final int JOBS = 10;

    /** A long queue changes slowly, so a third of its jobs must end, up to so many. */
    private static final int MOST_JOBS = 500;

    /** It takes so many times as long where no trial can follow. */
    private static final int WITHOUT_TRIAL = 5;

    /** A level length varies by this share at most: of itself, and of the jobs that end meanwhile. */
    private static final double LEVEL = 0.15;

    /** A queue that is as long as it ever was, and varies only by this share, looks full. Its trial needs no pause, and is larger. */
    private static final double FULL = 0.02;

    /** A length that has moved by this share has left its level. */
    private static final double MOVED = 0.25;

    /** The pause after a trial doubles from the first to the second. A failed one limits the replicas, so it gets the first. */
    private static final double SHORTEST_PAUSE = 60;

    private static final double LONGEST_PAUSE = 960;

    /** The live page's share of late jobs covers so long. */
    private static final double DOUBT_LASTS = 300;

    /** For so long, the plan keeps the queue shorter than where it has dropped jobs. */
    private static final double REMEMBERED = 86_400;

    /**
     * @param ready the waiting jobs that no consumer holds
     * @param ends jobs since any fixed time
     * @param serviceTime of a job
     */
    record Sample(double now, double ready, double waiting, long ends, int replicas, double serviceTime) {}

    private record Span(Sample first, Sample last) {
        double seconds() {
            return last.now - first.now;
        }

        long ends() {
            return last.ends - first.ends;
        }

        double throughput() {
            return ends() / seconds();
        }

        double arrivalRate() {
            return throughput() + (last.waiting - first.waiting) / seconds();
        }

        boolean isEnough(int times) {
            return seconds() >= times * SECONDS
                    && ends() >= Math.max((double) times * JOBS, Math.min(MOST_JOBS, first.ready / 3));
        }
    }

    /**
     * @param level what began it
     * @param before the last measurement with fewer replicas
     */
    private record Trial(Span level, Span before, int replicas, boolean hasFailed) {}

    /** Since the last change of replicas, and no more than a measurement needs. */
    private final List<Sample> samples = new ArrayList<>();

    private @Nullable Trial trial;
    private double now;
    private double longest;
    private int replicas;
    private double settledAt;
    private double pause = SHORTEST_PAUSE;
    private double pauseEnds = Double.NEGATIVE_INFINITY;
    private double droppedAt = Double.NEGATIVE_INFINITY;
    private double waitAtLimit;
    private int enough;
    private String doubt = "";
    private double doubtEnds = Double.NEGATIVE_INFINITY;

    /**
     * @param wanted replicas, by the plan
     * @param most replicas that a trial may have
     */
    void watch(Sample sample, int wanted, int most) {
        now = sample.now;
        enough = 0;
        longest = Math.max(longest, sample.ready);
        boolean canGrow = sample.replicas < most;
        Optional<Span> span = measure(sample, canGrow || trial != null ? 1 : WITHOUT_TRIAL);
        if (trial != null) {
            follow(trial, sample, span, most);
        } else if (span.filter(it -> isLevel(it, LEVEL)).isPresent()) {
            boolean looksFull = sample.ready >= longest - 1 && isLevel(span.get(), FULL);
            if (!canGrow) {
                doubt(suspicion(sample));
            } else if (now >= pauseEnds || looksFull) {
                int more =
                        Math.max(wanted, looksFull ? 2 * sample.replicas : sample.replicas + (sample.replicas + 1) / 2);
                trial = new Trial(span.get(), span.get(), Math.min(most, more), false);
            }
        }
    }

    private Optional<Span> measure(Sample sample, int times) {
        if (replicas != sample.replicas) {
            replicas = sample.replicas;
            settledAt = now + sample.serviceTime;
            samples.clear();
        }
        if (now < settledAt) {
            samples.clear(); // new replicas have not ended a job yet
        }
        if (samples.isEmpty() || samples.getLast().ends != sample.ends) {
            samples.add(sample);
        }
        while (samples.size() > 1 && new Span(samples.get(1), sample).isEnough(times)) {
            samples.remove(0);
        }
        return Optional.of(new Span(samples.getFirst(), sample))
                .filter(span -> span.isEnough(times) && sample.replicas > 0);
    }

    private boolean isLevel(Span span, double share) {
        var lengths = samples.stream().mapToDouble(Sample::ready).summaryStatistics();
        lengths.accept(span.last.ready);
        return lengths.getMin() >= SHORTEST
                && lengths.getMax() - lengths.getMin() <= 1 + share * Math.min(lengths.getMax(), (double) span.ends());
    }

    private void follow(Trial present, Sample sample, Optional<Span> span, int most) {
        double change = sample.ready / present.level.last.ready - 1;
        boolean hasMoved = Math.abs(change) > MOVED;
        if (present.hasFailed) {
            trial = hasMoved || now >= pauseEnds ? null : present;
        } else if (change > MOVED) {
            trial = null;
        } else if (sample.replicas >= Math.min(most, present.replicas) && span.isPresent()) {
            judge(present, span.get(), hasMoved, most);
        } else if (hasMoved
                && (sample.replicas < present.replicas
                        || now - samples.getFirst().now > 2 * present.before.seconds())) {
            if (present.level.last.ready >= longest - 1) {
                doubt(suspicion(present.level.last)); // the load has ended before the trial
            }
            trial = null;
        }
    }

    private void judge(Trial present, Span span, boolean hasMoved, int most) {
        Span level = present.level;
        double chance = Math.max(
                LEVEL * level.throughput(),
                3 * Math.sqrt(level.throughput() * (1 / span.seconds() + 1 / level.seconds())));
        if (span.arrivalRate() > level.arrivalRate() + chance) {
            droppedAt = now;
            waitAtLimit = level.last.ready / span.arrivalRate();
            doubt("the queue has probably dropped jobs: it stayed at " + Math.round(level.last.ready)
                    + ", and more arrived once more replicas ran; check its limits on length and age");
        }
        double gain = span.throughput() - present.before.throughput();
        double fullGain = present.before.throughput() * ((double) present.replicas / present.before.last.replicas - 1);
        boolean hasHelped = hasMoved || gain > fullGain / 3;
        boolean stays = !hasMoved && span.throughput() - span.arrivalRate() < gain / 3;
        if (hasHelped && stays && present.replicas < most) {
            trial = new Trial(level, span, (int) Math.min(most, 2L * present.replicas), false);
            return;
        }
        trial = hasHelped ? null : new Trial(level, span, present.before.last.replicas, true);
        enough = hasHelped
                ? Math.min(
                        present.replicas,
                        WholeReplicas.up(
                                present.before.last.replicas * span.arrivalRate() / present.before.throughput()))
                : 0;
        if ((stays || !hasHelped) && now > droppedAt) {
            doubt(suspicion(level.last));
        }
        pauseEnds = now + (hasHelped ? pause : SHORTEST_PAUSE);
        pause = Math.min(LONGEST_PAUSE, 2 * pause);
    }

    private void doubt(String why) {
        doubt = why;
        doubtEnds = now + DOUBT_LASTS;
    }

    private static String suspicion(Sample level) {
        return "the queue has stayed at " + Math.round(level.ready) + " while all slots were busy, so it may drop jobs";
    }

    /** The replicas in place of the plan's, during a trial and after a failed one. */
    OptionalInt replicas() {
        return trial == null ? OptionalInt.empty() : OptionalInt.of(trial.replicas);
    }

    /** The replicas for the arrivals that a trial has just seen; otherwise 0. */
    int enough() {
        return enough;
    }

    /** The wait at which the queue has dropped jobs; infinite if it has not. */
    double longestWait() {
        return now - droppedAt < REMEMBERED ? waitAtLimit : Double.POSITIVE_INFINITY;
    }

    /** Why jobs may be missing from the counts; empty if nothing suggests that. */
    String doubt() {
        if (trial == null) {
            return now < doubtEnds ? doubt : "";
        }
        return suspicion(trial.level.last)
                + (trial.hasFailed
                        ? "; more replicas have not raised the throughput"
                        : "; Swell tries " + trial.replicas + " replicas");
    }
}
