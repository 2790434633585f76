package io.swell.stories;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * What became of each message and actor on one side of a story. Both nodes run in one JVM, so all times are by the sender's clock.
 * Messages are numbered as they are sent, and a range of numbers is without its {@code to}.
 */
final class Ledger {

    /** The README's {@code slo.wait}. */
    static final double LATE_SECONDS = 0.5;

    /** Once no work takes time, even a busy machine gets some message done in this time. */
    private static final double MISSING_SECONDS = 10;

    private static final double NEVER = Double.POSITIVE_INFINITY;

    private final double[] sentAt;
    private final double[] doneAt;
    private final double[] work;
    private final BitSet received = new BitSet();
    private final BitSet begun = new BitSet();
    private final BitSet everDone = new BitSet();
    private final BitSet owedRows = new BitSet();
    private final Map<Integer, CompletableFuture<Boolean>> awaited = new HashMap<>();
    private final Map<String, Integer> latestByActor = new HashMap<>();
    private final Set<String> actors = new HashSet<>();
    private final Set<String> alive = new HashSet<>();
    private long startNanos = System.nanoTime();
    private double lastDoneAt;
    private double rowsDueAt;
    private int mostAlive;
    private int sent;
    private int rejected;
    private int overtaken;
    private int doubled;
    private boolean isClosed;

    Ledger(int messages) {
        sentAt = new double[messages];
        doneAt = new double[messages];
        work = new double[messages];
        Arrays.fill(doneAt, NEVER);
    }

    synchronized void start() {
        startNanos = System.nanoTime();
    }

    /** What is not done by now counts as lost, though not as {@link #missing}. */
    synchronized void close() {
        isClosed = true;
        lastDoneAt = now();
    }

    synchronized double now() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    synchronized void started(String actor) {
        actors.add(actor);
        alive.add(actor);
        mostAlive = Math.max(mostAlive, alive.size());
    }

    synchronized void stopped(String actor) {
        alive.remove(actor);
    }

    /** Returns the number of the message that is sent now. */
    synchronized int send() {
        sentAt[sent] = now();
        return sent++;
    }

    /** Ask before the message can be done. */
    synchronized CompletableFuture<Boolean> whenDone(int number) {
        return awaited.computeIfAbsent(number, first -> new CompletableFuture<>());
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
        everDone.set(number);
        lastDoneAt = now();
        if (isClosed) {
            return;
        }
        doneAt[number] = lastDoneAt;
        CompletableFuture<Boolean> caller = awaited.remove(number);
        if (caller != null) {
            caller.complete(true);
        }
    }

    synchronized void owesRow(int number) {
        owedRows.set(number);
        rowsDueAt = now() + Story.ROW_DELAY.toSeconds();
    }

    synchronized void wroteRow(int number) {
        owedRows.clear(number);
    }

    /** An error has arrived as its reply. */
    synchronized void reject(int number) {
        rejected += isClosed ? 0 : 1;
        done(number);
    }

    synchronized boolean isQuietFor(double seconds) {
        return lost() == 0 || now() - lastDoneAt > seconds;
    }

    /** The messages that were never done, not even after {@link #close}, or whose row is not written. */
    synchronized int missing() {
        return (int) IntStream.range(0, sent)
                .filter(number -> !everDone.get(number) || owedRows.get(number))
                .count();
    }

    /** Whether none is missing, or those that are can no longer be expected. */
    synchronized boolean isFinal() {
        return missing() == 0 || now() - Math.max(lastDoneAt, rowsDueAt) > MISSING_SECONDS;
    }

    synchronized int sent() {
        return sent;
    }

    synchronized double sentAt(int number) {
        return sentAt[number];
    }

    synchronized int sentBefore(double time) {
        return (int) Arrays.stream(sentAt, 0, sent).filter(at -> at < time).count();
    }

    synchronized int lost() {
        return lost(0, sent);
    }

    synchronized int lost(int from, int to) {
        return (int) Arrays.stream(doneAt, from, to).filter(at -> at == NEVER).count();
    }

    /** @param allowed the longest wait of each message */
    synchronized int lateOrLost(int from, int to, IntToDoubleFunction allowed) {
        return (int) IntStream.range(from, to)
                .filter(number -> waitOf(number) > allowed.applyAsDouble(number))
                .count();
    }

    /** The waits of the messages that were open at some time in this span. That of a lost one is infinite. */
    synchronized double[] waitsBetween(double from, double to) {
        return IntStream.range(0, sentBefore(to))
                .filter(number -> doneAt[number] > from)
                .mapToDouble(this::waitOf)
                .toArray();
    }

    /** Of the messages that were done. */
    synchronized double meanWait() {
        return IntStream.range(0, sent)
                .mapToDouble(this::waitOf)
                .filter(Double::isFinite)
                .average()
                .orElse(0);
    }

    private double waitOf(int number) {
        return doneAt[number] - sentAt[number] - work[number];
    }

    synchronized int rejected() {
        return rejected;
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

    /** With those that drain, as the actors themselves have counted. */
    synchronized int mostActors() {
        return mostAlive;
    }
}
