package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.adaptive.ActorReason.Stop;
import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.CallUse;
import java.util.List;

/** The ceilings on the number that the formula of {@link ActorSizing} gives; see {@link #lowest}. Times are in seconds. */
final class ActorLimits {

    final ThroughputLimit throughput = new ThroughputLimit();
    final ProcessorLimit processors = new ProcessorLimit();
    final HarmLimit harm = new HarmLimit();

    /** The actors that the processors, heaps and callees have use for, and until when that holds back messages. */
    private int useful = Integer.MAX_VALUE;

    private double holdsBackUntil = Double.NEGATIVE_INFINITY;

    /** See {@link CallUse#heapRoom}. It outlasts a time without calls, in which hosts report nothing. */
    private int heapRoom;

    void observe(CallUse use) {
        processors.observe(use);
        heapRoom = use.calls() > 0 ? use.heapRoom() : heapRoom;
    }

    /**
     * The lowest ceiling; of equal ones, the first.
     *
     * @param present actors. Most ceilings stop growth only, since those that run do no harm
     * @param slots the messages that each actor takes
     */
    Bound<Stop> lowest(int wanted, int present, int slots, boolean lacksRoom, Facts facts, double now) {
        LoadAccount account = facts.account();
        int forProcessors =
                WholeReplicas.up((double) processors.actors(facts.hosts().processors()) / slots);
        // With one more on each node, its host sees whether the heap holds messages back.
        int forHeap = heapRoom == 0
                ? Integer.MAX_VALUE
                : WholeReplicas.up((heapRoom + 1.0) * facts.hosts().count() / slots);
        int forCallees = switch (account.chain().callee()) {
            case FULL -> present;
            case NEARLY_FULL -> Math.max(present, throughput.provenActors());
            case HAS_ROOM -> Integer.MAX_VALUE;
        };
        boolean doMostFail = 2 * account.calls().states().suspect() > account.replicas();
        Bound<Stop> lowest = Bound.ceiling(wanted, Stop.NONE);
        for (Bound<Stop> next : List.of(
                Bound.ceiling(Math.max(present, throughput.actors(slots)), Stop.THROUGHPUT),
                Bound.ceiling(forProcessors, processors.isMeasured() ? Stop.PROCESSORS : Stop.UNMEASURED),
                Bound.ceiling(forHeap, Stop.HEAP),
                // The one that stays pending shows when there is room again.
                Bound.ceiling(lacksRoom ? account.replicas() + 1 : wanted, Stop.ROOM),
                Bound.ceiling(forCallees, Stop.CALLEE),
                Bound.ceiling(harm.actors(), harm.harm() == HarmLimit.Harm.FAILURES ? Stop.REFUSALS : Stop.SLOWNESS),
                // More suspects would only use up a backlog sooner.
                Bound.ceiling(doMostFail ? present : wanted, Stop.FAILURES))) {
            if (next.most() < lowest.most()) {
                lowest = next;
            }
        }
        useful = Math.min(processors.isMeasured() ? forProcessors : Integer.MAX_VALUE, Math.min(forHeap, forCallees));
        holdsBackUntil =
                lowest.reason() == Stop.PROCESSORS || lowest.reason() == Stop.HEAP || lowest.reason() == Stop.CALLEE
                        ? now + ActorSizing.MEAN_SECONDS
                        : holdsBackUntil;
        return lowest;
    }

    /** The most actors that may be busy at a time. Processors and callees allow at least those of the forecast. */
    int mostBusy(int forecast, double now) {
        return Math.min(harm.actors(), now < holdsBackUntil ? Math.max(useful, forecast) : Integer.MAX_VALUE);
    }

    /** When a limit ends, unless a report comes first. */
    double endsAt(double now) {
        return now < holdsBackUntil ? holdsBackUntil : Double.POSITIVE_INFINITY;
    }
}
