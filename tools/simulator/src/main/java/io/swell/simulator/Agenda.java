package io.swell.simulator;

import io.swell.shared.balancing.NodeLoads;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The clock and the coming events of requests. Deployments that compete for the same CPUs share one, so that all happens in order. */
public final class Agenda {

    /** Something that is due at a time. */
    abstract static class Event {

        /** Among simultaneous events, the lowest rank is first. */
        private final int rank;

        private int place = ABSENT;

        Event(int rank) {
            this.rank = rank;
        }

        /** Carries it out. It must then be {@linkplain Agenda#set set} to its next time, or to {@link Agenda#NEVER}. */
        abstract void happen(double now);
    }

    static final double NEVER = Double.POSITIVE_INFINITY;

    private static final int ABSENT = -1;

    /** A binary heap. Unlike a {@code PriorityQueue}, it can move an event to another time. */
    private Event[] events = new Event[64];

    private double[] times = new double[64];
    private final Map<Integer, NodeLoads> callers = new HashMap<>();
    private int size;
    private double now;

    /** The time that was played, in seconds. */
    public double now() {
        return now;
    }

    /** Plays all events up to that time. */
    public void playUntil(double seconds) {
        while (size > 0 && times[0] <= seconds) {
            step();
        }
        now = seconds;
    }

    /** What a calling process knows of the nodes. The same processes call all deployments. */
    NodeLoads knownTo(int caller) {
        return callers.computeIfAbsent(caller, first -> new NodeLoads());
    }

    double nextAt() {
        return size == 0 ? NEVER : times[0];
    }

    /** Plays the next event. There must be one. */
    void step() {
        now = times[0];
        events[0].happen(now);
    }

    void set(Event event, double time) {
        int hole = event.place;
        if (time != NEVER) {
            settle(event, time, hole == ABSENT ? grow() : hole);
        } else if (hole != ABSENT) {
            event.place = ABSENT;
            if (hole < --size) {
                settle(events[size], times[size], hole);
            }
        }
    }

    private int grow() {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            events = Arrays.copyOf(events, 2 * size);
        }
        return size++;
    }

    private void settle(Event event, double time, int from) {
        int hole = from;
        for (int parent = (hole - 1) >> 1; hole > 0 && isBefore(event, time, parent); parent = (hole - 1) >> 1) {
            put(events[parent], times[parent], hole);
            hole = parent;
        }
        for (int child = 2 * hole + 1; hole >= from && child < size; child = 2 * hole + 1) {
            child += child + 1 < size && isBefore(events[child + 1], times[child + 1], child) ? 1 : 0;
            if (isBefore(event, time, child)) {
                break;
            }
            put(events[child], times[child], hole);
            hole = child;
        }
        put(event, time, hole);
    }

    private boolean isBefore(Event event, double time, int place) {
        return time != times[place] ? time < times[place] : event.rank < events[place].rank;
    }

    private void put(Event event, double time, int place) {
        events[place] = event;
        times[place] = time;
        event.place = place;
    }
}
