package io.swell.controller.autoscaling.adaptive;

import java.util.ArrayDeque;

/** The highest number of the last so many seconds. */
public final class Hold {

    private record Entry(int number, double until) {}

    /** The highest and oldest first. */
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(2);

    private double seconds;

    public Hold(double seconds) {
        this.seconds = seconds;
    }

    /** Also applies to the numbers that it holds. */
    void setSeconds(double changed) {
        if (changed != seconds) {
            for (int left = entries.size(); left > 0; left--) {
                Entry entry = entries.removeFirst();
                entries.addLast(new Entry(entry.number, entry.until - seconds + changed));
            }
            seconds = changed;
        }
    }

    public void add(int number, double now) {
        while (!entries.isEmpty() && entries.getLast().number <= number) {
            entries.removeLast();
        }
        entries.addLast(new Entry(number, now + seconds));
        while (entries.getFirst().until < now) {
            entries.removeFirst();
        }
    }

    void clear() {
        entries.clear();
    }

    public int highest() {
        return entries.isEmpty() ? 0 : entries.getFirst().number;
    }

    double until() {
        return entries.getFirst().until;
    }
}
