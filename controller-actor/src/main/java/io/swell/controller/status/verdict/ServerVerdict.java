package io.swell.controller.status.verdict;

import io.swell.controller.nodes.PoolTerms;
import io.swell.controller.status.verdict.ServerSample.Condition;
import io.swell.controller.status.verdict.Tally.Count;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.protocol.ServerStatus.Verdict;
import io.swell.shared.protocol.ServerStatus.VerdictTotals;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Books the nodes of one server beside those of a {@link ShadowPool} for each {@link Follower} of Swell's advice.
 *
 * <p>Swell's nodes are paid for the same start time as the real ones, then for the pool's {@code keep-empty} and a drain, and for as many extra nodes in
 * a rollout, in proportion. The controller counts as one node. Their late requests are those that would have queued while nodes start, and those that
 * were late without a lack of nodes.
 */
final class ServerVerdict {

    static final int MOST_BYTES = VerdictLedger.MOST_BYTES + 2 * Character.BYTES + Float.BYTES;

    /** Idle nodes report every 5 s. A longer time between two samples is a gap. */
    private static final double LONGEST_SAMPLE_SECONDS = 15;

    /** After this time, the policy no longer holds the nodes that it found, or wanted for a queue. After a longer gap, Swell begins anew. */
    private static final double HELD_SECONDS = ShadowPool.HOLD_SECONDS + 30;

    /** No autoscaler takes a node back so soon, so the new node has replaced the one that goes. */
    private static final long REPLACEMENT_MICROS = 60_000_000;

    private static final double MEAN_SECONDS = 30;

    /** From this utilization on, a queue is due to a lack of nodes. */
    private static final double FULL = 0.85;

    private final VerdictLedger ledger = new VerdictLedger();
    private final Deque<Long> joinedMicros = new ArrayDeque<>();
    private final Deque<Long> leftMicros = new ArrayDeque<>();

    private ShadowPool ofSwell = new ShadowPool(Follower.SWELL, 0);
    private ShadowPool ofHpa = new ShadowPool(Follower.HPA, 0);
    private Following following = new Following();
    private @Nullable ServerSample previous;
    private EarlyRequests early = EarlyRequests.NONE;
    private double sinceGapSeconds;
    private int nodesBeforeGap;
    private boolean isOverloaded;
    private int queuedWhileEven;
    private double sinceOverloadSeconds = Double.POSITIVE_INFINITY;
    private double meanLoad;
    private double meanBusy;
    private double meanEndRate;
    private double meanArrivalRate;

    /** The highest lasting utilization of the real nodes. */
    private double fullest;

    void observe(ServerSample now, PoolTerms terms) {
        ServerSample before = previous;
        previous = now;
        double seconds = before == null ? 0 : (now.atMicros() - before.atMicros()) / 1e6;
        if (before == null || seconds > LONGEST_SAMPLE_SECONDS) {
            resume(now);
        } else {
            // At first, the application's nodes get Swell one by one. Those that it has asked for are starts.
            boolean isFirst = (ledger.isEmpty() || ledger.spanSeconds() < ShadowPool.HOLD_SECONDS)
                    && (now.nodes() < before.nodes() || now.nodes() > before.wanted());
            Tally paid = new Tally();
            for (ShadowPool pool : pools()) {
                paid.add(pool.follower.nodeSeconds, pool.paid() * seconds);
                pool.takeOver(isFirst ? Math.min(now.nodes() - before.nodes(), now.nodes() - pool.serving()) : 0);
            }
            Tally tally = tally(before, now, seconds).add(paid);
            ledger.add(takeEarly().add(tally), now.atMillis());
            if (!isFirst) {
                countStarts(before.nodes(), now, terms.startSeconds());
            }
            following
                    .observe(now, toMeasured(tally), terms)
                    .forEach(due -> ledger.correct(due.atMillis(), due.tally()));
        }
        pools().forEach(pool -> pool.resize(now.wanted(), justified(pool, now, terms), terms));
    }

    private static Tally toMeasured(Tally estimated) {
        Tally correction = new Tally();
        for (Follower follower : Follower.values()) {
            correction.add(follower.late, estimated.get(Count.LATE) - estimated.get(follower.late));
        }
        return correction;
    }

    void add(EarlyRequests more) {
        early = early.plus(more);
    }

