package io.swell.controller.status;

import static io.swell.controller.throughput.MeasuredText.percent;
import static io.swell.controller.throughput.MeasuredText.time;

import io.swell.controller.account.RecentMisses.Counts;
import io.swell.controller.diagnosis.Diagnosis;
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
     * @param unit {@code request} or {@code job}
     */
    static Optional<Lateness> of(Diagnosis diagnosis, String unit) {
        return diagnosis.evidence().misses().map(counts -> of(counts, diagnosis, unit));
    }

    private static Lateness of(Counts counts, Diagnosis diagnosis, String unit) {
        Duration goal = diagnosis.evidence().config().autoscaling().sloWait().orElseThrow();
        double late = counts.lateShare();
        double unexplained = (double) counts.unexplained() / (double) counts.requests();
        String ofLate = late == 0
                ? "no " + unit + " is late"
                : percent(late) + " of the " + unit + "s are late: they wait over " + DurationText.of(goal) + " for "
                        + ChainText.awaited(diagnosis, diagnosis.awaited());
        return new Lateness(
                counts.requests(),
                late,
                unexplained,
                counts.late() + counts.unexplained() == 0
                        ? ""
                        : diagnosis.part().code(),
                diagnosis.evidence().missesGoal(),
                counts.latest()
                        .map(found -> (late == 0 ? "" : ofLate + "; ") + unexplained(unexplained, found))
                        .orElse(ofLate));
    }

    private static String unexplained(double share, Unexplained found) {
        return percent(share) + " of the requests are slow, and no known wait explains it: " + found.route() + " takes "
                + time(found.seconds()) + " instead of " + time(found.usualSeconds());
    }
}
