package io.swell.server;

import io.swell.replica.context.WorkContext;
import io.swell.replica.processors.CallWaits;
import io.swell.server.ServerLoad.Usage;
import io.swell.shared.load.Part;
import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.PoolUse;
import io.swell.shared.measure.SizedPool;
import io.swell.shared.measure.SizedPool.Setting;
import io.swell.shared.trace.ParentRequest;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A pool of threads or connections with the key that sets its size, so that Swell can advise a value. If the size is set in code, a short
 * description stands for the key. Each usage is read once a second, and must not block. Thread-safe.
 */
public final class NamedPool {

    private final SizedPool pool;

    private NamedPool(Setting setting, Supplier<Usage> usage, boolean isTimed) {
        Supplier<PoolUse> use = () -> {
            Usage now = usage.get();
            return new PoolUse(now.size(), now.busy(), now.waiting());
        };
        this.pool = isTimed ? SizedPool.timed(setting, use) : SizedPool.untimed(setting, use);
    }

    /** The threads of a server. */
    public static NamedPool ofThreads(String key, Supplier<Usage> usage) {
        return new NamedPool(Setting.of(Part.THREADS, key), usage, false);
    }

    /** An executor to which requests hand tasks. */
    public static NamedPool ofExecutor(String key, Supplier<Usage> usage) {
        return new NamedPool(Setting.of(Part.EXECUTOR, key), usage, false);
    }

    /** Connections to another service. */
    public static NamedPool ofClient(String key, Supplier<Usage> usage) {
        return new NamedPool(Setting.of(Part.CONNECTIONS, key), usage, false);
    }

    /** Connections to a database, which count for {@code max-connections}. A request is taken to hold one for all its time. */
    public static NamedPool ofDatabase(String key, Supplier<Usage> usage) {
        return new NamedPool(Setting.database(key), usage, false);
    }

    /** The same for a pool that tells when each connection is {@link #returned}. */
    public static NamedPool ofTimedDatabase(String key, Supplier<Usage> usage) {
        return new NamedPool(Setting.database(key), usage, true);
    }

    /** Names a setting that its size must not exceed, such as an executor's maximum. Advice then raises both. Returns this pool. */
    public NamedPool withMaximum(String key, IntSupplier size) {
        pool.limitBy(key, size);
        return this;
    }

    /** Makes it a pool of this server. Services and workers need no such call: their pools are those to which they return connections. */
    public void addTo(ServerLoad load) {
        if (load instanceof PoolGauge.Owner server) {
            server.pools().add(pool);
        }
    }

    /** To be called on the thread that returns a connection. */
    public void returned(long heldNanos) {
        if (ParentRequest.current() instanceof WorkContext work) {
            pool.returned(heldNanos, true);
            work.held(pool, heldNanos);
            return;
        }
        CallWaits request = CallWaits.current();
        pool.returned(heldNanos, request != null);
        if (request != null) {
            request.held(pool, heldNanos);
        }
    }
}
