package io.swell.controller.nodes;

/** Why a node must go although its capacity may still be needed. Of several reasons, the first takes precedence. */
public enum RetireReason {
    /** An operator has drained it. */
    DRAINED("drained"),
    /** The pool has more nodes than {@code max-nodes}. */
    ABOVE_MAX("above-max-nodes"),
    /** Replicas fail on it that start on other nodes. */
    SICK("sick"),
    /** It was ordered before the pool's latest roll. */
    OUTDATED("outdated"),
    /** Other nodes would run its replicas for less. */
    DEARER("dearer");

    private final String code;

    RetireReason(String code) {
        this.code = code;
    }

    /** As in the status. */
    public String code() {
        return code;
    }
}
