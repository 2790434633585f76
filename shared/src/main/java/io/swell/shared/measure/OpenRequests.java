package io.swell.shared.measure;

import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.LoadMeter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The requests and streams that a server has now. It is the one writer of the server's {@link LoadMeter}, and holds requests back if
 * the user has set a limit. Thread-safe; no code of others runs under its lock.
 *
 * @param <R> a request
 */
public final class OpenRequests<R> {

    /** What happens to a request that arrives. */
    public enum Admission {
        RUNS,
        WAITS,
        REFUSED
    }

    /**
     * Requests that wait where no adapter sees it.
     *
     * @param before in the server's queue, so that they have not begun
     * @param inside for a connection, an executor or a CPU
     */
    public record Unseen(int before, int inside) {}

    /**
     * What a removal of the node would cut off now.
     *
     * @param oldestNanos when the oldest request began
     * @param newestStreamNanos when the newest stream began
     * @param arrivedNanos when the last request or stream arrived
     * @param hasServed whether any has ever arrived
     */
    public record Open(
            int requests,
            long oldestNanos,
            int streams,
            long newestStreamNanos,
            long arrivedNanos,
            boolean hasServed) {}

    /**
     * Requests since the previous {@link #takeTotals}.
     *
     * @param insideSeconds their time in the application, with its waits
     */
    public record Totals(
            double insideSeconds,
            double runningSeconds,
            double queuedSeconds,
            long ended,
            long late,
            long failed,
            int streams) {}

    private LoadMeter meter;
    private final LongSupplier nanoTime;
    private final Runnable reportSoon;

    /** With the time of their arrival, oldest first. */
    private final Map<R, Long> requests = new LinkedHashMap<>();

    /** Those of them that wait for their turn. */
    private final Set<R> line = new LinkedHashSet<>();

    private final Map<R, Long> streams = new LinkedHashMap<>();
    private volatile int limit = Integer.MAX_VALUE;
    private int mostInLine = -1;
    private Unseen unseen = new Unseen(0, 0);
    private volatile int inside;
    private int running;
    private int queued;
    private long begun;
    private long arrivals;
    private long everLate;
    private long everRefused;
    private long arrivedNanos;
    private boolean hasServed;
    private long changedNanos;
    private double insideNanos;
    private double runningNanos;
    private double queuedNanos;
    private long ended;
    private long late;
    private long failed;

    /** @param reportSoon makes the next load report urgent */
    public OpenRequests(LoadMeter meter, LongSupplier nanoTime, Runnable reportSoon) {
        this.meter = meter;
        this.nanoTime = nanoTime;
        this.reportSoon = reportSoon;
        this.changedNanos = nanoTime.getAsLong();
    }

    public synchronized Admission begin(R request, long nowNanos) {
        arrivedNanos = nowNanos;
        hasServed = true;
        boolean waits = inside >= limit;
        if (waits && mostInLine >= 0 && requests.size() - limit >= mostInLine) {
            meter.rejected(nowNanos);
            everRefused++;
            return Admission.REFUSED;
        }
        requests.put(request, nowNanos);
        if (waits) {
            line.add(request);
        }
        begun++;
        count(nowNanos);
        return waits ? Admission.WAITS : Admission.RUNS;
    }

    /** Ends a request's load, and returns those whose turn it is now. */
    public synchronized List<R> end(R request, boolean hasFailed, boolean isLate, long nowNanos) {
        requests.remove(request);
        line.remove(request);
        ended++;
        failed += hasFailed ? 1 : 0;
        everLate += isLate ? 1 : 0;
        late += isLate ? 1 : 0;
        meter.served(nowNanos, hasFailed, isLate);
        return admit(nowNanos);
    }

    /** Returns the requests whose turn it is now. */
    public synchronized List<R> limitTo(int most, int mostWaiting) {
        limit = most;
        mostInLine = mostWaiting;
        return admit(nanoTime.getAsLong());
    }

    /** Lets a request run although the limit is reached. Returns whether it was waiting. */
    public synchronized boolean admitBeyondLimit(R request) {
        boolean wasWaiting = line.remove(request);
        count(nanoTime.getAsLong());
        return wasWaiting;
    }

    /** The requests that arrived before this time, and still wait for their turn. */
    public synchronized List<R> waitingSince(long nanos) {
        return line.stream()
                .takeWhile(request -> requests.getOrDefault(request, nanos) - nanos < 0)
                .toList();
    }

    /** Oldest first. */
    public synchronized List<R> all() {
        return List.copyOf(requests.keySet());
    }

    /** Whether requests wait for a thread of the server or for their turn. */
    public synchronized boolean areHeldBack() {
        return unseen.before() > 0 || !line.isEmpty();
    }

    private List<R> admit(long nowNanos) {
        List<R> admitted = line.isEmpty() ? List.of() : new ArrayList<>();
        for (Iterator<R> next = line.iterator();
                next.hasNext() && requests.size() - line.size() < limit;
                next.remove()) {
            admitted.add(next.next());
        }
        count(nowNanos);
        return admitted;
    }

    public synchronized void beginStream(R stream) {
        arrivedNanos = nanoTime.getAsLong();
        hasServed = true;
        streams.put(stream, arrivedNanos);
    }

    public synchronized void endStream(R stream) {
        streams.remove(stream);
    }

    public void estimate(Unseen waiting) {
        boolean hasJumped;
        synchronized (this) {
            if (!waiting.equals(unseen)) {
                unseen = waiting;
                count(nanoTime.getAsLong());
            }
            hasJumped = queued > 0 && meter.isPastEdge();
        }
        if (hasJumped) {
            reportSoon.run();
        }
    }

    private void count(long nowNanos) {
        integrate(nowNanos);
        inside = requests.size() - line.size();
        running = Math.max(0, inside - unseen.inside());
        queued = requests.size() - running + unseen.before();
        // Those in the server's queue have arrived, or a recording would show the server's pace in place of the
        // callers'.
        long arrived = Math.max(0, begun + unseen.before() - arrivals);
        arrivals += arrived;
        meter.holds(nowNanos, queued, running, arrived);
    }

    /** Counts in a new meter from now on. A new reporter would take the old one's totals for a burst. */
    public synchronized LoadMeter renewMeter() {
        long nowNanos = nanoTime.getAsLong();
        meter = new LoadMeter(nowNanos);
        count(nowNanos);
        return meter;
    }

    /** What all its meters have counted. */
    public synchronized EarlyRequests soFar() {
        return new EarlyRequests(arrivals + everRefused, everLate);
    }

    private void integrate(long nowNanos) {
        double passed = (double) Math.max(0, nowNanos - changedNanos);
        changedNanos = Math.max(changedNanos, nowNanos);
        insideNanos += inside * passed;
        runningNanos += running * passed;
        queuedNanos += queued * passed;
    }

    /** Requests that have had their turn. */
    public int inside() {
        return inside;
    }

    public int limit() {
        return limit;
    }

    public synchronized Totals takeTotals() {
        integrate(nanoTime.getAsLong());
        Totals totals = new Totals(
                insideNanos / 1e9, runningNanos / 1e9, queuedNanos / 1e9, ended, late, failed, streams.size());
        insideNanos = 0;
        runningNanos = 0;
        queuedNanos = 0;
        ended = 0;
        late = 0;
        failed = 0;
        return totals;
    }

    public synchronized Open open() {
        return new Open(
                requests.size(),
                requests.values().stream().findFirst().orElse(0L),
                streams.size(),
                streams.values().stream().reduce((older, newer) -> newer).orElse(0L),
                arrivedNanos,
                hasServed);
    }
}
