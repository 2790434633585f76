package io.swell.controller.nodes.machines;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the nodes that a pool has requested and its provider does not list yet. A provider only keeps a count, so orders have no
 * identity: a new machine fills the oldest. An order is <i>stuck</i> if it is overdue or the provider names a problem, and is then no
 * longer counted on.
 */
public final class OpenOrders {

    /** @param isOwn whether this controller gave it, and so knows when */
    record Order(long micros, boolean isOwn) {}

    /** Oldest first. */
    private final Deque<Order> orders = new ArrayDeque<>();

    private int expectedCount;
    private int stuck;
    private int toCancel;

    /** @param count that the provider is told */
    void placed(int nodes, int count, long now) {
        expectedCount = count;
        for (int i = 0; i < nodes; i++) {
            orders.addLast(new Order(now, true));
        }
    }

    /** The order may or may not have taken effect; the next listing will show. */
    void refused(int nodes) {
        expectedCount -= nodes;
    }

    /** Takes the order that a newly listed machine fills. */
    Order fill(long now) {
        return orders.isEmpty() ? new Order(now, false) : orders.removeFirst();
    }

    /** Its machine has ended before it joined. The next machine inherits the order, so that the timeout still comes. */
    void reopen(Order order) {
        orders.addFirst(order);
    }

    /**
     * Follows the provider's count, which others may have changed.
     *
     * @param machines that are listed and do not end
     * @return whether an order has vanished that Swell did not cancel
     */
    boolean match(int count, int machines, long now) {
        int open = Math.max(0, count - machines);
        boolean hasVanished = orders.size() - toCancel > open && count < expectedCount;
        while (orders.size() > open) {
            orders.removeFirst();
            toCancel = Math.max(0, toCancel - 1);
        }
        while (orders.size() < open) {
            orders.addLast(new Order(now, false));
        }
        toCancel = Math.min(toCancel, open);
        stuck = Math.min(stuck, open);
        expectedCount = count;
        return hasVanished;
    }

    /** Stops counting on the orders of at least that age, and returns whether there are any. */
    boolean doubtAfter(long micros, long now) {
        stuck = olderThan(micros, now);
        return stuck > 0;
    }

    /** Cancels the orders of at least that age, and returns whether that is news. */
    boolean cancelAfter(long micros, long now) {
        int before = toCancel;
        cancelAtLeast(olderThan(micros, now));
        return toCancel > before;
    }

    private int olderThan(long micros, long now) {
        return (int)
                orders.stream().filter(order -> now - order.micros() >= micros).count();
    }

    void cancelAtLeast(int count) {
        toCancel = Math.max(toCancel, Math.min(orders.size(), count));
    }

    /** Cancels up to so many that are stuck, and returns how many. */
    int cancelStuck(int most) {
        int cancelled = Math.min(most, doubtful());
        toCancel += cancelled;
        return cancelled;
    }

    public int size() {
        return orders.size();
    }

    int toCancel() {
        return toCancel;
    }

    /** Whether the provider has orders that it does not fill; another would only join them. */
    public boolean areStuck() {
        return stuck > 0 || toCancel > 0;
    }

    /** Orders that are expected to be filled in time. */
    int coming() {
        return orders.size() - Math.max(stuck, toCancel);
    }

    /** Orders that are stuck, but stand. */
    int doubtful() {
        return Math.max(0, stuck - toCancel);
    }
}
