package io.swell.shared.trace;

import java.util.List;
import java.util.stream.Stream;

/**
 * The place of a request in a chain of calls that handlers make.
 *
 * @param callers deployments that hold a slot while they wait for this request, outermost first
 * @param cycle deployments that call each other through this request, as in {@code orders → stock → orders}; empty for none
 * @param repeated whether this request or one of its callers is a retry or a hedge; its own calls are then not repeated
 * @param priority -1 for low, 0 for normal, 1 for high
 */
public record CallChain(List<String> callers, String cycle, boolean repeated, int priority) {

    /** For an ordinary call from outside of a handler. */
    public static final CallChain NONE = new CallChain(List.of(), "", false, 0);

    /** Limits the size of messages, and the spare slots that endless recursion can take. */
    private static final int MOST_CALLERS = 32;

    private static final int HIGHEST_ORDINARY_RANK = 3;

    /** The chain of a call that the handler of this request makes. */
    public CallChain through(String deployment) {
        return new CallChain(
                Stream.concat(callers.stream(), Stream.of(deployment))
                        .skip(callers.size() < MOST_CALLERS ? 0 : 1)
                        .toList(),
                "",
                repeated,
                priority);
    }

    /** Without the priority and the mark of a retry, which only the calls of a {@link ParentRequest} inherit. */
    public CallChain callersOnly() {
        return new CallChain(callers, cycle, false, 0);
    }

    /** Only the callers after the last place of this deployment. */
    public CallChain since(String deployment) {
        return new CallChain(callers.subList(callers.lastIndexOf(deployment) + 1, callers.size()), "", false, 0);
    }

    public CallChain withCycle(String other) {
        return new CallChain(callers, other, repeated, priority);
    }

    public CallChain withPriority(int other) {
        return new CallChain(callers, cycle, repeated, other);
    }

    /** The chain of a retry or a hedge. */
    public CallChain again() {
        return new CallChain(callers, cycle, true, priority);
    }

    /**
     * By how many requests a replica may exceed {@code max-ongoing-requests} for this one. In a cycle, all slots may wait for
     * it. With one more slot for each level, the deepest request can always run.
     */
    public int spareSlots() {
        return cycle.isEmpty() ? 0 : callers.size();
    }

    /**
     * Requests of a higher rank are served first: those in a cycle, deepest first; then by priority, and within a priority
     * those whose callers hold a slot. 0 for an ordinary call.
     */
    public int rank() {
        return cycle.isEmpty() ? 2 * priority + (callers.isEmpty() ? 0 : 1) : HIGHEST_ORDINARY_RANK + spareSlots();
    }
}
