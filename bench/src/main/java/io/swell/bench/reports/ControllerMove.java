package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Rig;
import io.swell.bench.Site;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.ChildJvm;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A planned fail-over of the controller: another node with the role {@code controller} joins, then the oldest one
 * leaves. The new controller starts without load data and gets it from the reports of all processes.
 */
final class ControllerMove {

    private static final Duration STEP = Duration.ofMillis(20);

    /** Long enough for Distributed Data to copy the first controller's targets to the new node. */
    private static final Duration STANDS_BY = Duration.ofSeconds(5);

    /** It copies the state of each policy by itself, a few hundred a second. */
    private static final Duration FOR_EACH_POLICY = Duration.ofMillis(3);

    /** Time between requests for the totals, which take the controller's time too. */
    private static final Duration GLANCE = Duration.ofMillis(200);

    private final Site site;
    private final ChildJvm successor;
    private long leftNanos;
    private double handoverMillis;
    private double rightMillis;
    private long starts;

    /** @param controllerNodes how many the cluster has with the new one */
    ControllerMove(Site site, String overrides, int heapMebibytes, int controllerNodes) {
        this.site = site;
        this.successor = site.successor(overrides, heapMebibytes);
        Rig.await(
                "the new node to join", () -> successor.ask("members").get("up").asInt() == controllerNodes + 1);
        Rig.sleep(STANDS_BY);
    }

    /** Waits until the new node has the states of so many policies too. */
    ControllerMove afterCopying(int policies) {
        Rig.sleep(FOR_EACH_POLICY.multipliedBy(policies));
        return this;
    }

    /**
     * Adds emulated processes, which the new controller is to find among the cluster's members when it starts. See
     * {@link Site#admit}.
     *
     * @param hosts whether the processes may run replicas
     */
    ControllerMove expect(int first, int count, boolean hosts) {
        successor.ask("admitAtBegin", Map.of("first", first, "count", count, "reports", true, "hosts", hosts));
        return this;
    }

    /**
     * Moves the controller, and waits until the new one has the totals of the processes. Fails if they are wrong again 5 seconds later.
     */
    void run(ChildJvm predecessor) {

        long orders = site.sender.ask("traffic").get("orders").asLong();
        JsonNode sent = site.sender.ask("look");
        successor.ask("watchHeap");
        leftNanos = System.nanoTime();
        predecessor.ask("leave");
        Rig.await("the new controller", STEP, () -> successor.ask("began").has("nanoTime"));
        site.sender.ask("introduceController");
        long began = successor.ask("began").get("nanoTime").asLong();
        AtomicLong right = new AtomicLong();
        try {
            // The whole status takes a new controller a second, so it only confirms what the number of handles shows.
            Rig.await("the new controller's totals to be correct", GLANCE, () -> {
                long handles = successor.ask("handles").get("handles").asLong();
                right.set(System.nanoTime());
                return handles == sent.get("handles").asLong() && isRight(sent);
            });
        } catch (BenchFailure e) {
            throw new BenchFailure(e.getMessage() + ". Handles: " + sent + ", now: " + successor.ask("status"), e);
        }
        Rig.sleep(Duration.ofSeconds(5));
        BenchFailure.unless(
                isRight(sent), "the new controller's totals became wrong again: " + successor.ask("status"));
        starts = site.sender.ask("traffic").get("orders").asLong() - orders;
        successor.requireCleanLog();
        handoverMillis = (began - leftNanos) / 1e6;
        rightMillis = (right.get() - began) / 1e6;
    }

    long leftNanos() {
        return leftNanos;
    }

    ChildJvm successor() {
        return successor;
    }

    /** Time from the command to leave, given to the first controller's node, to the start of the second controller. */
    double handoverMillis() {
        return handoverMillis;
    }

    /** Time from the start of the second controller until all its totals were correct. */
    double rightMillis() {
        return rightMillis;
    }

    /** Replicas that were started meanwhile. The noise of the load causes a few at any time. */
    long starts() {
        return starts;
    }

    private boolean isRight(JsonNode sent) {
        JsonNode held = successor.ask("status");
        return held.get("ongoing").asLong() == sent.get("ongoing").asLong()
                && held.get("handles").asLong() == sent.get("handles").asLong();
    }
}
