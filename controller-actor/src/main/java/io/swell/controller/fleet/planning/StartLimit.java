package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.Replica.LongStart;

/**
 * The limits on how many replicas of a deployment may start, and on how many of them get new nodes meanwhile. The tightest limit counts;
 * of equally tight ones, the first gives the reason.
 */
public enum StartLimit {
    /** No more than the target lacks, without the replicas that were given up since the load no longer needs them. */
    NOT_NEEDED,
    /** While all replicas hang, only replacements start. See {@code Hang}. */
    ALL_HANG,
    /** An update has few replicas beyond the target. See {@link RollingUpdate}. */
    SURGE,
    /** After failures there is a pause, and then one start at a time. See {@code StartBackoff}. */
    BACKOFF,
    /** A version that may crash nodes has one replica, or none. */
    CRASH_SUSPECT,
    /** With {@code start-one-first}, code that has never run starts once. */
    FIRST_START,
    /** Any number get a host, but there they may wait in {@link StartLines}. */
    ONE_BY_ONE;

    private static final int ANY = Integer.MAX_VALUE;

    /** What the limits on starts look at. */
    record Situation(DeploymentState deployment, String version, Census census, boolean startsOneFirst, long now) {}

    /**
     * The verdict of all limits.
     *
     * @param starts how many replicas may get a host now
     * @param held how many replicas wait because of the limit
     */
    public record Permit(int starts, StartLimit limit, int held) {

        static final Permit NOTHING_TO_START = new Permit(0, NOT_NEEDED, 0);

        /** For the status. Empty while replicas may start: if they do not, they lack a node. */
        public String words(DeploymentState deployment) {
            return held == 0 || (starts > 0 && limit != ONE_BY_ONE)
                    ? ""
                    : "%d %s: %s"
                            .formatted(held, held == 1 ? "replica waits" : "replicas wait", limit.words(deployment));
        }
    }

    /**
     * What the limits on nodes look at. Further attempts on a host where starts fail count as neither placed nor starting.
     *
     * @param needed by the load
     */
    public record Purchase(DeploymentState deployment, int needed, int placed, int starting, int outdated) {}

    static Permit tightest(Situation situation) {
        int missing = NOT_NEEDED.starts(situation);
        Permit permit = new Permit(missing, NOT_NEEDED, 0);
        for (StartLimit limit : values()) {
            int starts = permit.starts() == 0 ? 0 : limit.starts(situation);
            if (starts < permit.starts()) {
                permit = new Permit(starts, limit, missing - starts);
            }
        }
        int queued = permit.held() > 0 ? 0 : situation.deployment().count(Replica::isQueued);
        return queued > 0 ? new Permit(permit.starts(), ONE_BY_ONE, queued) : permit;
    }

    /** A canary stands beside the target, and ends at its first failure. So only the limits that protect nodes apply. */
    static int startsOfCanary(Situation situation) {
        return Math.min(CRASH_SUSPECT.starts(situation), FIRST_START.starts(situation));
    }

    /** For how many replicas the pools provide nodes, those that have one included. */
    public static int replicasToBuyFor(Purchase purchase) {
        long replicas = ANY;
        for (StartLimit limit : values()) {
            replicas = Math.min(replicas, limit.toBuyFor(purchase));
        }
        return (int) replicas;
    }

    private int starts(Situation situation) {
        DeploymentState deployment = situation.deployment();
        Census census = situation.census();
        int starts = switch (this) {
            case NOT_NEEDED -> deployment.target() + (deployment.isMoving() ? 1 : 0) - census.current();
            case ALL_HANG -> census.target() - census.current();
            case SURGE -> RollingUpdate.most(census) - census.serving();
            case BACKOFF -> deployment.backoff().allowed(census.starting() - census.slow(), situation.now());
            case CRASH_SUSPECT -> startsOfSuspect(deployment, situation.version());
            case FIRST_START -> firstStarts(situation);
            case ONE_BY_ONE -> ANY;
        };
        return Math.max(0, starts);
    }

    private long toBuyFor(Purchase purchase) {
        return switch (this) {
            case NOT_NEEDED -> purchase.needed();
            case BACKOFF ->
                mayBeBroken(purchase)
                        ? purchase.placed() - purchase.starting() + Math.min(1, startsOfSuspect(purchase))
                        : ANY;
            case CRASH_SUSPECT -> (long) purchase.placed() + startsOfSuspect(purchase);
            case ALL_HANG -> purchase.deployment().hang().limit(ANY);
            // These pass by themselves, and usually sooner than a node starts.
            case SURGE, FIRST_START, ONE_BY_ONE -> ANY;
        };
    }

    private String words(DeploymentState deployment) {
        return switch (this) {
            case NOT_NEEDED -> "the load does not need more";
            case ALL_HANG -> "none is added until a replica works";
            case SURGE -> "an update replaces a fifth of the replicas at a time";
            case BACKOFF ->
                deployment.backoff().trouble().isEmpty()
                        ? "too many are starting"
                        : "after a failure, starts are repeated with pauses (start-backoff-max)";
            case CRASH_SUSPECT -> "starts are limited while it may crash nodes";
            case FIRST_START -> "code that has never run starts one replica first (start-one-first)";
            case ONE_BY_ONE -> "starts of unknown size, and those of suspects, take turns on their node";
        };
    }

    /** Failing starts are tried one at a time, so one node is bought for them, unless only one host seems to be the cause. */
    private static boolean mayBeBroken(Purchase purchase) {
        DeploymentState deployment = purchase.deployment();
        return deployment.isFailing()
                && !(deployment.backoff().blamesOneHost()
                        && purchase.placed() - purchase.starting() > purchase.outdated());
    }

    private static int startsOfSuspect(Purchase purchase) {
        DeploymentState deployment = purchase.deployment();
        return Math.min(
                purchase.needed(),
                startsOfSuspect(deployment, deployment.template().version()));
    }

    private static int startsOfSuspect(DeploymentState deployment, String version) {
        return switch (deployment.trackRecord().restraint(version).starts()) {
            case NONE -> 0;
            case FIRST -> deployment.allReplicas().stream().anyMatch(replica -> isWorking(replica, version)) ? 0 : 1;
            case ALL -> ANY;
        };
    }

    /** Also on an absent host, which it may just have crashed. */
    private static boolean isWorking(Replica replica, String version) {
        return replica.isServing()
                && !replica.mustMove()
                && replica.flaw().isEmpty()
                && replica.version().equals(version);
    }

    private static int firstStarts(Situation situation) {
        DeploymentState deployment = situation.deployment();
        if (!situation.startsOneFirst()
                || deployment.trackRecord().hasRun(situation.version())
                || deployment.isFailing()) {
            return ANY;
        }
        // Also a start that is being stopped, since its System.exit may be why its host leaves. And one on an absent
        // host: only the removal of that host makes the version a suspect, and until then it must not crash a second
        // node.
        boolean isTried = deployment.allReplicas().stream()
                .anyMatch(replica -> replica.version().equals(situation.version())
                        && situation.now() < LongStart.STUCK.fromMicros(replica)
                        && (replica.isServing() || replica.host().isLeaving()));
        return isTried ? 0 : 1;
    }
}
