package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Delays starts after failures. Failed starts in a row and early crashes each raise the delay: {@code min · 2^(round -
 * 1)}, plus up to a quarter at random, so that deployments that failed together do not retry together; never above the
 * maximum. Replicas ordered before the delay began belong to the same round: ten that fail together count as one round.
 * A successful start resets failed starts; crashes and failures by host are reset when nothing has failed for a stable
 * time. Starts are repeated without limit, so that a deployment recovers by itself.
 */
public final class StartBackoff {

    /** Most replicas of a deployment that start at a time: placing 30,000 in one cycle would take half a minute. */
    private static final int MOST_STARTING = 1_000;

    private final FleetTiming timing;
    private final RandomGenerator random;
    /** Empty and shared while nothing has failed, to save memory. */
    private Map<ProcessId, Integer> failuresByHost = Map.of();

    /** Null while nothing has failed. */
    private @Nullable FailingHosts failingHosts;

    private int failedStarts;
    private int crashes;
    private int rounds;
    private long raisedAtMicros = Long.MIN_VALUE;
    private long notBeforeMicros = Long.MIN_VALUE;
    private long quietAtMicros = Micros.NEVER;
    private String cause = "";

    public StartBackoff(FleetTiming timing, RandomGenerator random) {
        this.timing = timing;
        this.random = random;
    }

    public void startFailed(Replica replica, String detail, long now) {
        failedStarts++;
        failed(replica, false, detail, now);
    }

    /** A replica that ran for a stable time is replaced immediately, and does not count as a failure. */
    public void crashed(Replica replica, long ranMicros, String detail, long now) {
        if (ranMicros < timing.stableMicros()) {
            crashes++;
            failed(replica, true, detail, now);
        }
    }

    public void started(Host host, long now) {
        if (failingHosts != null) {
            failingHosts.started(host, now);
        }
        failedStarts = 0;
        if (crashes == 0) {
            rounds = 0;
            notBeforeMicros = Long.MIN_VALUE;
        }
        quietAtMicros =
                crashes == 0 && failuresByHost.isEmpty() ? Micros.NEVER : Micros.after(now, timing.stableMicros());
    }

    /**
     * Resets crashes after a stable time. Failed starts are only reset by a success.
     *
     * @param starting whether a replica starts: then crashes are not reset yet
     */
    public void advance(boolean starting, long now) {
        if (now < quietAtMicros) {
            return;
        }
        quietAtMicros = starting ? Micros.after(now, timing.stableMicros()) : Micros.NEVER;
        if (!starting && failingHosts != null) {
            failingHosts.forgetCrashes();
        }
        if (!starting && failedStarts > 0) {
            crashes = 0;
        } else if (!starting) {
            forgetFailures();
        }
    }

    /** Resets all failures, for new code or configuration. */
    void reset() {
        failingHosts = null;
        forgetFailures();
    }

    private void forgetFailures() {
        failedStarts = 0;
        crashes = 0;
        rounds = 0;
        failuresByHost = Map.of();
        raisedAtMicros = Long.MIN_VALUE;
        notBeforeMicros = Long.MIN_VALUE;
        quietAtMicros = Micros.NEVER;
        cause = "";
    }

    void hostGone(ProcessId host) {
        if (failuresByHost.containsKey(host)) {
            failuresByHost.remove(host);
        }
        if (failingHosts != null) {
            failingHosts.hostGone(host);
            failingHosts = failingHosts.isEmpty() && failedStarts == 0 ? null : failingHosts;
        }
    }

    /** Lets the next start begin now. Returns whether it had to wait. */
    public boolean endPause(long now) {
        boolean waited = now < notBeforeMicros;
        notBeforeMicros = Math.min(notBeforeMicros, now);
        return waited;
    }

    public boolean hasFailingHosts() {
        return failingHosts != null;
    }

    /** Whether all recent failures were on one host. */
    public boolean blamesOneHost() {
        return failingHosts != null && failingHosts.isOneHost();
    }

    /** Null unless the deployment's replicas have failed on that host. */
    public @Nullable HostDoubt doubt(DeploymentId deployment, Host host, boolean isFailing, long now) {
        return failingHosts == null ? null : failingHosts.of(deployment, host, isFailing ? rounds : 0, now);
    }

    /**
     * How many replicas may start now: one at a time while the last ones failed.
     *
     * @param starting at present, without those that take long: one that never ends would block all others
     */
    public int allowed(int starting, long now) {
        if (now < notBeforeMicros) {
            return 0;
        }
        return Math.max(0, (failedStarts > 0 ? 1 : MOST_STARTING) - starting);
    }

    /** When starts may continue. */
    public long notBeforeMicros() {
        return notBeforeMicros;
    }

    /** When crashes are reset if nothing else happens. */
    public long quietAtMicros() {
        return quietAtMicros;
    }

    public int failuresOn(ProcessId host) {
        return failuresByHost.getOrDefault(host, 0);
    }

    public boolean hasEarlyCrashes() {
        return crashes > 0;
    }

    /** Whether it has failed too often. Failed starts matter only while replicas are {@code lacking}. */
    public boolean isUnhealthy(boolean lacking) {
        return (lacking && failedStarts >= timing.maxStartFailures()) || crashes >= timing.maxStartFailures();
    }

    /** Recent failures, in words; may be empty. */
    public String trouble() {
        if (failedStarts > 0) {
            return counted(failedStarts, "start", "starts in a row") + " failed, the last " + cause;
        }
        return crashes == 0
                ? ""
                : counted(crashes, "replica", "replicas") + " failed soon after the start, the last " + cause;
    }

    private void failed(Replica replica, boolean isCrash, String detail, long now) {
        failingHosts = failingHosts == null ? new FailingHosts() : failingHosts;
        failingHosts.failed(replica.host(), isCrash, detail, now);
        if (failuresByHost.isEmpty()) {
            failuresByHost = new HashMap<>(2);
        }
        failuresByHost.merge(replica.host().id(), 1, Integer::sum);
        cause = "on " + replica.host().id().address() + ": " + detail;
        if (replica.knownSinceMicros() > raisedAtMicros) {
            rounds++;
            raisedAtMicros = now;
            notBeforeMicros = Micros.after(now, delayMicros());
        }
        quietAtMicros = Micros.after(Math.max(now, notBeforeMicros), timing.stableMicros());
    }

    private long delayMicros() {
        double doubled = (double) timing.startBackoffMinMicros() * Math.pow(2, Math.min(rounds - 1, 62));
        double jittered = doubled * (1 + random.nextDouble() / 4);
        return (long) Math.min(jittered, (double) timing.startBackoffMaxMicros());
    }

    private static String counted(int count, String one, String many) {
        return count == 1 ? "1 " + one : count + " " + many;
    }
}
