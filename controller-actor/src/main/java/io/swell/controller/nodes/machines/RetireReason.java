package io.swell.controller.nodes.machines;

import java.util.Set;

/**
 * The reasons to remove a node although its capacity may still be needed, in order: a node gets the first that applies, and earlier
 * reasons get the permits of {@code max-retiring} first. Nodes that are not needed come after all of them.
 */
public enum RetireReason {
    /** An operator has drained it. */
    DRAINED("drained", Trait.KEEPS_RESERVE),
    /** The pool has more nodes than {@code max-nodes}. */
    ABOVE_MAX("above-max-nodes", Trait.EVICTS),
    /** Replicas fail on it that start on other nodes, its heap or its threads keep growing, or its own work has ended. */
    SICK("sick", Trait.OUTLASTS_CAUSE),
    /** It was ordered before the pool's latest roll. */
    OUTDATED("outdated", Trait.KEEPS_RESERVE, Trait.PROVES_NEW_NODES),
    /** Other nodes would run its replicas for less. */
    DEARER("dearer", Trait.OUTLASTS_CAUSE, Trait.ONLY_SAVES);

    /** How a removal differs from the plain one, which closes the node as soon as its replicas have capacity in any pool. */
    public enum Trait {
        /** The replicas drain even if they fit nowhere else. */
        EVICTS,
        /** The node also waits until the pool has its spare capacity and its minimum without it. */
        KEEPS_RESERVE,
        /** The replicas go to new nodes of the same pool, and even an empty node waits for a permit. */
        PROVES_NEW_NODES,
        /** Closing the node hides the cause, so the node does not reopen when the cause is gone. */
        OUTLASTS_CAUSE,
        /** An exchange finds the replacement, and is given up when the node's capacity is needed. */
        ONLY_SAVES
    }

    private final String code;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Trait> traits;

    RetireReason(String code, Trait... traits) {
        this.code = code;
        this.traits = Set.of(traits);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** As in the status. */
    public String code() {
        return code;
    }
}
