package io.swell.controller.status;

import static io.swell.controller.throughput.MeasuredText.percent;
import static io.swell.controller.throughput.MeasuredText.time;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.account.RecentMisses.Counts;
import io.swell.controller.bottleneck.ProcessorUse;
import io.swell.shared.input.DurationText;
import io.swell.shared.load.Part;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import java.time.Duration;

/** Tells operators how many requests miss the goal, and why. */
record LatenessText(Counts counts, Part cause, Duration goal) {

    /** Within 20 s, a smaller share or number may be chance, even if the goal allows fewer. */
    private static final double NOTABLE_SHARE = 0.05;

    private static final int NOTABLE_REQUESTS = 5;

    /** The innermost cause of the known waits. */
    static Part cause(LoadAccount account, ProcessorUse use, Counts counts) {
        Part full = account.causeOfWaits(use, counts.lateShare());
        // Measured slots stay fitted to a pool after the calls have begun to wait for something else.
        boolean isFormerPool = full == Part.CONNECTIONS
                && account.config().isMeasured()
                && account.capacity().awaited() != full;
        return (full == Part.THREADS || full == Part.LIMIT || full == Part.QUEUE || isFormerPool)
                        && counts.areSlowOnesInTheWay()
                ? Part.UNKNOWN
                : full;
    }

    /**
     * @param allowed share of the requests that may be late
     * @param unit {@code request} or {@code job}
     */
    Lateness status(double allowed, String unit) {
        double late = counts.lateShare();
        double unexplained = (double) counts.unexplained() / (double) counts.requests();
        long missed = counts.late() + counts.unexplained();
        String ofLate = late == 0
                ? "no " + unit + " is late"
                : percent(late) + " of the " + unit + "s are late: they wait over " + DurationText.of(goal) + " for "
                        + cause.awaited();

        return new Lateness(
                counts.requests(),
                late,
                unexplained,
                missed == 0 ? "" : mainCause().code(),
                counts.isLasting()
                        && missed >= NOTABLE_REQUESTS
                        && late + unexplained > Math.max(NOTABLE_SHARE, allowed),
                counts.latest()
                        .map(found -> (late == 0 ? "" : ofLate + "; ") + unexplained(unexplained, found))
                        .orElse(ofLate));
    }

    /** Of the late and the unexplained requests together. */
    Part mainCause() {
        return counts.unexplained() > counts.late() && cause != Part.DATABASE ? Part.UNKNOWN : cause;
    }

    private static String unexplained(double share, Unexplained found) {
        return percent(share) + " of the requests are slow, and no known wait explains it: " + found.route() + " takes "
                + time(found.seconds()) + " instead of " + time(found.usualSeconds());
    }
}
