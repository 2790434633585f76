package io.swell.controller.status.verdict;

import io.swell.controller.nodes.PoolTerms;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Finds out whether the real nodes follow Swell's number already. Their late requests then show what that number brings, with the cold
 * code and the load balancer that a {@link ShadowPool} leaves out.
 *
 * <p>A fixed fleet looks the same until its nodes are overdue. So estimates are corrected only once nodes have come as wanted.
 */
final class Following {

    /** An HPA sees a number this much later at most. */
    private static final int LAG_SECONDS = FollowingHpa.LAG_SECONDS + FollowingHpa.SYNC_SECONDS;

    /** Before a pod's JVM starts. */
    private static final int SCHEDULING_SECONDS = 20;

    private static final int MOST_SAMPLES = 900;

    /** What makes the estimates of one sample equal its measurements. */
    record Correction(long atMillis, Tally tally) {}

    private final Deque<ServerSample> samples = new ArrayDeque<>();
    private final Deque<Correction> open = new ArrayDeque<>();

    /** Whether nodes have come before they were overdue. */
    private boolean hasGrown;

    private boolean isSeen;

    /** Returns the corrections that are due. */
    List<Correction> observe(ServerSample now, Tally correction, PoolTerms terms) {
        hasGrown |= !open.isEmpty() && now.nodes() > samples.getLast().nodes();
        // Nodes start more slowly under load, and need time to stop.
        double upSeconds =
                LAG_SECONDS + Math.max(1.5 * terms.startSeconds(), terms.startSeconds() + SCHEDULING_SECONDS);
        double downSeconds = upSeconds + FollowingHpa.WINDOW_SECONDS;
        samples.add(now);
        samples.removeIf(sample -> now.atMicros() - sample.atMicros() > 1e6 * downSeconds);
        open.add(new Correction(now.atMillis(), correction));
        if (open.size() > MOST_SAMPLES) {
            open.remove();
        }
        boolean hasEnough = samples.stream()
                .anyMatch(sample ->
                        now.atMicros() - sample.atMicros() <= 1e6 * upSeconds && sample.wanted() <= now.nodes());
        if (!hasEnough || samples.stream().allMatch(sample -> sample.wanted() < now.nodes())) {
            open.clear();
            hasGrown = false;
            isSeen = false;
        }
        if (!hasGrown || now.nodes() < now.wanted()) {
            return List.of();
        }
        isSeen = true;
        List<Correction> due = List.copyOf(open);
        open.clear();
        return due;
    }

    boolean isSeen() {
        return isSeen;
    }
}