    /** Swell could not see them, so it claims to cure none. */
    private Tally takeEarly() {
        Tally tally = new Tally().add(Count.REQUESTS, (double) early.arrived()).add(Count.LATE, (double) early.late());
        pools().forEach(pool -> tally.add(pool.follower.late, (double) early.late()));
        early = EarlyRequests.NONE;
        return tally;
    }

    private List<ShadowPool> pools() {
        return List.of(ofSwell, ofHpa);
    }

    private void beginWith(int nodes) {
        ofSwell = new ShadowPool(Follower.SWELL, nodes);
        ofHpa = new ShadowPool(Follower.HPA, nodes);
    }

    /**
     * The policy holds nodes for the real queue, and after a rollout all nodes that the new controller has found. Unless Swell's nodes would
     * have a queue too, such advice counts only up to the square-root staffing rule.
     */
    private int justified(ShadowPool pool, ServerSample now, PoolTerms terms) {
        boolean isInflated = (sinceOverloadSeconds < HELD_SECONDS || holdsWhatItFound(now)) && pool.waitSeconds() == 0;
        return isInflated && !following.isSeen()
                ? Math.min(now.wanted(), terms.nodesFor((int) Math.ceil(meanLoad + Math.sqrt(meanLoad))))
                : now.wanted();
    }

    private boolean holdsWhatItFound(ServerSample now) {
        return sinceGapSeconds < HELD_SECONDS && now.wanted() > nodesBeforeGap;
    }

    /** Nothing is counted now. */
    void pause(long nowMillis) {
        previous = null;
        ledger.expire(nowMillis);
    }

    private void resume(ServerSample now) {
        boolean continues = !ledger.isEmpty() && now.atMillis() - ledger.lastMillis() < 1e3 * HELD_SECONDS;
        if (!continues) {
            beginWith(now.nodes());
        }
        nodesBeforeGap = continues ? ofSwell.serving() : Integer.MAX_VALUE;
        sinceGapSeconds = 0;
        following = new Following();
    }

    private Tally tally(ServerSample before, ServerSample now, double seconds) {
        double arrived =
                Math.max(0, now.requests().arrived() - before.requests().arrived());
        double ended = Math.max(0, now.requests().ended() - before.requests().ended());
        double late = Math.max(0, now.requests().late() - before.requests().late());
        boolean isStalled = isIncurable(now);
        boolean hasQueue = now.requests().queued() > 0;
        isOverloaded =
                !isStalled && (isOverloaded ? hasQueue || late > 0 : hasQueue && now.busy() >= FULL * now.nodes());
        sinceGapSeconds += seconds;
        meanBusy += (now.busy() - meanBusy) * seconds / MEAN_SECONDS;
        meanEndRate += (ended - meanEndRate * seconds) / MEAN_SECONDS;
        // A sample may hold two reports of a node, or none.
        meanArrivalRate += (arrived / seconds - meanArrivalRate) * Math.min(1, seconds / 3);
        fullest = Math.max(fullest, Math.min(meanBusy, now.busy()) / now.nodes());

        Tally tally = new Tally()
                .add(Count.SECONDS, seconds)
                .add(Count.RAN_NODE_SECONDS, before.nodes() * seconds)
                .add(Count.REQUESTS, arrived)
                .add(Count.LATE, late);
        // Full nodes do not show how much more was asked of them.
        double load = isOverloaded && meanEndRate > 0 ? meanArrivalRate * meanBusy / meanEndRate : now.busy();
        meanLoad += (load - meanLoad) * seconds / MEAN_SECONDS;
        sinceOverloadSeconds = isOverloaded && late > 0 ? 0 : sinceOverloadSeconds + seconds;
        for (ShadowPool pool : pools()) {
            pool.serve(isStalled ? 0 : load, seconds);
            double lateAnyway = pool.relieves(isOverloaded, load, now.nodes()) ? 0 : late;
            tally.add(pool.follower.late, pool.waitSeconds() > now.allowedWaitSeconds() ? arrived : lateAnyway);
        }
        guess(now, late).ifPresent(why -> tally.add(why, seconds));
        return tally;
    }

    /** A queue that an overload has left at the old nodes looks uneven too, but it shrinks. */
    private boolean isIncurable(ServerSample now) {
        if (now.condition() == Condition.UNEVEN) {
            return !isOverloaded || now.requests().queued() > queuedWhileEven;
        }
        queuedWhileEven = now.requests().queued();
        return now.condition() == Condition.STALLED;
    }

