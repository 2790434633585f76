package io.swell.replica.pace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a queue behind an actor's {@code receive}, such as its stash or the mailboxes of its children, from the times of its replies.
 *
 * <p>If the actor has <i>n</i> lanes, a request waits for the one that came <i>n</i> places before it. So each request is compared with
 * that one, if both were open together:
 *
 * <pre>
 *               one lane                      no queue                a batch
 * earlier   ├──work──┤                    ├──work──┤               ├────────┤
 * later       ├─wait─┼──work──┤             ├──work──┤               ├──────┤
 *             held back                     keeps its distance       not behind
 * </pre>
 *
 * Without a queue, chance lets a request overtake as often as it is held back. With one, it never overtakes. A dependency that becomes
 * slower holds back only the requests around that moment, so it is not taken for a queue. One thread only; times are in nanoseconds.
 */
final class InnerQueue {

    /** The bits of an {@code int}. With more lanes, the controller's trials of slots find the limit. */
    static final int MOST_LANES = Integer.SIZE;

    /** Requests that are held back count 1. So a queue is still found if a tenth of the replies come out of turn. */
    private static final int NOT_BEHIND = -4;

    private static final int LOWEST_SCORE = 2 * NOT_BEHIND;

    /** Replies come together if they are closer than this part of a request's time. */
    private static final int TOGETHER_DIVISOR = 100;

    /** Of the means. */
    private static final int SAMPLES = 16;

    private static final int FEWEST_SAMPLES = 3;

    /** Without a queue, replies to overlapping requests are half a request's time apart on average, or less. */
    private static final double TOO_CLOSE = 0.6;

    private static final @Nullable Request[] NONE_AHEAD = {};

    /** One request that was still open after its turn. */
    static final class Request {
        private final long begunNanos;
        /** At index n - 1, the request n places before it, if that was open; it ends with the last such one. Null once it is answered, so that no chain stays in memory. */
        private @Nullable Request @Nullable [] ahead;
        /** Bit n - 1 is set if that request still had an open one n places before itself. */
        private int thirdInLane;

        /** Bit n - 1 is set if the request n places behind it was answered first. That counts only if this one is answered at all. */
        private int overtakenBy;

        private long repliedNanos;

        /** When it would have been answered if no other deployment had let it wait. In a lane, that is still after the reply ahead. */
        private long ownEndNanos;

        private boolean isOpen = true;
        private boolean isLost;
        private boolean mayLackReply;

        private Request(long begunNanos) {
            this.begunNanos = begunNanos;
        }

        private boolean isBehindOpenOne(int index) {
            Request earlier = ahead == null ? null : at(ahead, index);
            return earlier != null && earlier.isOpen;
        }
    }

    /** The latest requests of one actor, newest first. */
    static final class Line {
        private final @Nullable Request[] latest = new Request[MOST_LANES];

        /** @param mayLackReply whether its lane may be free although it is open */
        Request begin(boolean mayLackReply, long nowNanos) {
            Request request = new Request(nowNanos);
            request.mayLackReply = mayLackReply;
            @Nullable Request[] ahead = NONE_AHEAD;
            for (int i = MOST_LANES - 1; i >= 0; i--) {
                Request earlier = latest[i];
                if (earlier != null && earlier.isOpen) {
                    ahead = ahead.length == 0 ? new Request[i + 1] : ahead;
                    ahead[i] = earlier;
                    request.thirdInLane |= earlier.isBehindOpenOne(i) ? 1 << i : 0;
                }
            }
            request.ahead = ahead;
            System.arraycopy(latest, 0, latest, 1, MOST_LANES - 1);
            latest[0] = request;
            return request;
        }
    }

    /** The evidence that the actor has so many lanes. */
    private static final class Lanes {
        final int count;
        /** The time of requests that would have found their lane free. */
        final Mean unhindered;
        /** The time from the reply ahead to the request's own, as a multiple of that. It is 1 for the true number of lanes. */
        final Mean spacing = new Mean(SAMPLES);

        int score;
        /** Requests that were held back by one that still waited itself. An actor that writes one batch after the other has none. */
        int twiceHeld;

        /** The latest unhindered request that took over twice the usual time. */
        private @Nullable Request slow;

        Lanes(int count, Mean unhindered) {
            this.count = count;
            this.unhindered = unhindered;
        }

        void add(Request request, @Nullable Request ahead) {
            if (ahead == null) {
                addUnhindered(request);
                return;
            }
            double usual = unhindered.value();
            if (usual == 0 || ahead.isLost) {
                return;
            }
            if (ahead.isOpen && ahead.mayLackReply) {
                ahead.overtakenBy |= 1 << (count - 1);
                return;
            }
            long gap = ahead.isOpen ? 0 : Math.max(0, request.ownEndNanos - ahead.repliedNanos);
            if (gap < usual / TOGETHER_DIVISOR) {
                wasNotBehind();
                return;
            }
            spacing.add(Math.min(2, gap / usual));
            if (gap > 2 * (request.begunNanos - ahead.begunNanos) && gap > usual / 4) {
                score = Math.min(3 * enoughScore(), score + 1);
                twiceHeld = Math.min(2, twiceHeld + ((request.thirdInLane >> (count - 1)) & 1));
            }
        }

