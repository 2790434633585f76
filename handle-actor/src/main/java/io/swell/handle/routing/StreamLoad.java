package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;

/**
 * One stream, as its handle sees it. It chooses how many messages the stream keeps open, and counts the elements that are still upstream.
 *
 * <p>A stream is <i>saturated</i> while its messages wait for actors, and neither its source nor its sink holds it up. Its rate is then only
 * a lower bound of its demand. If the program says how many elements remain, they count as queued, like a batch that was sent at once. Each
 * counts as an arrival only once, however often the saturation ends and returns. Otherwise the controller is told of the saturation itself.
 */
public final class StreamLoad {

    /** What holds a stream up, as its stage sees it. */
    public enum Hindrance {
        /** Only the limit of open messages. */
        NONE,
        /** Its results wait behind a slow one, which says nothing about the demand. */
        ORDER,
        SOURCE_OR_SINK,
        /** It has no open message, and will not be looked at before the next. */
        IDLE
    }

    /** In place of a number of remaining elements. */
    public static final long UNKNOWN = -1;

    /** The messages that wait beside those for each actor. They keep a queue in sight, and cover the stage's own delay. */
    private static final int RESERVE = 8;

    /** The reserve also has the messages that an actor takes in this time, since waking the stage for fewer costs more than they do. */
    private static final long BATCH_NANOS = 1_000_000;

    private static final int LARGEST_BATCH = 128;

    /**
     * Saturation begins when so many more looks have shown it than not. A stream's first second is no evidence: its actors are cold, and
     * its sink's buffers are empty.
     */
    private static final int EVIDENCE_TO_BEGIN = 15;

    private static final int EVIDENCE_TO_GO_ON = 10;
    private static final int MOST_EVIDENCE = 20;

    /** With keys, so many more must be ready than actors work. Fewer keys limit the stream, and its remaining elements would find no actors. */
    private static final int SPARE_KEYS = 3;

    /** Far below what the meter can count, also for many streams. */
    private static final int MOST_FORETOLD = 20_000_000;

    final RoutedMessage.Source source;
    private final boolean hasKeys;
    private volatile int parallelism = RESERVE;
    private int evidence;
    private boolean isSaturated;

    public StreamLoad(RoutedMessage.Source source, boolean hasKeys) {
        this.source = source;
        this.hasKeys = hasKeys;
    }

    /** The messages that the stream should keep open. Thread-safe. */
    public int parallelism() {
        return parallelism;
    }

    /**
     * Takes in a look of its stage. Returns whether it is saturated, and does not know what remains.
     *
     * @param remaining elements that it has not sent yet
     * @param ready its messages that wait for an actor
     */
    boolean review(Hindrance hindrance, long remaining, int ready, OngoingRequests ongoing, long now) {
        RunningReplicas running = ongoing.replicas();
        int room = 0;
        int lanes = 0;
        long batch = 0;
        for (ReplicaLoad actor : running.replicas()) {
            if (actor.isUsable()) {
                long turnNanos = actor.window().pace().turnNanos();
                room += actor.limit(running.limits().maxOngoingRequests());
                lanes += Math.max(1, actor.window().pace().lanes());
                batch += turnNanos == 0 ? 0 : BATCH_NANOS / turnNanos;
            }
        }
        parallelism = 2 * room + RESERVE + (int) Math.min(LARGEST_BATCH, batch);
        boolean waits = ready >= (hasKeys ? lanes + SPARE_KEYS : 1);
        evidence = switch (hindrance) {
            case IDLE -> 0;
            case ORDER -> evidence;
            case SOURCE_OR_SINK -> Math.max(0, evidence - 1);
            case NONE -> lanes == 0 ? evidence : Math.clamp(evidence + (waits ? 1 : -1), 0, MOST_EVIDENCE);
        };
        isSaturated = evidence >= (isSaturated ? EVIDENCE_TO_GO_ON : EVIDENCE_TO_BEGIN);
        foretell(
                isSaturated && remaining != UNKNOWN ? (int) Math.min(MOST_FORETOLD, remaining + source.behindKeys) : 0,
                ongoing,
                now);
        return isSaturated && remaining == UNKNOWN;
    }

    private void foretell(int messages, OngoingRequests ongoing, long now) {
        int arrivals = Math.max(0, messages - source.foretold);
        ongoing.countArrivals(arrivals, now);
        ongoing.countQueued(messages - arrivals - source.foretoldQueued, now);
        source.foretold += arrivals;
        source.foretoldQueued = messages;
        if (arrivals > 0) {
            ongoing.askForReplicas();
        }
    }
}