    /**
     * Why Swell's number is only a guess now; empty if it is none. Overloaded or stalled nodes hide the true demand, since callers wait, retry or give
     * up. Nodes that would be over twice as full as the real ones ever were could meet a limit that Swell does not see, such as a lock.
     */
    private Optional<Count> guess(ServerSample now, double late) {
        if ((isOverloaded && late > 0) || now.condition() == Condition.STALLED) {
            return Optional.of(Count.OVERLOADED_SECONDS);
        }
        if (holdsWhatItFound(now) || now.condition() == Condition.INCOMPLETE) {
            return Optional.of(Count.UNSURE_SECONDS);
        }
        boolean isUntried = meanBusy / Math.max(1, ofSwell.serving()) > Math.max(FULL / 2, 2 * fullest);
        return isUntried ? Optional.of(Count.UNTRIED_SECONDS) : Optional.empty();
    }

    /**
     * The real nodes are paid while they start, too. A rollout would also have replaced Swell's nodes. A node that goes and comes back was
     * restarted or cut off, and was paid meanwhile.
     */
    private void countStarts(int nodesBefore, ServerSample now, double startSeconds) {
        joinedMicros.removeIf(joined -> now.atMicros() - joined > REPLACEMENT_MICROS);
        leftMicros.removeIf(left -> now.atMicros() - left > REPLACEMENT_MICROS + 1e6 * startSeconds);
        for (int nodes = nodesBefore; nodes < now.nodes(); nodes++) {
            if (leftMicros.isEmpty()) {
                joinedMicros.add(now.atMicros());
                ledger.addPast(Count.RAN_NODE_SECONDS, 1, startSeconds);
            } else {
                ledger.addPast(Count.RAN_NODE_SECONDS, 1, (now.atMicros() - leftMicros.remove()) / 1e6);
            }
        }
        for (int nodes = nodesBefore; nodes > now.nodes(); nodes--) {
            if (joinedMicros.isEmpty()) {
                leftMicros.add(now.atMicros());
            } else {
                double overlapSeconds = (now.atMicros() - joinedMicros.remove()) / 1e6;
                for (ShadowPool pool : pools()) {
                    ledger.addPast(
                            pool.follower.nodeSeconds,
                            pool.serving() / (nodesBefore - 1.0),
                            startSeconds + overlapSeconds);
                }
            }
        }
    }

    boolean isEmpty() {
        return ledger.isEmpty();
    }

    Verdict status(PoolTerms terms, VerdictContext context, boolean withTimeline) {
        Tally total = ledger.total();
        double gapSeconds = Math.max(0, ledger.spanSeconds() - total.get(Count.SECONDS));
        VerdictText text = new VerdictText(total, context, following.isSeen());
        return new Verdict(
                text.sentence(),
                text.notes(terms, gapSeconds),
                new VerdictTotals(
                        Math.rint(total.get(Count.SECONDS)),
                        Math.rint(gapSeconds),
                        Math.rint(total.guessedSeconds()),
                        Math.rint(total.get(Count.RAN_NODE_SECONDS)),
                        Math.rint(total.get(Count.SWELL_NODE_SECONDS)),
                        Math.round(total.get(Count.REQUESTS)),
                        Math.round(total.get(Count.LATE)),
                        Math.round(total.get(Count.SWELL_LATE)),
                        Math.rint(total.get(Count.HPA_NODE_SECONDS)),
                        Math.round(total.get(Count.HPA_LATE))),
                withTimeline ? ledger.timeline() : List.of());
    }

    void write(ByteBuffer out) {
        ledger.write(out.putChar((char) ofSwell.serving()).putFloat((float) fullest));
    }

    static ServerVerdict read(ByteBuffer in) {
        ServerVerdict verdict = new ServerVerdict();
        verdict.beginWith(in.getChar());
        verdict.fullest = in.getFloat();
        verdict.ledger.read(in);
        return verdict;
    }

    void writeAppendix(ByteBuffer out) {
        ledger.writeAppendix(out.putChar((char) ofHpa.serving()));
    }

    void readAppendix(ByteBuffer in) {
        ofHpa = new ShadowPool(Follower.HPA, in.getChar());
        ledger.readAppendix(in);
    }
}
