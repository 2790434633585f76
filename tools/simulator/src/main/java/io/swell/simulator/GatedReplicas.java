package io.swell.simulator;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;

/** Finds a replica for a request if nodes have {@link Gate}s: a free one on the node with the fewest requests, among those that admit it. */
final class GatedReplicas {

    static final int NONE = -1;

    private final Map<Integer, Gate> gates = new HashMap<>();
    private final ReplicaSlots running;
    private int mostBusy;

    GatedReplicas(ReplicaSlots running) {
        this.running = running;
    }

    void add(int replica, Gate ofItsNode) {
        gates.put(replica, ofItsNode);
    }

    Gate of(int replica) {
        return requireNonNull(gates.get(replica));
    }

    /** Sets the most replicas that may have requests; 0 for all. */
    void setMostBusy(int replicas) {
        mostBusy = replicas;
    }

    int choose(double cpuSeconds, int slots) {
        int best = NONE;
        int busy = 0;
        for (int i = 0; i < running.size(); i++) {
            int replica = running.replica(i);
            busy += running.busy(replica) > 0 ? 1 : 0;
            if (running.busy(replica) < slots
                    && of(replica).admits(cpuSeconds)
                    && (best == NONE || isIdler(replica, best))) {
                best = replica;
            }
        }
        return best != NONE && running.busy(best) == 0 && mostBusy > 0 && busy >= mostBusy ? NONE : best;
    }

    private boolean isIdler(int replica, int other) {
        int more = of(replica).running() - of(other).running();
        return more != 0 ? more < 0 : running.busy(replica) < running.busy(other);
    }
}
