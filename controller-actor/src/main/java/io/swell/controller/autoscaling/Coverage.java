package io.swell.controller.autoscaling;

/**
 * Tells a policy how many processes report their load, and how many are missing. Missing reports can prevent a change of the target
 * but never cause one: when replicas are to be added, processes without a report are assumed to have no requests; when replicas are to
 * be removed, to be fully loaded. See docs/development/adr/0012-missing-reporters-damp.md.
 *
 * @param known processes that report or should
 * @param fresh processes that report
 * @param unreachable missing processes that the cluster cannot reach but has not removed
 * @param missingLoad ongoing requests of this deployment that the missing processes reported last
 * @param watched whether this controller has watched every known process for a whole look-back period
 * @param oldestReportAgeMicros age of the oldest last report of any known process, by the controller's own clock
 * @param controllerLagging whether the controller is late with reports that have arrived
 */
public record Coverage(
        int known,
        int fresh,
        int unreachable,
        double missingLoad,
        boolean watched,
        long oldestReportAgeMicros,
        boolean controllerLagging) {

    /** All processes report and have been watched for a look-back period. */
    public static Coverage complete(int processes) {
        return new Coverage(processes, processes, 0, 0, true, 0, false);
    }

    public int missing() {
        return Math.max(0, known - fresh);
    }

    /** No data is not zero load: without a report the target stays. */
    public boolean hasReports() {
        return known > 0 && fresh > 0;
    }

    /** Whether most processes do not report. */
    public boolean isBelowHalf() {
        return 2 * fresh < known;
    }

    /** The part of a load that processes with fresh reports have. */
    public double certain(double ongoing) {
        return missing() == 0 ? ongoing : Math.max(0, ongoing - missingLoad);
    }

    /**
     * The load if the missing processes keep their share of the target's replicas at {@code target-ongoing-requests}.
     */
    public double atTarget(double ongoing, int target, double targetOngoingRequests) {
        double share = known == 0 ? 0 : target * targetOngoingRequests * missing() / known;
        return certain(ongoing) + Math.max(missingLoad, share);
    }
}
