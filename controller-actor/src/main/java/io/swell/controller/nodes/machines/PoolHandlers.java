package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Code;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Predicts which handlers a pool's next node registers: those of its newest one, also after that has gone.
 *
 * <p>A pool that has had no node under the present controller is assumed to have all handlers, so its first node may start in vain.
 */
public final class PoolHandlers {

    /** The pause between two nodes that are tried although the last one lacked the handler. */
    private static final long RETRY_MICROS = 15 * Times.MINUTE;

    /** Of all nodes that joined at that time; after a fail-over, those are all. */
    private Set<RegisteredHandlers> newest = Set.of();

    private long newestMicros = Long.MIN_VALUE;
    private Set<RegisteredHandlers> present = Set.of();

    void observe(Collection<TrackedMachine> nodes) {
        present = new HashSet<>();
        Set<RegisteredHandlers> latest = new HashSet<>();
        for (TrackedMachine node : nodes) {
            HostState host = node.host();
            if (host != null && !host.handlers().isAny()) {
                present.add(host.handlers());
                if (node.sinceMicros() > newestMicros) {
                    latest.clear();
                    newestMicros = node.sinceMicros();
                }
                if (node.sinceMicros() == newestMicros) {
                    latest.add(host.handlers());
                }
            }
        }
        newest = latest.isEmpty() ? newest : latest;
    }

    /** The next nodes will differ from the present ones. */
    void forget(long now) {
        newest = Set.of();
        newestMicros = now;
    }

    /** Empty if nothing is known. */
    public Set<RegisteredHandlers> expected() {
        return newest;
    }

    public boolean lacks(Code code) {
        return !newest.isEmpty() && newest.stream().allMatch(code::isMissingIn);
    }

    /** Whether a node is worth a try all the same: older ones have the handler, or none runs and the image may have changed. */
    public boolean mayHaveByNow(Code code, long now) {
        return now - newestMicros >= RETRY_MICROS
                && (present.isEmpty() || !present.stream().allMatch(code::isMissingIn));
    }
}
