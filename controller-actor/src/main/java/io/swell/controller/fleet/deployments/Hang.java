package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import java.util.List;

/**
 * Detects that all replicas of a deployment hang. More replicas would hang as well, so none are added before one works. Time alone does not
 * show that: a new replica is only found to hang after its first calls have timed out. So once a replica has a flaw, the others count as
 * working only when a call has been answered since, or no call waits.
 */
public final class Hang {

    private static final int NONE = -1;

    /** Nothing tells the fleet of an answer, so it looks this often while it waits for one. */
    private static final long CHECK_MICROS = 1_000_000;

    /**
     * The calls or jobs of a deployment.
     *
     * @param answered so far
     */
    public record Calls(long answered, int ongoing) {

        public static final Calls NONE = new Calls(0, 0);
    }

    private int most = NONE;
    private long dueMicros = Micros.NEVER;
    private long answeredBeforeFlaw = NONE;
    private boolean hasNewFlaw;
    private boolean awaitsAnswer;

    /** A running replica has been found to hang, or to fail its check. */
    public void flawFound() {
        hasNewFlaw = true;
    }

    /** Begins or ends a hang. While it lasts, the deployment keeps the {@code serving} replicas that ran or started at its beginning. */
    public void observe(List<Replica> running, int serving, Calls calls, long stableMicros, long now) {
        answeredBeforeFlaw = hasNewFlaw ? calls.answered() : answeredBeforeFlaw;
        awaitsAnswer = (hasNewFlaw || isUnderWay()) && calls.ongoing() > 0 && calls.answered() <= answeredBeforeFlaw;
        hasNewFlaw = false;
        long worksSince = running.stream()
                .filter(replica -> !replica.hasCommonFlaw())
                .mapToLong(Hang::runsSince)
                .min()
                .orElse(Micros.NEVER);
        if (!isUnderWay() && (worksSince == Micros.NEVER || awaitsAnswer)) {
            most = serving;
        }
        long stableAt = isUnderWay() ? Micros.after(worksSince, stableMicros) : Micros.NEVER;
        dueMicros = awaitsAnswer ? Math.max(stableAt, now + CHECK_MICROS) : stableAt;
        if (dueMicros <= now || running.isEmpty()) {
            end();
        }
    }

    private static long runsSince(Replica replica) {
        return replica.life() instanceof Running running ? running.sinceMicros() : Micros.NEVER;
    }

    void end() {
        most = NONE;
        dueMicros = Micros.NEVER;
    }

    private boolean isUnderWay() {
        return most != NONE;
    }

    /** Whether calls wait, and none has been answered since a replica was found to hang. */
    public boolean awaitsAnswer() {
        return isUnderWay() && awaitsAnswer;
    }

    /** The target, limited while all replicas hang. */
    public int limit(int target) {
        return isUnderWay() ? Math.min(target, most) : target;
    }

    /** When it may end if nothing else happens. */
    public long dueMicros() {
        return dueMicros;
    }
}