        /**
         * The spacing is clipped too, so one long request must not count in full here. Those of one stall count once, or the replies after
         * it would seem too close for a queue.
         */
        private void addUnhindered(Request request) {
            double nanos = (double) (request.ownEndNanos - request.begunNanos);
            if (unhindered.samples() == 0 || nanos <= 2 * unhindered.value()) {
                unhindered.add(nanos);
            } else if (slow == null || request.begunNanos - slow.repliedNanos >= 0) {
                unhindered.add(2 * unhindered.value());
                slow = request;
            }
        }

        void wasNotBehind() {
            spacing.add(0);
            score = Math.max(LOWEST_SCORE, score + NOT_BEHIND);
            twiceHeld = score > 0 ? twiceHeld : 0;
        }

        /** More than a slowdown gives, which is one for each lane. Five slots show one lane at their first burst. */
        private int enoughScore() {
            return 2 * count + 2;
        }

        /** The spacing must be nearer to 1 than what one lane more would give. */
        boolean isProven() {
            return score >= enoughScore() && twiceHeld == 2 && spacing.value() >= 1 - 0.5 / (count + 1);
        }

        void doubt() {
            score = Math.min(0, score);
            twiceHeld = 0;
        }

        boolean isRefuted() {
            return score <= 0 || spacing.value() < TOO_CLOSE;
        }
    }

    /** One more than any request has had ahead of it. All higher numbers would have the same evidence. */
    private final List<Lanes> candidates = new ArrayList<>(List.of(new Lanes(1, new Mean(SAMPLES))));

    private @Nullable Lanes found;
    private final Mean inLane = new Mean(4 * SAMPLES);

    private static @Nullable Request at(@Nullable Request[] ahead, int index) {
        return index < ahead.length ? ahead[index] : null;
    }

    /** Takes in a reply, and returns how long its request has waited in the queue. Its nested calls have waited for {@code nestedNanos}. */
    long replied(Request request, long nestedNanos, long nowNanos) {
        @Nullable Request[] ahead = request.ahead;
        if (ahead == null) {
            return 0;
        }
        forget(request);
        request.repliedNanos = nowNanos;
        request.ownEndNanos = request.begunNanos + Math.max(1, nowNanos - nestedNanos - request.begunNanos);
        while (candidates.size() <= Math.min(ahead.length, MOST_LANES - 1)) {
            candidates.add(new Lanes(
                    candidates.size() + 1, candidates.getLast().unhindered.copy()));
        }
        for (Lanes each : candidates) {
            each.add(request, at(ahead, each.count - 1));
            if (((request.overtakenBy >> (each.count - 1)) & 1) != 0) {
                each.wasNotBehind();
            }
        }
        judge();
        Request awaited = found == null ? null : at(ahead, found.count - 1);
        if (found == null || (awaited != null && (awaited.isOpen || awaited.isLost))) {
            return 0;
        }
        long waitedNanos = awaited == null ? 0 : awaited.repliedNanos - request.begunNanos;
        inLane.add((double) Math.max(1, request.ownEndNanos - request.begunNanos - waitedNanos));
        return waitedNanos;
    }

    private void judge() {
        if (found != null && found.isRefuted()) {
            found = null;
            candidates.forEach(Lanes::doubt); // the same replies have spoken for multiples of it
        } else {
            for (int i = (found == null ? candidates.size() : found.count - 1) - 1; i >= 0; i--) {
                found = candidates.get(i).isProven() ? candidates.get(i) : found;
            }
        }
    }

    /** Whether replies have shown that a request need not wait for the one before it. */
    boolean hasSeenOverlaps() {
        Lanes one = candidates.getFirst();
        return one.spacing.samples() >= FEWEST_SAMPLES && !mayHaveOneLane();
    }

    /** Whether there were replies, and none speaks against that. */
    boolean mayHaveOneLane() {
        Lanes one = candidates.getFirst();
        return one.unhindered.samples() > 0
                && one.score >= 0
                && (one.spacing.samples() == 0 || one.spacing.value() >= TOO_CLOSE);
    }

    /** Whether a reply has waited for the one before it, and none speaks against that. */
    boolean seemsSerial() {
        return mayHaveOneLane() && candidates.getFirst().score > 0;
    }

    /** As {@link #requestNanos}, but also measured while no lane is ever free. */
    double laneNanos() {
        return inLane.samples() < FEWEST_SAMPLES ? requestNanos() : inLane.value();
    }

    /** A request has ended without a reply. Those behind it are not compared with it. */
    static void lost(Request request) {
        forget(request);
        request.isLost = true;
    }

    private static void forget(Request request) {
        request.ahead = null;
        request.isOpen = false;
    }

    /** The requests that the actor works on at a time; 0 if no queue is known. */
    int lanes() {
        return found == null ? 0 : found.count;
    }

    /** The time of a request in its lane; 0 if no queue is known. */
    double requestNanos() {
        return found == null ? 0 : found.unhindered.value();
    }
}
