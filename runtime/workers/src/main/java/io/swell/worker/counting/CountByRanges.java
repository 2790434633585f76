package io.swell.worker.counting;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts an ordered queue at a cost that depends on how much it has changed, not on its length. It remembers the counts of ranges
 * of keys, and counts again at the front, where jobs leave, and at the end, where they arrive. Changes in between are found by one
 * more range per count, in turn. Not thread-safe.
 *
 * @param <K> class of the keys by which the queue is ordered
 */
public final class CountByRanges<K> {

    /** Counts a part of the queue at its server. */
    @FunctionalInterface
    public interface Source<K, E extends Exception> {

        /** Counts the jobs with keys above {@code after} and up to {@code upTo}, or the first few thousand. Null is no bound. */
        Part<K> count(@Nullable K after, @Nullable K upTo) throws E;
    }

    /** A count. It has the key of its last job if more may follow. */
    public record Part<K>(long jobs, @Nullable K last) {}

    /** The controller treats longer backlogs as this long. */
    private static final long MOST_COUNTED = 1_000_000;

    /** Limits the time of one count; the next one goes on from there. */
    private static final int MOST_PARTS = 500;

    /** Each range ends at its {@code last} key and begins after that of the one before. The final range is open. */
    private final List<Part<K>> ranges = new ArrayList<>(List.of(new Part<>(0, null)));

    private int turn;
    private int partsLeft;

    public <E extends Exception> long count(Source<K, E> source) throws E {
        partsLeft = MOST_PARTS;
        // Two, since the first range may keep jobs that nobody can take.
        int next = recountUntilUnchanged(0, 2, source);
        if (next < ranges.size()) {
            turn = recountUntilUnchanged(turn < next || turn >= ranges.size() ? next : turn, 1, source);
            if (turn < ranges.size()) {
                recountUntilUnchanged(ranges.size() - 1, 1, source);
            }
        }
        return Math.min(MOST_COUNTED, jobsBefore(ranges.size()));
    }

    /** Goes on until so many ranges were as before, and returns the index of the first one that it did not count. */
    private <E extends Exception> int recountUntilUnchanged(int from, int wanted, Source<K, E> source) throws E {
        int index = from;
        int unchanged = 0;
        while (index < ranges.size() && unchanged < wanted && partsLeft > 0) {
            Part<K> old = ranges.get(index);
            if (old.last() == null && jobsBefore(index) >= MOST_COUNTED) {
                return index + 1;
            }
            partsLeft--;
            Part<K> part =
                    source.count(index == 0 ? null : ranges.get(index - 1).last(), old.last());
            if (part.last() != null && !part.last().equals(old.last())) {
                ranges.set(index, new Part<>(0, old.last()));
                ranges.add(index++, part);
            } else if (part.jobs() == 0 && old.last() != null) {
                ranges.remove(index);
            } else {
                ranges.set(index++, new Part<>(part.jobs(), old.last()));
                unchanged += part.jobs() == old.jobs() ? 1 : 0;
            }
        }
        return index;
    }

    private long jobsBefore(int index) {
        return ranges.subList(0, index).stream().mapToLong(Part::jobs).sum();
    }
}
