package io.swell.handle.queue;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for nothing but an actor, in order of arrival. Most join at the end, in constant time. Only those that become
 * ready later need a sorted set.
 */
public final class ReadyMessages implements Iterable<RoutedMessage> {

    /** An array that has held more is released when it is empty. */
    private static final int TRIMMED_ABOVE = 4_096;

    private final NavigableSet<RoutedMessage> inserted = new TreeSet<>(Comparator.comparingLong(it -> it.number));
    private Deque<RoutedMessage> appended = new ArrayDeque<>();
    private boolean hasGrown;

    public int size() {
        return appended.size() + inserted.size();
    }

    public boolean isEmpty() {
        return size() == 0;
    }

    /** For the newest message. */
    public void append(RoutedMessage message) {
        appended.add(message);
        message.source.waiting++;
        hasGrown |= appended.size() > TRIMMED_ABOVE;
    }

    /** For any other. */
    public void insert(RoutedMessage message) {
        inserted.add(message);
        message.source.waiting++;
    }

    /** Null if there is none. */
    public @Nullable RoutedMessage peek() {
        return isInsertedFirst() ? inserted.first() : appended.peek();
    }

    public RoutedMessage remove() {
        RoutedMessage first = isInsertedFirst() ? inserted.removeFirst() : appended.remove();
        first.source.waiting--;
        return first;
    }

    private boolean isInsertedFirst() {
        return !inserted.isEmpty() && (appended.isEmpty() || inserted.first().number < appended.getFirst().number);
    }

    /** Up to so many of those that were appended last, in order. */
    public List<RoutedMessage> newest(int most) {
        RoutedMessage[] newest = new RoutedMessage[Math.min(appended.size(), most)];
        Iterator<RoutedMessage> fromEnd = appended.descendingIterator();
        for (int i = newest.length - 1; i >= 0; i--) {
            newest[i] = fromEnd.next();
        }
        return Arrays.asList(newest);
    }

    /** Those that have arrived after the message with this number, in no order. */
    public Stream<RoutedMessage> after(long number) {
        return Stream.of(appended.reversed(), inserted.reversed())
                .flatMap(newestFirst -> newestFirst.stream().takeWhile(it -> it.number > number));
    }

    /** Removes the {@link #newest}, and returns their number. */
    public int removeNewest(int most) {
        int count = Math.min(appended.size(), most);
        for (int i = 0; i < count; i++) {
            appended.removeLast().source.waiting--;
        }
        return count;
    }

    /** Returns those that it has removed, in order. */
    public List<RoutedMessage> removeAll(Predicate<RoutedMessage> which) {
        List<RoutedMessage> removed = stream().filter(which).toList();
        appended.removeIf(which);
        inserted.removeIf(which);
        removed.forEach(message -> message.source.waiting--);
        return removed;
    }

    /** Releases the memory of an earlier backlog. */
    public void trim() {
        if (hasGrown && appended.isEmpty()) {
            appended = new ArrayDeque<>();
            hasGrown = false;
        }
    }

    public Stream<RoutedMessage> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    @Override
    public Iterator<RoutedMessage> iterator() {
        return inserted.isEmpty() ? appended.iterator() : new Merged(appended.iterator(), inserted.iterator());
    }

    private static final class Merged implements Iterator<RoutedMessage> {
        private final Iterator<RoutedMessage> left;
        private final Iterator<RoutedMessage> right;
        private @Nullable RoutedMessage ofLeft;
        private @Nullable RoutedMessage ofRight;

        Merged(Iterator<RoutedMessage> left, Iterator<RoutedMessage> right) {
            this.left = left;
            this.right = right;
        }

        @Override
        public boolean hasNext() {
            return ofLeft != null || ofRight != null || left.hasNext() || right.hasNext();
        }

        @Override
        public RoutedMessage next() {
            ofLeft = ofLeft == null && left.hasNext() ? left.next() : ofLeft;
            ofRight = ofRight == null && (right.hasNext() || ofLeft == null) ? right.next() : ofRight;
            RoutedMessage next;
            if (ofLeft != null && (ofRight == null || ofLeft.number < ofRight.number)) {
                next = ofLeft;
                ofLeft = null;
            } else {
                next = Objects.requireNonNull(ofRight);
                ofRight = null;
            }
            return next;
        }
    }
}
