package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks cluster members that match no machine in a provider's list: with a wrong {@code SWELL_NODE_ID}, of a pool that was renamed,
 * or without a pool. Any running machine that seems not to have joined may be one of them, and may be serving.
 */
public final class Strangers {

    /** A listing may lag behind the cluster for so long before that is worth a word. */
    private static final long LAG_MICROS = 30 * Times.SECOND;

    public enum Mismatch {
        NO_POOL,
        UNKNOWN_POOL,
        UNLISTED,
        SHARED_ID,
        /** One of the {@link ForeignMembers}. */
        FOREIGN
    }

    public record Stranger(HostState host, Mismatch mismatch, long sinceMicros) {

        /** A member without a pool is meant to be in none, unless a machine was ordered before it came. */
        private boolean mayRunOnMachineFrom(long micros) {
            return mismatch == Mismatch.NO_POOL ? sinceMicros >= micros : mismatch != Mismatch.FOREIGN;
        }
    }

    private List<Stranger> strangers = List.of();

    public void observe(List<HostState> hosts, Map<String, Pool> pools, long now) {
        Map<ProcessId, Long> since = new HashMap<>();
        strangers.forEach(stranger -> since.put(stranger.host().process(), stranger.sinceMicros()));
        strangers = new ArrayList<>();
        for (HostState host : hosts) {
            Mismatch mismatch = mismatch(host, pools.get(host.node().pool()));
            if (mismatch != null && host.phase() != Phase.SEALED) {
                strangers.add(new Stranger(host, mismatch, since.getOrDefault(host.process(), now)));
            }
        }
    }

    private static @Nullable Mismatch mismatch(HostState host, @Nullable Pool pool) {
        if (host.node().pool().isEmpty()) {
            return host.kind() == HostKind.MAY_RUN_CONTROLLER ? null : Mismatch.NO_POOL;
        }
        if (pool == null) {
            return Mismatch.UNKNOWN_POOL;
        }
        if (pool.isForeign(host)) {
            return Mismatch.FOREIGN;
        }
        if (!pool.isOwn() || pool.isMatched(host)) {
            return null;
        }
        return pool.machines.find(host.node().id()) == null ? Mismatch.UNLISTED : Mismatch.SHARED_ID;
    }

    /** Those that may run on a machine that was ordered, or last seen, at that time. */
    public Stream<Stranger> onMachineFrom(long micros) {
        return strangers.stream().filter(stranger -> stranger.mayRunOnMachineFrom(micros));
    }

    /** Those that have claimed to be in the pool for a while. */
    public Stream<Stranger> claiming(String pool, long now) {
        return strangers.stream()
                .filter(stranger -> stranger.host().node().pool().equals(pool)
                        && stranger.host().reachable()
                        && now - stranger.sinceMicros() >= LAG_MICROS);
    }
}
