package io.swell.stories;

import java.util.PriorityQueue;
import java.util.function.DoubleUnaryOperator;

/** A partner that all actors of one side share. It serves some calls at once, and the others wait in the order of their arrival. */
final class Database {

    private final PriorityQueue<Double> freeAt = new PriorityQueue<>();
    private final PriorityQueue<Double> ends = new PriorityQueue<>();
    private int mostCalls;

    Database(int connections) {
        while (freeAt.size() < connections) {
            freeAt.add(0.0);
        }
    }

    /**
     * Returns how long a call takes, with its wait for a connection.
     *
     * @param work its seconds if it begins at a given time
     */
    synchronized double call(double now, DoubleUnaryOperator work) {
        double begin = Math.max(now, freeAt.remove());
        double end = begin + work.applyAsDouble(begin);
        freeAt.add(end);
        while (!ends.isEmpty() && ends.element() <= now) {
            ends.remove();
        }
        ends.add(end);
        mostCalls = Math.max(mostCalls, ends.size());
        return end - now;
    }

    /** At once, with those that waited. */
    synchronized int mostCalls() {
        return mostCalls;
    }
}
