package io.swell.controller.nodes.machines;

import io.swell.controller.nodes.machines.MachineTracker.Entry;
import java.util.Comparator;

/**
 * Terminates the machines of a pool that have left the cluster and still run. They may be cut off only from the controller, and serve a
 * load that it does not see. So they go one at a time, and each only when no replacement is missing.
 */
public final class LostMachines {

    private final Pool pool;
    private long nextMicros = Long.MIN_VALUE;

    LostMachines(Pool pool) {
        this.pool = pool;
    }

    /**
     * Gives up the next one if its turn has come.
     *
     * @param awaitsNode whether a node that is needed is on its way, in any pool
     * @param isShort whether this pool needs further nodes, and cannot order them
     */
    public void terminateNext(boolean awaitsNode, boolean isShort, long now) {
        if (!pool.mayClose()
                || awaitsNode
                || now < nextMicros
                || pool.machines.entries().stream().anyMatch(Entry::isToRemove)) {
            return;
        }
        pool.machines.entries().stream()
                .filter(entry -> entry.mayServe() && pool.machines.isGivenUp(entry, now))
                .min(Comparator.comparingLong(Entry::sinceMicros))
                .filter(entry -> !isShort || mustMakeRoom(entry, now))
                .ifPresent(entry -> {
                    pool.machines.dismiss(entry.id());
                    nextMicros = now + pool.startTimes.overdueMicros(); // for its load to show on the others
                });
    }

    /**
     * A pool at its maximum can launch a replacement only in the machine's place. If a load balancer sends the machine requests, it gets the
     * whole {@code start-timeout} to return.
     */
    private boolean mustMakeRoom(Entry lost, long now) {
        boolean isLastReplaced = pool.machines.orders.size() == 0
                && pool.machines.entries().stream().allMatch(entry -> entry.host() != null || entry.mayServe());
        return pool.isAtMaximum()
                && isLastReplaced
                && (!pool.servesCallers()
                        || now - lost.sinceMicros()
                                >= Times.micros(pool.config().startTimeout()));
    }
}
