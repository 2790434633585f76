package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.ReplicaPace.Work;
import java.util.List;

/**
 * Spreads messages evenly over actors whose work Swell {@linkplain Work#UNSEEN cannot see}. Such an actor is free again at once, so
 * the nearest one would take a whole burst.
 *
 * <p>As in round-robin, no actor gets ahead of the slowest one by more than a <i>lead</i>, and the actors of the pool that have yet to start
 * count too. The lead is one message, or a small part of the latest ones, so that a quick stream still travels in runs. An actor that
 * leaves its share untaken is passed over. Thread-safe.
 */
public final class EvenShares {

    /** For which the others wait for an actor that is busy, and for one that has yet to start or to answer. */
    private static final long BUSY_NANOS = 250_000_000;

    private static final long START_NANOS = 1_000_000_000;

    /** The lead is this part of an actor's latest messages. So it adds about that part to a wait in the actor. */
    private static final int LEAD_DIVISOR = 16;

    /** The latest messages are those of the present backlog, and of about this time before it. */
    private static final double MEMORY_NANOS = 2e9;

    private volatile boolean mayApply;

    /** The actors when the pool was last full, or was given up. It is awaited again only if most of them have gone. */
    private volatile int settled = Integer.MAX_VALUE;

    /** The share of each actor that has yet to start. */
    private int ofMissing;

    private long dividedNanos;
    private long givenNanos;
    private double latest;

    void paced(ReplicaPace pace) {
        if (pace.work() != Work.SEEN && !mayApply) {
            mayApply = true;
        }
    }

    public boolean appliesTo(List<ReplicaLoad> actors) {
        return mayApply && actors.stream().anyMatch(it -> it.window().pace().work() == Work.UNSEEN);
    }

    public boolean needsPool(List<ReplicaLoad> actors) {
        return mayApply && actors.stream().anyMatch(it -> it.window().pace().work() != Work.SEEN);
    }

    /** Whether further actors of the pool are expected to start. */
    boolean awaitsPool(RunningReplicas running) {
        int present = running.replicas().size();
        RoutingLimits limits = running.limits();
        return !limits.atMaximum()
                && limits.mostBusyActors() == 0
                && present < Math.min(limits.poolSize(), settled / 2.0);
    }

    /**
     * To be called if no actor with a share has room. Returns whether the shares have grown.
     *
     * @param actors those that may be busy
     * @param arrivedNanos of the first of the {@code waiting} messages
     */
    synchronized boolean divide(
            RunningReplicas running, List<ReplicaLoad> actors, long arrivedNanos, int waiting, long now) {
        boolean awaitsPool = awaitsPool(running);
        int largest = awaitsPool ? ofMissing : 0;
        boolean awaitsStart = largest > 0;
        boolean hasNew = false;
        for (ReplicaLoad actor : actors) {
            hasNew |= actor.share == ReplicaLoad.NO_SHARE_YET;
            actor.share =
                    !isAwaited(actor, now) ? 0 : actor.share == ReplicaLoad.NO_SHARE_YET ? ofMissing : actor.share;
            largest = Math.max(largest, actor.share);
            awaitsStart |= actor.share > 0 && !actor.window().isKnown();
        }
        int size = Math.max(actors.size(), awaitsPool ? running.limits().poolSize() : 1);
        int lead = (int) Math.max(1, (remembered(arrivedNanos) + waiting) / LEAD_DIVISOR / size);
        long waited = hasNew ? 0 : Math.min(now - arrivedNanos, now - dividedNanos);
        if (largest >= lead && waited < (awaitsStart ? START_NANOS : BUSY_NANOS)) {
            dividedNanos = hasNew ? now : dividedNanos;
            return hasNew;
        }
        awaitsPool &= largest < lead;
        int more = largest < lead ? lead - largest : lead;
        for (ReplicaLoad actor : actors) {
            actor.isPassedOver |= largest >= lead && actor.share > 0;
            actor.share = Math.min(lead, actor.share + more);
        }
        ofMissing = awaitsPool ? ofMissing + more : 0;
        settled = awaitsPool || running.limits().poolSize() == 0
                ? settled
                : running.replicas().size();
        dividedNanos = now;
        return true;
    }

    /** Nobody waits for an actor that is sick, or whose node or connection holds messages back. */
    private static boolean isAwaited(ReplicaLoad actor, long now) {
        return !actor.isPassedOver
                && actor.isUsable()
                && actor.takesMessages()
                && !actor.isSuspect()
                && actor.isConnectionFree()
                && !actor.score().isAvoided(now);
    }

    public synchronized void given(ReplicaLoad actor, int messages, long arrivedNanos, long now) {
        actor.share = actor.share == ReplicaLoad.NO_SHARE_YET ? 0 : Math.max(0, actor.share - messages);
        actor.isPassedOver = false;
        latest = remembered(arrivedNanos) + messages;
        givenNanos = now;
    }

    private double remembered(long arrivedNanos) {
        long withoutBacklog = arrivedNanos - givenNanos;
        return withoutBacklog <= 0 ? latest : latest * Math.exp(-withoutBacklog / MEMORY_NANOS);
    }
}
