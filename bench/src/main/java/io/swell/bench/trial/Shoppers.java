package io.swell.bench.trial;

import io.swell.bench.Rig;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Sends requests at random times, whether earlier ones were answered or not, and watches the target. */
final class Shoppers implements AutoCloseable {

    /** As in a load generator, further requests are sent as soon as a connection is free. */
    private static final int CONNECTIONS = 1_000;

    /** The highest target, and how often the target rose, in so many seconds. */
    record Watched(int highest, int rises, double seconds) {}

    private final ShopCluster cluster;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore connections = new Semaphore(CONNECTIONS);
    private final LongAdder answered = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final long beganNanos = System.nanoTime();
    private volatile double rate;
    private volatile int millis;
    private volatile long stallEndsEpochMillis;
    private int target = 1;

    Shoppers(ShopCluster cluster) {
        this.cluster = cluster;
        System.setProperty("http.maxConnections", Integer.toString(CONNECTIONS));
    }

    Shoppers send(double perSecond, int millisOfCall) {
        log(perSecond + " requests a second");
        boolean isFirst = rate == 0;
        millis = millisOfCall;
        rate = perSecond;
        if (isFirst) {
            threads.execute(this::sendAll);
        }
        return this;
    }

    /** No request ends for this time, as behind a locked table. */
    void stall(int seconds) {
        log("a stall of " + seconds + " s begins");
        stallEndsEpochMillis = System.currentTimeMillis() + 1_000L * seconds;
    }

    private void sendAll() {
        SplittableRandom random = new SplittableRandom(1);
        for (long due = System.nanoTime(); ; due += Math.round(1e9 * random.nextExponential() / rate)) {
            LockSupport.parkNanos(due - System.nanoTime());
            try {
                connections.acquire();
                threads.execute(this::sendOne);
            } catch (InterruptedException | RejectedExecutionException closed) {
                return;
            }
        }
    }

    private void sendOne() {
        try {
            cluster.order(millis, stallEndsEpochMillis);
            answered.increment();
        } catch (IOException | RuntimeException e) {
            failed.increment();
            if (failed() == 1) {
                log("a request failed: " + e);
            }
        } finally {
            connections.release();
        }
    }

    Watched watch(int seconds) {
        return watch(seconds, () -> false);
    }

    Watched watch(int mostSeconds, BooleanSupplier isDone) {
        double from = seconds();
        int highest = target;
        int rises = 0;
        String reason = "no status";
        while (seconds() < from + mostSeconds && !isDone.getAsBoolean()) {
            Rig.sleep(Duration.ofMillis(500));
            DeploymentStatus shop = cluster.look().orElse(null);
            reason = shop == null ? reason : shop.reason();
            if (shop != null && shop.target() != target) {
                rises += shop.target() > target ? 1 : 0;
                target = shop.target();
                highest = Math.max(highest, target);
                log(reason);
            }
        }
        log(reason);
        return new Watched(highest, rises, seconds() - from);
    }

    private double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    void log(String event) {
        System.err.printf(
                "%4.0f s, pool of %d: %s%n", seconds(), cluster.pool.pids().size(), event);
    }

    long answered() {
        return answered.sum();
    }

    int failed() {
        return failed.intValue();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
