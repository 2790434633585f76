package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.percent;
import static io.swell.controller.load.throughput.MeasuredText.time;

import io.swell.controller.load.account.RecentMisses.Counts;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.controller.status.diagnosis.Vitals;
import io.swell.shared.input.DurationText;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import java.time.Duration;
import java.util.Optional;

/** Tells operators how many requests miss the goal, and why. */
final class LatenessText {

    private LatenessText() {}

    /**
     * Empty where no wait is measured.
     *
     * @param unit {@code request}, {@code message} or {@code job}
     */
    static Optional<Lateness> of(Diagnosis diagnosis, String unit) {
        return counts(diagnosis.evidence()).map(counts -> of(counts, diagnosis, unit));
    }

    /** A request that has waited too long is late before it begins. */
    private static Optional<Counts> counts(Symptoms seen) {
        long overdue = seen.vitals().waiting().overdue();
        Counts begun = seen.lateInMinute()
                .map(found -> Counts.NONE.plus(found.requests(), Math.round(found.share() * (double) found.requests())))
                .or(seen::misses)
                .orElse(Counts.NONE);
        return Optional.of(begun.plus(overdue, overdue)).filter(all -> all.requests() > 0);
    }

    private static Lateness of(Counts counts, Diagnosis diagnosis, String unit) {
        Duration goal = diagnosis.evidence().config().autoscaling().sloWait().orElseThrow();
        double late = counts.lateShare();
        double unexplained = (double) counts.unexplained() / (double) counts.requests();
        String ofLate = late == 0
                ? "no " + unit + " is late"
                : percent(late) + " of the " + unit + "s are late: they wait over " + DurationText.of(goal) + " for "
                        + ChainText.awaited(diagnosis, diagnosis.awaited()) + oldest(diagnosis.evidence());
        return new Lateness(
                counts.requests(),
                late,
                unexplained,
                counts.late() + counts.unexplained() == 0
                        ? ""
                        : diagnosis.part().code(),
                diagnosis.evidence().missesGoal(),
                counts.latest()
                        .map(found -> (late == 0 ? "" : ofLate + "; ") + unexplained(unexplained, found, unit))
                        .orElse(ofLate));
    }

    private static String oldest(Symptoms seen) {
        Vitals.Waiting waiting = seen.vitals().waiting();
        return seen.hasOldQueue()
                ? "; " + waiting.overdue() + " still queued, the oldest for " + time(waiting.oldestSeconds())
                : "";
    }

    private static String unexplained(double share, Unexplained found, String unit) {
        return percent(share) + " of the " + unit + "s are slow, and no known wait explains it: " + found.route()
                + " takes " + time(found.seconds()) + " instead of " + time(found.usualSeconds());
    }
}
