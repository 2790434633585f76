package io.swell.handle.replicas;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the handles of one process take turns for the free slots of a deployment. Shared by handles on several threads.
 *
 * <p>Handles are ordered by their next attempts: by level, then by arrival. So the calls of all
 * handles are served as if they were in one queue. Only the first handle is woken, whenever a slot may be free. It takes one
 * slot, and then leaves or moves to the place of its next attempt. So every free slot is used, without polling.
 *
 * <p>A handle checks for free slots again after joining, since a slot released before has not woken it.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class WaitingLine {

    /** A handle. Compared by identity; {@link #wake()} may be called from any thread and must not block. */
    @FunctionalInterface
    public interface Waiter {
        void wake();
    }

    private record Place(int level, long arrivedNanos, long number) {}

    private static final Comparator<Place> ORDER = Comparator.comparingInt(Place::level)
            .reversed()
            .thenComparing((one, other) -> Long.signum(one.arrivedNanos() - other.arrivedNanos()))
            .thenComparingLong(Place::number);

    private final Map<Waiter, Place> places = new HashMap<>();
    private final NavigableMap<Place, Waiter> waiters = new TreeMap<>(ORDER);
    private long lastNumber;
    private boolean headWoken;
    /** Length of the queue, so that checks whether it is empty need no lock. */
    private volatile int length;

    /** The handle in a queue of one; otherwise null. */
    private volatile @Nullable Waiter only;

    /** Whether this handle is first. It can be woken again from now on. */
    public boolean isTurnOf(Waiter waiter) {
        if (length == 0) {
            return true;
        }
        synchronized (this) {
            Waiter head = head();
            if (head == waiter) {
                headWoken = false;
            }
            return head == waiter || head == null;
        }
    }

    /** Whether other handles are in the queue. */
    public boolean hasOthers(Waiter waiter) {
        if (length == 0 || only == waiter) {
            return false;
        }
        synchronized (this) {
            return waiters.size() > (places.containsKey(waiter) ? 1 : 0);
        }
    }

    /** Takes the place of an attempt with this level and arrival, and returns whether that is a new one. */
    public boolean join(Waiter waiter, int level, long arrivedNanos) {
        Waiter woken;
        synchronized (this) {
            Place place = places.get(waiter);
            if (place != null && place.level() == level && place.arrivedNanos() == arrivedNanos) {
                return false;
            }
            woken = afterMoving(waiter, level, arrivedNanos);
        }
        wake(woken);
        return true;
    }

    /** Leaves the queue. No effect if it is not in it. */
    public void leave(Waiter waiter) {
        if (length > 0) {
            wake(afterLeaving(waiter));
        }
    }

    /** Moves to the place of its next attempt, behind equal ones, after it got a slot. No effect if it is not first. */
    public void passOn(Waiter waiter, int level, long arrivedNanos) {
        if (length > 0) {
            wake(afterPassingOn(waiter, level, arrivedNanos));
        }
    }

    /** A slot may be free: wakes the first handle, unless it is {@code by}, which checks by itself. */
    public void slotFreed(@Nullable Waiter by) {
        if (length > 0) {
            wake(headUnless(by));
        }
    }

    private synchronized @Nullable Waiter afterLeaving(Waiter waiter) {
        boolean wasHead = head() == waiter;
        remove(waiter);
        noteLength();
        return wasHead ? newHead() : null;
    }

    private synchronized @Nullable Waiter afterPassingOn(Waiter waiter, int level, long arrivedNanos) {
        return head() == waiter ? afterMoving(waiter, level, arrivedNanos) : null;
    }

    private @Nullable Waiter afterMoving(Waiter waiter, int level, long arrivedNanos) {
        boolean wasHead = head() == waiter;
        remove(waiter);
        Place place = new Place(level, arrivedNanos, ++lastNumber);
        places.put(waiter, place);
        waiters.put(place, waiter);
        noteLength();
        if (head() == waiter) {
            headWoken = false;
            return null;
        }
        return wasHead ? newHead() : null;
    }

    private void noteLength() {
        only = waiters.size() == 1 ? head() : null;
        length = waiters.size();
    }

    private void remove(Waiter waiter) {
        Place place = places.remove(waiter);
        if (place != null) {
            waiters.remove(place);
        }
    }

    private synchronized @Nullable Waiter headUnless(@Nullable Waiter by) {
        Waiter head = head();
        if (head == null || head == by || headWoken) {
            return null;
        }
        headWoken = true;
        return head;
    }

    private @Nullable Waiter newHead() {
        headWoken = !waiters.isEmpty();
        return head();
    }

    private @Nullable Waiter head() {
        return waiters.isEmpty() ? null : waiters.firstEntry().getValue();
    }

    private static void wake(@Nullable Waiter waiter) {
        if (waiter != null) {
            waiter.wake();
        }
    }
}
