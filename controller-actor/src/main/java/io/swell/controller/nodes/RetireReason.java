package io.swell.controller.nodes;

/** Why a node must go although its capacity may still be needed. Of several reasons, the first takes precedence. */
public enum RetireReason {
    /** An operator has drained it. */
    DRAINED("drained", "drained"),
    /** The pool has more nodes than {@code max-nodes}. */
    ABOVE_MAX("above-max-nodes", "above max-nodes"),
    /** Replicas fail on it that start on other nodes. */
    SICK("sick", "sick"),
    /** It was ordered before the pool's latest roll. */
    OUTDATED("outdated", "outdated"),
    /** Other nodes would run its replicas for less. */
    DEARER("dearer", "dearer than an alternative");

    private final String code;
    private final String words;

    RetireReason(String code, String words) {
        this.code = code;
        this.words = words;
    }

    String words() {
        return words;
    }

    /** As in the status. */
    public String code() {
        return code;
    }
}
