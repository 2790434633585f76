package io.swell.shared.probes;

/** Whether another node answers this JVM. */
public enum NodeState {
    REACHABLE,
    /** It has not answered for a second, and gets no new calls. A long garbage collection is enough for that. */
    SILENT,
    /** It is silent, and the cluster's failure detector has reported it too. Its idempotent calls are retried elsewhere. */
    UNREACHABLE,
    /** It is silent, and its port refuses connections. So it is no paused node, which could go on with its work. */
    DEAD,

    /** Not a member any more. Death watch ends its replicas; a node that joins at its address is another one. */
    REMOVED;

    /** Whether its calls are no longer expected to be answered. */
    public boolean isLost() {
        return this == UNREACHABLE || this == DEAD;
    }
}
