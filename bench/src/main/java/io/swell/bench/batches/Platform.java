package io.swell.bench.batches;

import java.time.Duration;
import java.util.Locale;

/**
 * What every fleet has: a first node, which also sends the jobs, and a pool of further ones of that size.
 *
 * @param usableCpu what a JVM leaves of {@link #CPU} for jobs
 * @param startSeconds from the order of a node until it has joined
 * @param mostNodes of the pool
 */
record Platform(double usableCpu, double startSeconds, int mostNodes) {

    static final String DEPLOYMENT = "jobs";
    static final double CPU = 0.5;
    static final int HEAP_MIB = 256;

    /** The default of {@code max-replicas}. */
    private static final int MOST_AT_A_TIME = 100;

    /** The default of {@code keep-empty}. */
    double keepEmptySeconds() {
        return Math.min(60, 2 * startSeconds);
    }

    /** How many such jobs a node can hold. They may fill half of its heap. */
    static int atATime(Job job) {
        return job.heapMib() == 0 ? MOST_AT_A_TIME : HEAP_MIB / 2 / job.heapMib();
    }

    /** Swell's settings, without a pool. A replica declares the CPU of a node, as the default does on nodes of one processor. */
    static String settings(Duration sloWait) {
        return String.format(Locale.ROOT, """
                swell.replica-host.resources.cpu = %1$s
                swell.deployments.%2$s { resources.cpu = %1$s, autoscaling.slo.wait = %3$dms }
                swell.handle.request-timeout = 30m
                """, CPU, DEPLOYMENT, sloWait.toMillis());
    }

    static String pool(int mostNodes) {
        return "swell.node-pools.pool { resources.cpu = " + CPU + ", max-nodes = " + mostNodes + " }\n";
    }
}
