package io.swell.node.shutdown;

/**
 * How far {@link Leaving} has come in closing a process. The program and the system's shutdown both move it on, in any order.
 *
 * <pre>
 *   OPEN ---- leave ----> CLOSING
 *    |                       |
 *  abort               abort, leaveOnce
 *    v                       v
 * ABORTING -- leave ----> ENDING
 * </pre>
 *
 * <p>{@code leaveOnce} begins with {@code leave}, so it takes an open process through {@link #CLOSING}.
 */
enum LeavingState {
    /** The handles take calls, also while the replicas are being handed over. */
    OPEN,
    /** The process closes its handles within a limit that the program gave. The shutdown takes the same steps again, with its own. */
    CLOSING,
    /** The node is out of the cluster with open handles. The last steps cut off what still runs. */
    ABORTING,
    /** The process has been told to close its handles, and the last steps have begun. */
    ENDING;

    LeavingState afterLeave() {
        return switch (this) {
            case OPEN, CLOSING -> CLOSING;
            case ABORTING, ENDING -> ENDING;
        };
    }

    LeavingState afterAbort() {
        return switch (this) {
            case OPEN, ABORTING -> ABORTING;
            case CLOSING, ENDING -> ENDING;
        };
    }

    /** Whether the process has been told to close its handles. */
    boolean isClosing() {
        return this == CLOSING || this == ENDING;
    }

    /** The last steps run once. A later request for them gets the result of the first. */
    boolean hasBegunLastSteps() {
        return this == ABORTING || this == ENDING;
    }
}
