package io.swell.shared.measure;

import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** A pool of threads or connections whose size the application sets. Several deployments of a JVM may share it. Thread-safe. */
public final class SizedPool {

    /**
     * What sets the size of a pool.
     *
     * @param key such as {@code server.tomcat.threads.max}; a description if the size is set in code
     * @param ofDatabase whether it counts for {@code max-connections}
     */
    public record Setting(String key, Part part, boolean ofDatabase) {

        public static Setting of(Part part, String key) {
            return new Setting(key, part, false);
        }

        public static Setting database(String key) {
            return new Setting(key, Part.CONNECTIONS, true);
        }
    }

    /** The time for which all returned connections were held, and the number and time of those that no request held. */
    record Returned(long nanos, long byOthers, long othersNanos) {}

    final Setting setting;
    final Supplier<PoolUse> use;
    final boolean isTimed;
    volatile Supplier<Optional<PoolReading.Maximum>> maximum = Optional::empty;
    private final LongAdder nanos = new LongAdder();
    private final LongAdder byOthers = new LongAdder();
    private final LongAdder othersNanos = new LongAdder();

    private SizedPool(Setting setting, Supplier<PoolUse> use, boolean isTimed) {
        this.setting = setting;
        this.use = use;
        this.isTimed = isTimed;
    }

    /** A pool that tells for how long each connection was held. */
    public static SizedPool timed(Setting setting, Supplier<PoolUse> use) {
        return new SizedPool(setting, use, true);
    }

    /** Any other pool. A request is taken to use it for all its time without known waits. */
    public static SizedPool untimed(Setting setting, Supplier<PoolUse> use) {
        return new SizedPool(setting, use, false);
    }

    /** Names a setting that its size must not exceed. */
    public void limitBy(String key, IntSupplier size) {
        maximum = () -> Optional.of(new PoolReading.Maximum(key, size.getAsInt()));
    }

    /** A connection is back. If a request has held it, its {@link PoolGauge} must be told too. */
    public void returned(long heldNanos, boolean byRequest) {
        nanos.add(heldNanos);
        if (!byRequest) {
            byOthers.increment();
            othersNanos.add(heldNanos);
        }
    }

    Returned returned() {
        return new Returned(nanos.sum(), byOthers.sum(), othersNanos.sum());
    }
}
