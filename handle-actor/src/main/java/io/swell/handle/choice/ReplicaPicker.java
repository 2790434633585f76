package io.swell.handle.choice;

import io.swell.handle.choice.RunningReplicas.Tried;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.MessageOrder;
import io.swell.handle.replicas.KeyedChoice;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.ReplicaPause;
import io.swell.handle.statistics.SlowStart;
import io.swell.shared.config.BatchConfig;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds a slot for the next attempt of a call. It narrows the replicas to those that the call may use, tries these in groups
 * (a canary if it is due, the sound replicas, those that warm up, the outliers, the suspects), and leaves the choice within a group to
 * {@link PowerOfTwoChoices} or {@link ShortestWait}. A replica that warms up is among the sound ones for the calls that its {@link SlowStart} takes.
 */
public final class ReplicaPicker {

    /** Where an attempt goes, or what it waits for. */
    public sealed interface Pick {}

    /** A reserved slot, which must be used or released. */
    public record Slot(ReplicaLoad replica) implements Pick {}

    /** Only these replicas will do, and they are full. Calls behind this one may find a slot elsewhere. */
    public record WaitFor(List<ReplicaLoad> replicas) implements Pick {}

    /** No replica has room, for this call or for those behind it. */
    public enum WaitForAny implements Pick {
        INSTANCE
    }

    /** If the warm replicas are full for half a second, that is no chance, and the slots of cold ones are needed. */
    private static final long OVERLOAD_NANOS = 500_000_000;

    /** A call waits beside a free cold slot for at most this part of its timeout. */
    private static final int TIMEOUT_DIVISOR = 50;

    /** If no further actor has come within this time, none may come soon, and a message goes to an occupied one. */
    private static final long OWN_ACTOR_NANOS = 1_000_000_000;

    private final RunningReplicas running;
    private final Call call;
    private final int waiting;
    private final long nowNanos;
    private final RandomGenerator random;

    /** Those of the running replicas that the {@link BusyLimit} leaves to the call. */
    private final List<ReplicaLoad> candidates;

    private final int max;
    private final boolean hasOutliers;
    private final boolean hasActors;

    /** The replica that all {@linkplain RetryPolicy#isSuspect suspect} calls leave alone; null for other calls. */
    private final @Nullable ReplicaLoad spared;

    /** Its node, if the call leaves that alone too. */
    private final @Nullable String sparedNode;

    /** From 0 to 1; drawn when the first replica that warms up is met. */
    private double lot = Double.NaN;

    /** Whether it has met such a replica, and the call could use a warm one instead. */
    private boolean prefersWarm;

    private ReplicaPicker(RunningReplicas running, Call call, int waiting, long nowNanos, RandomGenerator random) {
        this.running = running;
        this.call = call;
        this.waiting = waiting;
        this.nowNanos = nowNanos;
        this.random = random;
        this.candidates = candidates(running, call);
        this.hasOutliers = running.history().hasOutliers();
        this.hasActors = call.isMessage() || running.history().isOfActors();
        int spare = call.chain().spareSlots();
        this.max = spare == 0
                ? running.limits().maxOngoingRequests()
                : (int) Math.min(Integer.MAX_VALUE, (long) running.history().mostSlots() + spare);
        this.spared = RetryPolicy.isSuspect(call)
                ? running.workingFor(call, nowNanos)
                        .min(Comparator.comparing(replica -> replica.replica().toString()))
                        .orElse(null)
                : null;
        this.sparedNode = spared != null && RetryPolicy.mayEndNodes(call) ? spared.node() : null;
    }

    /** A message in a cycle may be what the busy actors wait for. One that was refused may have no other replica than its keeper. */
    private static List<ReplicaLoad> candidates(RunningReplicas running, Call call) {
        int most = running.limits().mostBusyActors();
        if (most == 0 || call.addressee() != null || call.chain().spareSlots() > 0) {
            return running.replicas();
        }
        List<ReplicaLoad> allowed = BusyLimit.allowed(running.replicas(), most, call::mayGoTo);
        MessageOrder order = call.order();
        ReplicaLoad keeper = order == null ? null : order.keeperOf(call);
        if (keeper != null && !allowed.contains(keeper) && running.replicas().contains(keeper)) {
            allowed.add(keeper);
        }
        return allowed;
    }

    /**
     * Never picks a replica that drains, has just refused a request, cannot be reached or has had an attempt of the call.
     *
     * @param waiting calls or messages of its handle
     */
    public static Pick pick(RunningReplicas running, Call call, int waiting, long nowNanos, RandomGenerator random) {
        ReplicaPicker picker = new ReplicaPicker(running, call, waiting, nowNanos, random);
        ReplicaLoad addressee = call.addressee();
        return addressee == null ? picker.pick() : picker.pickOnly(addressee);
    }

    private Pick pickOnly(ReplicaLoad addressee) {
        if (addressee.isListed() && reserve(List.of(addressee), this::fits) != null) {
            return new Slot(addressee);
        }
        return running.hasRoom(nowNanos) ? new WaitFor(List.of(addressee)) : WaitForAny.INSTANCE;
    }

