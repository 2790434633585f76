package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.percent;

import io.swell.controller.fleet.FleetView;
import io.swell.controller.load.account.OutcomeStep.Lost;
import io.swell.controller.status.diagnosis.Excess;
import io.swell.controller.status.diagnosis.Symptoms;

/** Tells operators how many requests are lost, or end with an error. */
final class LossText {

    private LossText() {}

    /** Empty unless they are too many. */
    static String of(Symptoms seen, String unit) {
        return FleetView.joined(
                seen.losses()
                        .map(found -> part(found, unit) + fate(found.lost(), unit))
                        .orElse(""),
                seen.unusualErrors()
                        .map(found -> part(found, unit) + "got an error reply or were cancelled (usually "
                                + Math.round(100 * seen.vitals().errors().usual()) + " %)")
                        .orElse(""));
    }

    private static String part(Excess found, String unit) {
        return percent(found.share()) + " of the " + unit + "s in the last " + found.seconds() + " s ";
    }

    /** That of most of them. */
    private static String fate(Lost lost, String unit) {
        if (lost.faults() >= lost.all() / 2) {
            return "failed";
        }
        boolean isFull = lost.rejected() > lost.timeouts();
        if (unit.equals("message")) {
            return "became dead letters " + (isFull ? "(queue full)" : "(timeout)");
        }
        return isFull ? "were refused" : "timed out";
    }
}
