package io.swell.handle.statistics;

import io.swell.handle.statistics.ReplicaScore.Sample;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/**
 * Finds replicas that have far more failed or slow attempts than the median replica in the same period. A fault that all of
 * them share makes none an outlier, and at most half are avoided at a time. A replica that warms up may be slow. One thread at a time.
 *
 * <p>Both the share and the number must stand out. Large requests spread evenly over the replicas, but small ones gather where
 * a slot is free, so shares alone differ by chance.
 */
public final class Outliers {

    private static final int SMALLEST_SAMPLE = 10;
    private static final double SMALLEST_SHARE = 0.2;
    private static final int TIMES_THE_MEDIAN = 3;

    /** By how many standard deviations two counts must differ. Against none, that takes ten. */
    private static final double DEVIATIONS = 3;

    /** A period ends when each replica has enough attempts to show the smallest share, or when it is this old. */
    private static final int FULL_SAMPLE = 50;

    private static final long LONGEST_PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

    /** A smaller difference may be that between a replica in this process and one behind the network. */
    private static final long NOTICEABLE_NANOS = Duration.ofMillis(10).toNanos();

    private static final int TIMES_QUICKER = 50;

    /** Shorter turns differ that much between compiled and interpreted code. */
    private static final long SHORTEST_COMPARED_NANOS = 1_000_000;

    private long periodBeganNanos;
    private boolean hasBegun;

    /** Whether an answer counts as slow, given the median of the deployment; 0 if that is not known. */
    public static boolean isSlow(long tookNanos, long medianNanos) {
        return medianNanos > 0 && tookNanos > TIMES_THE_MEDIAN * medianNanos + NOTICEABLE_NANOS;
    }

    /**
     * Whether an actor's turns are so much shorter than those of the median sibling that it may skip its work.
     *
     * @param siblingsNanos 0 for each whose turn is not known
     */
    public static boolean hasCollapsed(long turnNanos, long[] siblingsNanos) {
        long farLonger = Math.max(SHORTEST_COMPARED_NANOS, TIMES_QUICKER * turnNanos);
        int votes = 0;
        for (long sibling : siblingsNanos) {
            if (sibling > 0) {
                votes += sibling >= farLonger ? 1 : -1;
            }
        }
        return turnNanos > 0 && votes > 0;
    }

    /** Judges the replicas, and reports those that are avoided from now on. */
    public void review(List<ReplicaScore> scores, long nowNanos, Consumer<CallEvent> events) {
        if (!hasBegun) {
            hasBegun = true;
            periodBeganNanos = nowNanos;
        }
        List<ReplicaScore> judged = scores.stream()
                .filter(score -> !score.isAvoided(nowNanos) && score.sample().attempts() >= SMALLEST_SAMPLE)
                .toList();
        long avoided =
                scores.stream().filter(score -> score.isAvoided(nowNanos)).count();
        boolean endsPeriod = nowNanos - periodBeganNanos >= LONGEST_PERIOD_NANOS
                || scores.stream()
                        .allMatch(score ->
                                score.isAvoided(nowNanos) || score.sample().attempts() >= FULL_SAMPLE);
        List<Sample> samples = judged.stream().map(ReplicaScore::sample).toList();
        Norm failures = Norm.of(samples, Sample::failed);
        // Failures are often quick, and a replica that has only those says nothing about the time of an answer.
        Norm slowness = Norm.of(
                samples.stream()
                        .filter(it -> 2 * it.failed() < it.attempts() && !it.isWarming())
                        .toList(),
                Sample::slow);
        for (int i = 0; i < judged.size(); i++) {
            boolean fails = failures.isExceededBy(samples.get(i));
            if (!fails && (samples.get(i).isWarming() || !slowness.isExceededBy(samples.get(i)))) {
                if (samples.get(i).attempts() >= FULL_SAMPLE) {
                    judged.get(i).didWell();
                }
            } else if (avoided < scores.size() / 2) {
                CallEvent verdict = fails ? CallEvent.OUTLIER_FAILING : CallEvent.OUTLIER_SLOW;
                judged.get(i).avoid(verdict, nowNanos);
                events.accept(verdict);
                avoided++;
                endsPeriod = true;
            }
        }
        if (endsPeriod) {
            scores.forEach(ReplicaScore::beginSample);
            periodBeganNanos = nowNanos;
        }
    }

    /** Number and share of bad attempts at the median replica. */
    private record Norm(ToIntFunction<Sample> bad, double count, double share) {

        static Norm of(List<Sample> samples, ToIntFunction<Sample> bad) {
            return new Norm(
                    bad,
                    median(samples, bad::applyAsInt),
                    median(samples, sample -> (double) bad.applyAsInt(sample) / sample.attempts()));
        }

        boolean isExceededBy(Sample sample) {
            double own = bad.applyAsInt(sample);
            return own / sample.attempts() >= Math.max(SMALLEST_SHARE, TIMES_THE_MEDIAN * share)
                    && own - count > DEVIATIONS * Math.sqrt(own + count);
        }

        /** The lower one, so that of two replicas the better one is the norm. Nothing exceeds that of no replica. */
        private static double median(List<Sample> samples, ToDoubleFunction<Sample> figure) {
            return samples.isEmpty()
                    ? Double.POSITIVE_INFINITY
                    : samples.stream().mapToDouble(figure).sorted().toArray()[(samples.size() - 1) / 2];
        }
    }
}
