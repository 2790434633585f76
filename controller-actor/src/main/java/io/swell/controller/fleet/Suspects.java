package io.swell.controller.fleet;

import io.swell.controller.fleet.FleetSnapshot.Doubt;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the hosts on which replicas of one deployment fail, so that the node planner does not count on their capacity. Failures alone
 * do not tell a sick host from broken code or a database that is down. The host is at fault only if a replica has started on another
 * node of its pool in between.
 */
final class Suspects {

    /** Failures on a host from which on it is doubted. */
    private static final int FEWEST_FAILURES = 2;

    /** After so many rounds of failures all hosts are doubted that were there when they began; trying each would take minutes. */
    private static final int ROUNDS_FOR_ALL = 4;

    private static final long REMEMBERED_MICROS = 15 * 60_000_000L;

    /** After an outage that has passed, an empty host gets its next replica within this time, if any is missing. */
    private static final long RETRY_MICROS = 5_000_000;

    private static final class Suspect {
        int failures;
        boolean hasCrashed;
        long latestMicros;
        String cause = "";

        /** Another node of the pool, on which a replica has started since the first failure. */
        @Nullable
        Host contrast;

        long contrastMicros;
        int failuresBeforeContrast;
    }

    private final Map<Host, Suspect> suspects = new HashMap<>(2);
    /** When the present series of failed starts began. */
    private long sinceMicros = Micros.NEVER;

    private String latestCause = "";

    void failed(Host host, boolean isCrash, String cause, long now) {
        suspects.values().removeIf(each -> now - each.latestMicros > REMEMBERED_MICROS);
        Suspect suspect = suspects.computeIfAbsent(host, first -> new Suspect());
        suspect.failures++;
        suspect.hasCrashed |= isCrash;
        suspect.latestMicros = now;
        suspect.cause = cause;
        latestCause = cause;
        sinceMicros = isCrash ? sinceMicros : Math.min(sinceMicros, now);
    }

    /** A start clears a host of failed starts, but not of crashes. */
    void started(Host host, long now) {
        sinceMicros = Micros.NEVER;
        suspects.computeIfPresent(host, (same, suspect) -> suspect.hasCrashed ? suspect : null);
        suspects.forEach((other, suspect) -> {
            if (other != host
                    && other.node().pool().equals(host.node().pool())
                    && (suspect.contrast == null || suspects.containsKey(suspect.contrast))) {
                suspect.contrast = host;
                suspect.contrastMicros = now;
                suspect.failuresBeforeContrast = suspect.failures;
            }
        });
    }

    /** Nothing has failed for a stable time. */
    void forgetCrashes() {
        suspects.values().removeIf(suspect -> suspect.hasCrashed);
    }

    void hostGone(ProcessId process) {
        suspects.keySet().removeIf(host -> host.id().equals(process));
    }

    boolean isEmpty() {
        return suspects.isEmpty();
    }

    /** Whether only one host has failed. */
    boolean isOneHost() {
        return suspects.size() == 1;
    }

    /** Whether the failures have lasted so long that only a host which has joined since is above suspicion. */
    private boolean includes(Host host, int rounds) {
        return rounds >= ROUNDS_FOR_ALL && sinceMicros != Micros.NEVER && host.joinedMicros() <= sinceMicros;
    }

    /**
     * Null if the host is not doubted.
     *
     * @param rounds of failures in a row; 0 unless the deployment is failing now
     */
    @Nullable
    Doubt of(DeploymentId deployment, Host host, int rounds, long now) {
        Suspect suspect = suspects.get(host);
        if (suspect == null || suspect.failures < FEWEST_FAILURES || now - suspect.latestMicros > REMEMBERED_MICROS) {
            return includes(host, rounds) ? new Doubt(deployment, latestCause, true, false) : null;
        }
        boolean isAtFault = suspect.contrast != null
                && !suspects.containsKey(suspect.contrast)
                && (suspect.failures - suspect.failuresBeforeContrast >= FEWEST_FAILURES
                        || (host.size() == 0 && now - suspect.contrastMicros >= RETRY_MICROS));
        return new Doubt(deployment, suspect.cause, isAtFault || rounds > 0, isAtFault);
    }
}
