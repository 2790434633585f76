package io.swell.stories;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What became of each message on one side of a story. Both nodes run in one JVM, so all times are by the sender's clock. */
final class Ledger {

    /** The README's {@code slo.wait}. */
    static final double LATE_SECONDS = 0.5;

    private final double[] sentAt;
    private final double[] work;
    private final BitSet received = new BitSet();
    private final BitSet begun = new BitSet();
    private final BitSet done = new BitSet();
    private final BitSet timely = new BitSet();
    private final Map<String, Integer> latestByActor = new HashMap<>();
    private final Set<String> actors = new HashSet<>();
    private long startNanos;
    private double lastDoneAt;
    private int overtaken;
    private int doubled;
    private boolean isClosed;

    Ledger(int messages) {
        sentAt = new double[messages];
        work = new double[messages];
    }

    synchronized void start() {
        startNanos = System.nanoTime();
    }

    /** What is not done by now stays lost. */
    synchronized void close() {
        isClosed = true;
    }

    synchronized double now() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    synchronized void started(String actor) {
        actors.add(actor);
    }

    synchronized void sent(int number) {
        sentAt[number] = now();
    }

    /** Only the first time counts, since a message comes again from a stash. */
    synchronized void received(String actor, int number) {
        if (!received.get(number) && latestByActor.merge(actor, number, Math::max) > number) {
            overtaken++;
        }
        received.set(number);
    }

    synchronized void begun(int number) {
        if (begun.get(number)) {
            doubled++;
        }
        begun.set(number);
    }

    /** A message's own work is no part of its wait. */
    synchronized void takes(int number, double seconds) {
        work[number] = seconds;
    }

    /** Its reply has arrived; or it gets none, and its work has ended. */
    synchronized void done(int number) {
        if (isClosed) {
            return;
        }
        lastDoneAt = now();
        done.set(number);
        timely.set(number, lastDoneAt - sentAt[number] - work[number] <= LATE_SECONDS);
    }

    synchronized boolean isQuietFor(double seconds) {
        return lost() == 0 || now() - lastDoneAt > seconds;
    }

    int lost() {
        return lost(0, sentAt.length);
    }

    /** Of the numbers in this range, without {@code to}. */
    synchronized int lost(int from, int to) {
        return to - from - done.get(from, to).cardinality();
    }

    synchronized int lateOrLost(int from, int to) {
        return to - from - timely.get(from, to).cardinality();
    }

    synchronized int overtaken() {
        return overtaken;
    }

    synchronized int doubled() {
        return doubled;
    }

    /** A restart is no new actor. */
    synchronized int actorsStarted() {
        return actors.size();
    }

    synchronized int actorsUsed() {
        return latestByActor.size();
    }
}
