package io.swell.controller.status.verdict;

import io.swell.controller.status.verdict.Tally.Count;
import io.swell.shared.protocol.ServerStatus.VerdictStep;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The tallies of a verdict, in a bounded number of steps. Steps double in length until they cover 30 days; then the oldest go. Times are
 * milliseconds since 1970, so that the next controller can continue, and knows the gap before it.
 */
final class VerdictLedger {

    private static final int STEPS = 254;
    private static final long FIRST_STEP_MILLIS = 10_000;
    private static final long KEPT_MILLIS = (STEPS - 1) * (FIRST_STEP_MILLIS << 10);

    static final int MOST_BYTES = 4 * Long.BYTES + STEPS * (Long.BYTES + Tally.BYTES);

    /** By their beginning. */
    private NavigableMap<Long, Tally> steps = new TreeMap<>();

    private long stepMillis = FIRST_STEP_MILLIS;
    private long firstMillis;
    private long lastMillis;

    /** Adds the seconds that have just ended. */
    void add(Tally tally, long nowMillis) {
        expire(nowMillis);
        if (steps.isEmpty()) {
            stepMillis = FIRST_STEP_MILLIS;
            firstMillis = nowMillis - Math.round(1e3 * tally.get(Count.SECONDS));
            lastMillis = nowMillis;
        }
        lastMillis = Math.max(lastMillis, nowMillis); // this controller's clock may be behind the last one's
        put(lastMillis, tally);
        while (steps.lastKey() - steps.firstKey() >= STEPS * stepMillis) {
            NavigableMap<Long, Tally> shorter = steps;
            steps = new TreeMap<>();
            stepMillis *= 2;
            shorter.forEach(this::put);
        }
    }

    /** Adds the start of a node, which becomes known only when it is over, to the steps in which it took place. */
    void addPast(Count count, double nodes, double seconds) {
        double left = seconds;
        for (Tally step : steps.tailMap(stepOf(lastMillis - Math.round(1e3 * seconds)), true)
                .descendingMap()
                .values()) {
            double part = Math.min(left, step.get(Count.SECONDS));
            step.add(count, nodes * part);
            left -= part;
        }
    }

    /** Adds to a step that has passed. */
    void correct(long atMillis, Tally correction) {
        steps.computeIfPresent(stepOf(atMillis), (at, step) -> step.add(correction));
    }

    private void put(long millis, Tally tally) {
        steps.computeIfAbsent(stepOf(millis), first -> new Tally()).add(tally);
    }

    private long stepOf(long millis) {
        return millis - Math.floorMod(millis, stepMillis);
    }

    void expire(long nowMillis) {
        steps.headMap(nowMillis - KEPT_MILLIS).clear();
    }

    boolean isEmpty() {
        return steps.isEmpty();
    }

    long lastMillis() {
        return lastMillis;
    }

    /** From the first measurement that is kept to the last one. */
    double spanSeconds() {
        return (lastMillis - Math.max(firstMillis, steps.firstKey())) / 1e3;
    }

    Tally total() {
        Tally total = new Tally();
        steps.values().forEach(total::add);
        return total;
    }

    List<VerdictStep> timeline() {
        return steps.entrySet().stream()
                .map(step -> means(step.getKey(), step.getValue()))
                .toList();
    }

    private VerdictStep means(long at, Tally step) {
        double seconds = step.get(Count.SECONDS);
        return new VerdictStep(
                at,
                (int) (stepMillis / 1_000),
                rounded(step.get(Count.RAN_NODE_SECONDS) / seconds),
                rounded(step.get(Count.SWELL_NODE_SECONDS) / seconds),
                rounded(step.shareOfRequests(Count.LATE)),
                rounded(step.shareOfRequests(Count.SWELL_LATE)),
                rounded(step.guessedSeconds() / seconds));
    }

    private static double rounded(double value) {
        return Math.round(1e4 * value) / 1e4;
    }

    void write(ByteBuffer out) {
        out.putLong(stepMillis).putLong(firstMillis).putLong(lastMillis).putInt(steps.size());
        steps.forEach((at, step) -> step.write(out.putLong(at)));
    }

    void writeAppendix(ByteBuffer out) {
        steps.values().forEach(step -> step.writeAppendix(out));
    }

    void readAppendix(ByteBuffer in) {
        steps.values().forEach(step -> step.readAppendix(in));
    }

    void read(ByteBuffer in) {
        stepMillis = Math.max(FIRST_STEP_MILLIS, in.getLong());
        firstMillis = in.getLong();
        lastMillis = in.getLong();
        for (int left = in.getInt(); left > 0; left--) {
            steps.put(in.getLong(), Tally.read(in));
        }
    }
}
