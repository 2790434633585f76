package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which versions of deployments cannot start on a pool's nodes, so that the pool does not keep launching nodes for them.
 * That says nothing of the next node, which may have a sound disk or a newer image, so one is tried. If it fails too, the pool pauses
 * for that version: broken code must not buy node after node.
 */
public final class Rejections {

    /** With these, a deployment that never starts gets six new nodes in its first hour, and then one an hour. */
    private static final long FIRST_PAUSE_MICROS = 10 * Times.SECOND;

    private static final long LONGEST_PAUSE_MICROS = Times.HOUR;
    private static final long REMEMBERED_MICROS = 15 * Times.MINUTE;

    private static final class Rejection {
        final long sinceMicros;
        final Set<ProcessId> newNodes = new HashSet<>();
        long seenMicros;
        long untilMicros = Long.MIN_VALUE;
        int rounds;
        boolean lacksClass;

        Rejection(long sinceMicros) {
            this.sinceMicros = sinceMicros;
        }
    }

    private final Map<String, Rejection> byVersion = new HashMap<>();

    void observe(Collection<TrackedMachine> nodes, long now) {
        boolean isAtZero = true;
        for (TrackedMachine node : nodes) {
            HostState host = node.host();
            if (host != null) {
                isAtZero = false;
                host.rejected().forEach(version -> note(version, node, host, now));
            }
        }
        byVersion.values().removeIf(each -> now - each.seenMicros > REMEMBERED_MICROS && now >= each.untilMicros);
        if (isAtZero) {
            byVersion.values().forEach(each -> each.untilMicros = Long.MIN_VALUE);
        }
    }

    private void note(String version, TrackedMachine node, HostState host, long now) {
        Rejection rejection = byVersion.computeIfAbsent(version, first -> new Rejection(now));
        rejection.seenMicros = now;
        if (node.sinceMicros() > rejection.sinceMicros
                && rejection.newNodes.add(host.process())
                && now >= rejection.untilMicros) {
            rejection.rounds++;
            rejection.lacksClass = host.refusedVersions().containsKey(version);
            rejection.untilMicros =
                    now + Times.pause(2 * rejection.rounds - 1, FIRST_PAUSE_MICROS, LONGEST_PAUSE_MICROS);
        }
    }

    /** The next nodes will differ from those that failed. */
    void forget() {
        byVersion.clear();
    }

    /** Whether the pool orders no node for that version now. */
    public boolean isPaused(String version, long now) {
        Rejection rejection = byVersion.isEmpty() ? null : byVersion.get(version);
        return rejection != null && now < rejection.untilMicros;
    }

    /** Whether it pauses because a new node lacked the class. */
    public boolean lacksClass(String version, long now) {
        Rejection rejection = byVersion.isEmpty() ? null : byVersion.get(version);
        return rejection != null && now < rejection.untilMicros && rejection.lacksClass;
    }

    /** How long ago a node of the pool first rejected that version; 0 if none did. */
    public long lastedMicros(String version, long now) {
        Rejection rejection = byVersion.get(version);
        return rejection == null ? 0 : now - rejection.sinceMicros;
    }

    public Set<String> versions() {
        return byVersion.keySet();
    }
}
