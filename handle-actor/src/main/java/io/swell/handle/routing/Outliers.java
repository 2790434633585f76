package io.swell.handle.routing;

import io.swell.handle.routing.ReplicaScore.Sample;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds replicas that do much worse than the median replica of their deployment. A fault that all of them share makes none an
 * outlier, and at most half are avoided at a time.
 */
final class Outliers {

    /** Fewer failures, or a smaller share, may be bad requests that met one replica by chance. */
    private static final int FEWEST_FAILURES = 5;

    private static final double SMALLEST_SHARE = 0.2;
    private static final double TIMES_THE_MEDIAN = 3;

    /** A smaller difference may be that between a replica in this process and one behind the network. */
    private static final long NOTICEABLE_NANOS = Duration.ofMillis(10).toNanos();

    private Outliers() {}

    /** Judges each replica that has a new sample, and reports those that are avoided from now on. */
    static void review(List<ReplicaLoad> replicas, long nowNanos, Consumer<CallEvent> events) {
        List<ReplicaScore> scores = replicas.stream().map(ReplicaLoad::score).toList();
        Map<ReplicaScore, Sample> fresh = new LinkedHashMap<>();
        scores.forEach(score -> fresh.computeIfAbsent(score, ReplicaScore::takeSample));
        if (fresh.isEmpty()) {
            return;
        }
        Norm norm = Norm.of(
                scores.stream().flatMap(score -> score.latest().stream()).toList());
        long avoided =
                scores.stream().filter(score -> score.isAvoided(nowNanos)).count();
        for (Map.Entry<ReplicaScore, Sample> entry : fresh.entrySet()) {
            ReplicaScore score = entry.getKey();
            CallEvent verdict = norm.judge(entry.getValue());
            if (verdict == null) {
                score.didWell();
            } else if (!score.isAvoided(nowNanos) && avoided < scores.size() / 2) {
                score.avoid(verdict, nowNanos);
                avoided++;
                events.accept(verdict);
            }
        }
    }

    private record Norm(double failedShare, double unansweredShare, double typicalNanos) {

        static Norm of(List<Sample> samples) {
            // Failures are often quick, and would make the replicas that work look slow.
            List<Sample> working = samples.stream()
                    .filter(sample -> sample.failedShare() < SMALLEST_SHARE)
                    .toList();
            return new Norm(
                    median(samples, Sample::failedShare),
                    median(samples, Sample::unansweredShare),
                    median(working.isEmpty() ? samples : working, Sample::typicalNanos));
        }

        @Nullable
        CallEvent judge(Sample sample) {
            if (standsOut(sample.failed(), sample.failedShare(), failedShare)) {
                return CallEvent.OUTLIER_FAILING;
            }
            boolean isSlow = sample.typicalNanos() > TIMES_THE_MEDIAN * typicalNanos + NOTICEABLE_NANOS
                    || standsOut(sample.unanswered(), sample.unansweredShare(), unansweredShare);
            return isSlow ? CallEvent.OUTLIER_SLOW : null;
        }

        private static boolean standsOut(int count, double share, double usualShare) {
            return count >= FEWEST_FAILURES && share >= SMALLEST_SHARE && share > TIMES_THE_MEDIAN * usualShare;
        }

        /** The lower one, so that of two replicas the better one is the norm. */
        private static double median(List<Sample> samples, ToDoubleFunction<Sample> figure) {
            return samples.stream().mapToDouble(figure).sorted().toArray()[(samples.size() - 1) / 2];
        }
    }
}
