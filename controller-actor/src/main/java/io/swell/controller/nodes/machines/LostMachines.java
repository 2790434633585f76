package io.swell.controller.nodes.machines;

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
     * Gives up the next one if that is due.
     *
     * @param awaitsNode whether a node that is needed is on its way, in any pool
     * @param isShort whether this pool needs further nodes, and cannot order them
     */
    public void terminateNext(boolean awaitsNode, boolean isShort, long now) {
        if (!pool.mayClose()
                || awaitsNode
                || now < nextMicros
                || pool.machines.all().stream().anyMatch(TrackedMachine::isToRemove)) {
            return;
        }
        pool.machines.all().stream()
                .filter(machine -> machine.mayServe() && pool.machines.isGivenUp(machine, now))
                .min(Comparator.comparingLong(TrackedMachine::sinceMicros))
                .filter(machine -> !isShort || mustMakeRoom(machine, now))
                .ifPresent(machine -> {
                    pool.machines.dismiss(machine.id());
                    nextMicros = now + pool.startTimes.overdueMicros(); // for its load to show on the others
                });
    }

    /**
     * A pool at its maximum can launch a replacement only in the machine's place. If a load balancer sends the machine requests, it gets the
     * whole {@code start-timeout} to return.
     */
    private boolean mustMakeRoom(TrackedMachine lost, long now) {
        boolean isLastReplaced = pool.machines.orders.size() == 0
                && pool.machines.all().stream().allMatch(machine -> machine.host() != null || machine.mayServe());
        return pool.isAtMaximum()
                && isLastReplaced
                && (!pool.servesCallers()
                        || now - lost.sinceMicros()
                                >= Times.micros(pool.config().startTimeout()));
    }
}
