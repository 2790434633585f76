package io.swell.simulator;

import io.swell.shared.config.NodePoolConfig;
import java.util.PriorityQueue;

/** The processors that one deployment's requests get on one node. All requests that compute advance equally fast, each on one at most. */
public final class Cores {

    /**
     * Means over some time.
     *
     * @param cpu processors in use
     * @param waiting requests that waited for one
     * @param calls requests in a slot
     */
    public record Use(double cpu, double waiting, double calls) {}

    /** @param endsAt the {@link #progress} at which it has had its CPU time */
    record Computing(double endsAt, int request, int replica) implements Comparable<Computing> {
        @Override
        public int compareTo(Computing other) {
            return Double.compare(endsAt, other.endsAt);
        }
    }

    private final PriorityQueue<Computing> computing = new PriorityQueue<>();
    private double count;
    private int calls;
    private double now;
    private double nextAt = Double.POSITIVE_INFINITY;

    /** The CPU time of a request that had always computed. */
    private double progress;

    private double takenAt;
    private double cpuSeconds;
    private double runnableSeconds;
    private double callSeconds;

    public Cores(double count, double now) {
        this.count = count;
        this.now = now;
        this.takenAt = now;
    }

    /** The processors of a node. If its pool declares none, no request waits for one. */
    public static double of(NodePoolConfig pool) {
        return pool.resources().amounts().getOrDefault("cpu", (double) Integer.MAX_VALUE);
    }

    /** When the next request has had its CPU time. */
    double nextAt() {
        return nextAt;
    }

    void resize(double processors, double at) {
        advance(at);
        count = processors;
        plan();
    }

    void begin(int request, int replica, double seconds, double at) {
        advance(at);
        calls++;
        computing.add(new Computing(progress + seconds, request, replica));
        plan();
    }

    /** Removes the request of {@link #nextAt}, which keeps its slot until {@link #ended}. */
    Computing poll() {
        advance(nextAt);
        Computing done = computing.remove();
        plan();
        return done;
    }

    void ended(double at) {
        advance(at);
        calls--;
    }

    /** The use since the last call. */
    public Use take(double at) {
        advance(at);
        double seconds = Math.max(1e-9, at - takenAt);
        Use use = new Use(cpuSeconds / seconds, (runnableSeconds - cpuSeconds) / seconds, callSeconds / seconds);
        takenAt = at;
        cpuSeconds = 0;
        runnableSeconds = 0;
        callSeconds = 0;
        return use;
    }

    private double speed() {
        return computing.size() <= count ? 1 : count / computing.size();
    }

    private void advance(double to) {
        double seconds = to - now;
        now = to;
        progress += seconds * speed();
        cpuSeconds += seconds * Math.min(count, computing.size());
        runnableSeconds += seconds * computing.size();
        callSeconds += seconds * calls;
    }

    private void plan() {
        nextAt = computing.isEmpty()
                ? Double.POSITIVE_INFINITY
                : now + Math.max(0, computing.element().endsAt() - progress) / speed();
    }
}
