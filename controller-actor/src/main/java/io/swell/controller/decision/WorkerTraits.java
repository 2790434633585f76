package io.swell.controller.decision;

/**
 * What a worker's processes report about it, besides its backlog.
 *
 * @param needsReplica why the last replica must stay; empty if it may stop
 * @param isStopped whether the application has stopped it in every process
 * @param partitions of its queue; 0 for none
 */
public record WorkerTraits(Kind kind, String needsReplica, boolean isStopped, int partitions) {

    public enum Kind {
        /** A deployment that is called, or a scale target. */
        NONE,
        WORKER,
        /** A worker whose library takes the jobs, with one consumer for each slot. */
        LISTENER
    }

    public static final WorkerTraits NONE = new WorkerTraits(Kind.NONE, "", false, 0);

    boolean keepsOne() {
        return !needsReplica.isEmpty() && !isStopped;
    }

    /** The word for a unit of its load: {@code job}, or else the given one. */
    public String jobOr(String word) {
        return kind == Kind.NONE ? word : "job";
    }
}
