package io.swell.simulator;

import io.swell.shared.measure.PoolUse;
import java.util.ArrayDeque;
import java.util.PriorityQueue;

/**
 * Simulates something that replicas share and that limits their throughput, such as a database. It works on some requests at a
 * time. Others wait for it in order of arrival, and keep their replica's slot meanwhile.
 *
 * @param capacity requests that it works on at a time
 * @param untilSeconds from then on it has no limit
 * @param scope what has one of its own
 */
public record Backend(int capacity, double untilSeconds, Scope scope) {

    /** A database is one for the cluster, a connection pool one for each node, and a lock may be one for each replica. */
    public enum Scope {
        CLUSTER,
        NODE,
        REPLICA
    }

    public static final Backend UNLIMITED = new Backend(Integer.MAX_VALUE, 0);

    public Backend {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be at least 1, was: " + capacity);
        }
    }

    /** One for all replicas. */
    public Backend(int capacity, double untilSeconds) {
        this(capacity, untilSeconds, Scope.CLUSTER);
    }

    /** One whose limit stays. */
    public static Backend of(int capacity) {
        return new Backend(capacity, Double.POSITIVE_INFINITY);
    }

    /** Whether each JVM of a server has its own, and sees the requests that wait for it. */
    public boolean isLocal() {
        return scope != Scope.CLUSTER;
    }

    /** Its state in a new run. */
    public Places places() {
        return new Places();
    }

    /** The places that requests have or are promised. */
    public final class Places {

        private final PriorityQueue<Double> freeAt = new PriorityQueue<>();

        /** When the waiting requests get their places, in order. */
        private final ArrayDeque<Double> promisedAt = new ArrayDeque<>();

        private Places() {}

        PoolUse use(double now) {
            advance(now);
            return new PoolUse(capacity, freeAt.size(), promisedAt.size());
        }

        private void advance(double now) {
            while (!freeAt.isEmpty() && freeAt.element() <= now) {
                freeAt.remove();
            }
            while (!promisedAt.isEmpty() && promisedAt.element() <= now) {
                promisedAt.remove();
            }
        }

        /** Returns when a request ends. Calls come in order of time. */
        public double serve(double now, double seconds) {
            if (now >= untilSeconds) {
                return now + seconds;
            }
            advance(now);
            double begins = freeAt.size() < capacity ? now : Math.min(freeAt.remove(), untilSeconds);
            freeAt.add(begins + seconds);
            if (begins > now) {
                promisedAt.add(begins);
            }
            return begins + seconds;
        }
    }
}
