package io.swell.handle.handover;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The spare copies that a {@link CopyHolder} has, in their encoded pieces. Pure.
 *
 * @param <P> a piece
 */
final class KeptCopies<P> {

    /** @param left the indexes of the messages that have not been dropped */
    record Kept<P>(P piece, long[] numbers, BitSet left, long bytes) {}

    private record Range(long first, long last) {}

    /** By the number of their first message. */
    private final NavigableMap<Long, Kept<P>> pieces = new TreeMap<>();

    /** A drop can overtake its piece, which may be large or may have been lost. */
    private final List<Range> early = new ArrayList<>(0);

    private long lastNumber;
    private long bytes;

    /** @param numbers rising, and higher than all before */
    void add(P piece, List<Long> numbers, long itsBytes) {
        BitSet all = new BitSet(numbers.size());
        all.set(0, numbers.size());
        pieces.put(
                numbers.getFirst(),
                new Kept<>(piece, numbers.stream().mapToLong(it -> it).toArray(), all, itsBytes));
        bytes += itsBytes;
        lastNumber = numbers.getLast();
        early.forEach(this::remove);
        early.removeIf(range -> range.last() <= lastNumber);
    }

    void drop(long first, long last) {
        Range range = new Range(first, last);
        remove(range);
        if (last > lastNumber) {
            early.add(range);
        }
    }

    private void remove(Range range) {
        long from = Objects.requireNonNullElse(pieces.floorKey(range.first()), range.first());
        for (Iterator<Kept<P>> each =
                        pieces.subMap(from, true, range.last(), true).values().iterator();
                each.hasNext(); ) {
            Kept<P> kept = each.next();
            kept.left().clear(indexFrom(range.first(), kept), indexFrom(range.last() + 1, kept));
            if (kept.left().isEmpty()) {
                each.remove();
                bytes -= kept.bytes();
            }
        }
    }

    /** Of the first message with at least this number. */
    private static int indexFrom(long number, Kept<?> kept) {
        int found = Arrays.binarySearch(kept.numbers(), number);
        return found >= 0 ? found : -found - 1;
    }

    long bytes() {
        return bytes;
    }

    /** Removes all, and returns them in order. */
    List<Kept<P>> takeAll() {
        List<Kept<P>> all = List.copyOf(pieces.values());
        pieces.clear();
        bytes = 0;
        return all;
    }
}
