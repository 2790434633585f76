package io.swell.simulator;

/** How a request chooses among the replicas that have a free slot, or among all nodes of a server. */
public enum Routing {

    /** The one with the fewest busy slots, or the oldest of them, as behind a single proxy. */
    LEAST_BUSY,

    /** One node of a server after the other: round robin. */
    IN_TURN,

    /** Round robin, in which a new node's weight rises from a tenth to the full one, within twice its warm-up. */
    SLOW_START,

    /** Any, as behind a Service of Kubernetes. */
    RANDOM,

    /**
     * Of two random ones, that with fewer requests of the same caller, as in a service mesh. Callers do not see each other's requests.
     * A replica that warms up is offered fewer requests.
     */
    TWO_CHOICES,

    /** As in Swell's handles: two choices, and then a replica on an idler node, as far as the caller knows from its answers. */
    BY_NODE
}
