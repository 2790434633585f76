package io.swell.controller.status.verdict;

import io.swell.controller.nodes.PoolTerms;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The nodes that would run if Swell's advice were followed. A node is paid from its request, serves after its start, stays for a
 * while once it is not wanted, and then drains. Load beyond the serving nodes forms one queue. Times are in seconds.
 */
final class ShadowPool {

    /** For so long {@code adaptive} holds a number that it has needed. */
    static final double HOLD_SECONDS = 180;

    /** The usual timeout of load balancers: no queue gets longer. */
    private static final double LONGEST_WAIT_SECONDS = 60;

    private static final class ShadowNode {
        final double paidFrom;
        final double servesFrom;
        double lastWanted;
        double lastJustified;

        ShadowNode(double paidFrom, double startSeconds) {
            this.paidFrom = paidFrom;
            this.servesFrom = paidFrom + startSeconds;
            this.lastWanted = servesFrom;
            this.lastJustified = servesFrom;
        }
    }

    final Follower follower;

    /** Oldest first. */
    private final List<ShadowNode> nodes = new ArrayList<>();

    private final Deque<Double> drainEnds = new ArrayDeque<>();
    private double now;
    private double queuedNodeSeconds;
    private boolean wasAhead;

    ShadowPool(Follower follower, int serving) {
        this.follower = follower;
        takeOver(serving);
    }

    /** Adds nodes that serve already. */
    void takeOver(int found) {
        for (int i = 0; i < found; i++) {
            nodes.add(serving(), new ShadowNode(now, 0));
        }
    }

    /** Whether it would have spared the real nodes their present overload. That takes more nodes than they had at some time of it. */
    boolean relieves(boolean isOverloaded, double load, int realNodes) {
        wasAhead = isOverloaded && (wasAhead || serving() > realNodes);
        return wasAhead && serving() > Math.min(load, realNodes);
    }

    /** Lets time pass under a load that fills so many nodes. */
    void serve(double load, double seconds) {
        int serving = serving();
        queuedNodeSeconds =
                Math.max(0, Math.min(LONGEST_WAIT_SECONDS * serving, queuedNodeSeconds + (load - serving) * seconds));
        now += seconds;
    }

    /** @param justified those of the advised nodes that the policy would want with this pool's queue in place of the real one */
    void resize(int advised, int justified, PoolTerms terms) {
        while (nodes.size() < justified) {
            nodes.add(new ShadowNode(now + follower.delaySeconds, terms.startSeconds()));
        }
        nodes.subList(0, justified).forEach(node -> node.lastJustified = now);
        int wanted = (int) nodes.stream()
                .limit(advised)
                .filter(node -> now - node.lastJustified < HOLD_SECONDS)
                .count();
        nodes.subList(0, wanted).forEach(node -> node.lastWanted = now);
        while (nodes.size() > wanted && now - nodes.getLast().lastWanted >= follower.keepSeconds(terms)) {
            nodes.remove(nodes.size() - 1);
            drainEnds.add(now + follower.drainSeconds);
        }
        drainEnds.removeIf(end -> end <= now);
    }

    int serving() {
        return (int) nodes.stream().filter(node -> node.servesFrom <= now).count();
    }

    int paid() {
        return (int) nodes.stream().filter(node -> node.paidFrom <= now).count() + drainEnds.size();
    }

    /** Of a request that arrives now. */
    double waitSeconds() {
        return queuedNodeSeconds / Math.max(1, serving());
    }
}
