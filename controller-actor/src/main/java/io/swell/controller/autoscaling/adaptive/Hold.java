package io.swell.controller.autoscaling.adaptive;

import java.util.ArrayDeque;

/** The highest number of the last three minutes. */
final class Hold {

    /** With a pool's {@code keep-empty} and a drain, nodes are gone about five minutes after their load. */
    private static final double SECONDS = 180;

    private record Entry(int number, double until) {}

    /** The highest and oldest first. */
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(2);

    void add(int number, double now) {
        while (!entries.isEmpty() && entries.getLast().number <= number) {
            entries.removeLast();
        }
        entries.addLast(new Entry(number, now + SECONDS));
        while (entries.getFirst().until < now) {
            entries.removeFirst();
        }
    }

    int highest() {
        return entries.isEmpty() ? 0 : entries.getFirst().number;
    }

    double until() {
        return entries.getFirst().until;
    }
}