    private Pick pick() {
        if (isHomeless()) {
            return new WaitFor(List.of());
        }
        Tried canary = running.tried();
        ReplicaLoad chosen = canary != null && canary.share().isDue() ? reserve(canary.replicas(), this::fits) : null;
        boolean isCanary = chosen != null;
        String key = call.key();
        if (chosen == null && key != null) {
            KeyedChoice choice = new KeyedChoice(running.replicas(), key);
            ReplicaLoad preferred = mayWaitForKey() ? choice.first(it -> it.isUsable() && isSound(it)) : null;
            if (preferred != null && !fits(preferred)) {
                return running.hasRoom(nowNanos) ? new WaitFor(List.of(preferred)) : WaitForAny.INSTANCE;
            }
            chosen = choice.reserve(max, it -> fits(it) && isSound(it));
        }
        if (chosen == null && hasActors) {
            chosen = reserve(candidates, it -> isProbeDue(it) && fits(it));
        }
        boolean isSpread = isSpread();
        if (chosen == null) {
            chosen = isSpread ? reserveInShare() : reserve(candidates, it -> fits(it) && isSound(it));
        }
        if (chosen == null && prefersWarm && !isSpread) {
            chosen = reserve(candidates, it -> fits(it) && isBetterThanWaiting(it));
        }
        if (chosen == null && hasOutliers) {
            chosen = outlier();
        }
        if (chosen == null && hasActors) {
            chosen = reserve(candidates, it -> it.isSuspect() && !isAvoided(it) && fits(it));
        }
        if (chosen == null) {
            MessageOrder order = call.order();
            ReplicaLoad keeper = order == null ? null : order.keeperOf(call);
            if (keeper != null && running.hasRoom(nowNanos)) {
                return new WaitFor(List.of(keeper));
            }
            return call.isRepeated() && running.hasRoom(nowNanos)
                    ? new WaitFor(
                            running.replicas().stream().filter(this::mayUse).toList())
                    : WaitForAny.INSTANCE;
        }
        if (canary != null) {
            canary.share().given(isCanary);
        }
        return new Slot(chosen);
    }

    /** A message in a cycle cannot wait for its share, and one that was refused may have no other replica than its keeper. */
    private boolean isSpread() {
        MessageOrder order = call.order();
        return order != null
                && running.history().shares().appliesTo(running.replicas())
                && call.chain().spareSlots() == 0
                && order.keeperOf(call) == null;
    }

    private @Nullable ReplicaLoad reserveInShare() {
        Predicate<ReplicaLoad> takesIt = it -> it.share > 0 && !it.isSuspect() && !isAvoided(it) && fits(it);
        ReplicaLoad chosen = reserve(candidates, takesIt);
        return chosen == null
                        && running.history()
                                .shares()
                                .divide(running, candidates, call.arrivedNanos(), waiting, nowNanos)
                ? reserve(candidates, takesIt)
                : chosen;
    }

    /** See {@code StayingMessages}. */
    private boolean isHomeless() {
        MessageOrder order = call.order();
        return call.whyItStays() != null && order != null && order.keeperOf(call) == null;
    }

    /**
     * An outlier is better than waiting. A broken one would empty the queue with its failures, so it only gets a probe now and
     * then, unless there is no other replica to wait for.
     */
    private @Nullable ReplicaLoad outlier() {
        boolean canWait = running.workingFor(call, nowNanos).findAny().isPresent();
        ReplicaLoad outlier = reserve(
                candidates,
                replica -> fits(replica)
                        && isAvoided(replica)
                        && (!canWait
                                || !replica.score().isBroken(nowNanos)
                                || replica.score().isProbeDue(nowNanos)));
        if (outlier != null) {
            outlier.score().probed(nowNanos);
        }
        return outlier;
    }

    /** Only a call that has had to wait anyway: others wait behind it, and use the slots that it leaves. */
    private boolean mayWaitForKey() {
        return !call.takesAnyReplica()
                && !call.isRepeated()
                && call.chain().spareSlots() == 0
                && call.ageNanos(nowNanos) >= ReplicaPause.SHORTEST_NANOS;
    }

    private boolean isSound(ReplicaLoad replica) {
        SlowStart start = replica.score().slowStart();
        return !isAvoided(replica) && !replica.isSuspect() && (start == null || isWithinShare(replica, start));
    }

    private boolean isProbeDue(ReplicaLoad replica) {
        return replica.isSuspect()
                && !isAvoided(replica)
                && running.history().suspects().isProbeDue(replica);
    }

    /** A run that was refused may have no other replica than its keeper. A message that waits alone is no backlog, and probes at once. */
    private boolean mayHaveMore(ReplicaLoad suspect) {
        SuspectShares shares = running.history().suspects();
        if (waiting > 1
                && SuspectShares.isInOutage(suspect, running.replicas())
                && !shares.outage.allowsProbe(nowNanos)) {
            return false;
        }
        MessageOrder order = call.order();
        return (order != null && order.keeperOf(call) == suspect)
                || (!shares.sparesBroken(suspect, running)
                        && shares.allows(suspect, call.ageNanos(nowNanos), candidates, this::mayUse));
    }

