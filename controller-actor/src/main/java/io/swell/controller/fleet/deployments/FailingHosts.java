package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Micros;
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
final class FailingHosts {

    /** Failures on a host from which on it is doubted. */
    private static final int FEWEST_FAILURES = 2;

    /** After so many rounds of failures all hosts are doubted that were there when they began; trying each would take minutes. */
    private static final int ROUNDS_FOR_ALL = 4;

    private static final long REMEMBERED_MICROS = 15 * 60_000_000L;

    /** After an outage that has passed, an empty host gets its next replica within this time, if any is missing. */
    private static final long RETRY_MICROS = 5_000_000;

    private static final class Failures {
        int count;
        boolean hasCrashed;
        long latestMicros;
        String cause = "";

        /** Another node of the pool, on which a replica has started since the first failure. */
        @Nullable
        Host contrast;

        long contrastMicros;
        int countBeforeContrast;
    }

    private final Map<Host, Failures> byHost = new HashMap<>(2);
    /** When the present series of failed starts began. */
    private long sinceMicros = Micros.NEVER;

    private String latestCause = "";

    void failed(Host host, boolean isCrash, String cause, long now) {
        byHost.values().removeIf(each -> now - each.latestMicros > REMEMBERED_MICROS);
        Failures failures = byHost.computeIfAbsent(host, first -> new Failures());
        failures.count++;
        failures.hasCrashed |= isCrash;
        failures.latestMicros = now;
        failures.cause = cause;
        latestCause = cause;
        sinceMicros = isCrash ? sinceMicros : Math.min(sinceMicros, now);
    }

    /** A start clears a host of failed starts, but not of crashes. */
    void started(Host host, long now) {
        sinceMicros = Micros.NEVER;
        byHost.computeIfPresent(host, (same, failures) -> failures.hasCrashed ? failures : null);
        byHost.forEach((other, failures) -> {
            if (other != host
                    && other.node().pool().equals(host.node().pool())
                    && (failures.contrast == null || byHost.containsKey(failures.contrast))) {
                failures.contrast = host;
                failures.contrastMicros = now;
                failures.countBeforeContrast = failures.count;
            }
        });
    }

    /** Nothing has failed for a stable time. */
    void forgetCrashes() {
        byHost.values().removeIf(failures -> failures.hasCrashed);
    }

    void hostGone(ProcessId process) {
        byHost.keySet().removeIf(host -> host.id().equals(process));
    }

    boolean isEmpty() {
        return byHost.isEmpty();
    }

    /** Whether only one host has failed. */
    boolean isOneHost() {
        return byHost.size() == 1;
    }

    /** Whether the failures have lasted so long that only a host which has joined since is not doubted. */
    private boolean includes(Host host, int rounds) {
        return rounds >= ROUNDS_FOR_ALL && sinceMicros != Micros.NEVER && host.joinedMicros() <= sinceMicros;
    }

    /**
     * Null if the host is not doubted.
     *
     * @param rounds of failures in a row; 0 unless the deployment is failing now
     */
    @Nullable
    HostDoubt of(DeploymentId deployment, Host host, int rounds, long now) {
        Failures failures = byHost.get(host);
        if (failures == null || failures.count < FEWEST_FAILURES || now - failures.latestMicros > REMEMBERED_MICROS) {
            return includes(host, rounds) ? new HostDoubt(deployment, latestCause, true, false) : null;
        }
        boolean isAtFault = failures.contrast != null
                && !byHost.containsKey(failures.contrast)
                && (failures.count - failures.countBeforeContrast >= FEWEST_FAILURES
                        || (host.size() == 0 && now - failures.contrastMicros >= RETRY_MICROS));
        return new HostDoubt(deployment, failures.cause, isAtFault || rounds > 0, isAtFault);
    }
}