    private boolean isAvoided(ReplicaLoad replica) {
        return hasOutliers && replica.score().isAvoided(nowNanos);
    }

    private boolean isWithinShare(ReplicaLoad replica, SlowStart start) {
        String key = call.key();
        if (Double.isNaN(lot)) {
            lot = key == null ? random.nextDouble() : KeyedChoice.lot(key);
            prefersWarm = candidates.stream()
                    .anyMatch(it -> !it.isWarming()
                            && it.isUsable()
                            && it.takesMessages()
                            && !it.isSuspect()
                            && !isAvoided(it)
                            && mayUse(it));
        }
        return !prefersWarm
                || (key == null
                        ? start.takes(
                                lot,
                                replica.reserved(),
                                running.history().times().meanSlotNanos())
                        : start.takesKey(lot));
    }

    /** A short wait for a warm replica beats a cold one that is busy. Not with a bounded queue, which would reject calls for it. */
    private boolean isBetterThanWaiting(ReplicaLoad replica) {
        SlowStart start = replica.score().slowStart();
        if (start == null || isAvoided(replica)) {
            return false;
        }
        long usual = running.history().times().meanSlotNanos();
        long patience = Math.min(OVERLOAD_NANOS, call.timeoutNanos() / TIMEOUT_DIVISOR - ReplicaPause.SHORTEST_NANOS);
        return running.limits().maxQueuedRequests() >= 0
                || start.neededForNanos(usual, nowNanos) >= patience
                || call.ageNanos(nowNanos) >= Math.min(patience, start.delayNanos(usual, replica.reserved()));
    }

    private boolean mayUse(ReplicaLoad replica) {
        MessageOrder order = call.order();
        return order != null
                ? order.allows(call, replica, nowNanos)
                : replica != spared && !replica.node().equals(sparedNode) && !call.hasTried(replica);
    }

    private boolean fits(ReplicaLoad replica) {
        if (call.chain().spareSlots() > 0) {
            return replica.hasSpareRoom(max, nowNanos) && mayUse(replica);
        }
        return replica.hasRoom(max, call.rank(), nowNanos)
                && mayUse(replica)
                && (!hasActors || !replica.isOccupied() || mayWaitIn(replica))
                && (!replica.isSuspect() || mayHaveMore(replica))
                && isWithinShareOfNode(replica);
    }

    /** A run that was refused may have no other replica than its keeper. */
    private boolean isWithinShareOfNode(ReplicaLoad replica) {
        MessageOrder order = call.order();
        return order == null
                || replica.reserved() == 0
                || order.keeperOf(call) != null
                || running.shareOf(replica, replica.reserved(), waiting) > 0;
    }

    /** As in a pool, a message gets an actor of its own while there can be one, and the rest go round evenly. */
    private boolean mayWaitIn(ReplicaLoad occupied) {
        MessageOrder order = call.order();
        if (call.addressee() != null
                || (order != null && order.keeperOf(call) == occupied)
                || call.ageNanos(nowNanos) >= OWN_ACTOR_NANOS) {
            return true;
        }
        boolean areAllThere = running.limits().atMaximum()
                || candidates.size() < running.replicas().size();
        return areAllThere
                && candidates.stream()
                        .noneMatch(it -> it.reserved() < occupied.reserved()
                                && it.isUsable()
                                && it.takesMessages()
                                && isSound(it));
    }

    private @Nullable ReplicaLoad reserve(List<ReplicaLoad> replicas, Predicate<ReplicaLoad> fits) {
        if (hasActors && call.chain().spareSlots() > 0) { // the windows may be full of calls that wait for this one
            ReplicaLoad idlest = replicas.stream()
                    .filter(fits)
                    .min(Comparator.comparingInt(ReplicaLoad::reserved))
                    .orElse(null);
            if (idlest != null) {
                idlest.reserveAgain(1);
            }
            return idlest;
        }
        BatchConfig batch = running.limits().routing().batch();
        if (batch.maxSize().isEmpty() || call.isMessage()) {
            return hasActors
                    ? ShortestWait.reserve(replicas, max, fits, nowNanos, random)
                    : PowerOfTwoChoices.reserve(replicas, max, fits, nowNanos, random);
        }
        FillingBatch filling = running.history().batch();
        ReplicaLoad chosen = filling.join(max, replica -> replicas.contains(replica) && fits.test(replica), nowNanos);
        if (chosen == null) {
            chosen = PowerOfTwoChoices.reserve(replicas, max, fits, nowNanos, random);
            if (chosen != null) {
                filling.begin(
                        chosen,
                        batch.maxSize().get(),
                        nowNanos + batch.maxWait().toNanos());
            }
        }
        return chosen;
    }
}
