package io.swell.shared.transport;

import akka.actor.Address;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Counts the bytes of the replies that wait in this process, and decides when actors must pause. Replies to an unreachable node pause
 * nobody, or a lost caller would stop the others. Thread-safe; no callback runs under its lock.
 */
final class UnsentReplies {

    /** Bytes from which actors pause: two large frames, so that one can travel while the next is written. */
    private static final long LIMIT = 16 << 20;

    /** In a small heap, the limit is this part of it. */
    private static final int LIMIT_HEAP_SHARE = 16;

    /** Beyond this part of the heap, replies are refused. */
    private static final int CEILING_HEAP_SHARE = 4;

    /** The replies of one deployment to one node. */
    record Account(DeploymentId deployment, Address node) {}

    private record Waiter(BooleanSupplier mayGoOn, Runnable wake) {}

    private final long limit;
    private final long ceiling;
    private final Predicate<Address> isReachable;
    private final Executor soon;
    private final Executor later;
    private final Map<Account, Long> accounts = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private volatile long total;
    private boolean isReviewPlanned;

    /**
     * @param soon runs a task on another thread
     * @param later does so after a pause, in which a node may have become unreachable
     */
    UnsentReplies(long heapBytes, Predicate<Address> isReachable, Executor soon, Executor later) {
        this.limit = Math.min(LIMIT, heapBytes / LIMIT_HEAP_SHARE);
        this.ceiling = heapBytes / CEILING_HEAP_SHARE;
        this.isReachable = isReachable;
        this.soon = soon;
        this.later = later;
    }

    long ceiling() {
        return ceiling;
    }

    /** Counts a reply, unless it is refused. An account within the limit is never refused, whatever the others hold. */
    synchronized boolean add(Account account, long bytes) {
        if (total + bytes > ceiling && accounts.getOrDefault(account, 0L) >= limit) {
            return false;
        }
        accounts.merge(account, bytes, Long::sum);
        total += bytes;
        return true;
    }

    /** A reply has been sent, or is lost. */
    synchronized void remove(Account account, long bytes) {
        Long left = accounts.compute(account, (_, held) -> held == null || held == bytes ? null : held - bytes);
        total -= bytes;
        // Waking actors for each reply would cost more than the reply.
        if (left == null || (total <= limit / 2 && total + bytes > limit / 2)) {
            wakeWaiters();
        }
    }

    /** Whether the actors of this deployment must pause: the limit is reached, and some of the replies are theirs. */
    boolean holdsBack(DeploymentId deployment) {
        if (total < limit) {
            return false;
        }
        synchronized (this) {
            return reachableBytes(_ -> true) >= limit
                    && reachableBytes(account -> account.deployment().equals(deployment)) > 0;
        }
    }

    /** Runs the action once, when the deployment is no longer held back. */
    void whenFree(DeploymentId deployment, Runnable wake) {
        await(new Waiter(() -> !holdsBack(deployment), wake));
    }

    /** Runs the action once, when no reply waits for a reachable node. */
    void whenAllSent(Runnable wake) {
        await(new Waiter(() -> reachableBytes(_ -> true) == 0, wake));
    }

    private synchronized void await(Waiter waiter) {
        if (waiter.mayGoOn().getAsBoolean()) {
            soon.execute(waiter.wake());
        } else {
            waiters.add(waiter);
            planReview();
        }
    }

    private void planReview() {
        if (!isReviewPlanned && !waiters.isEmpty()) {
            isReviewPlanned = true;
            later.execute(this::review);
        }
    }

    private synchronized void review() {
        isReviewPlanned = false;
        wakeWaiters();
        planReview();
    }

    private void wakeWaiters() {
        waiters.removeIf(waiter -> {
            boolean mayGoOn = waiter.mayGoOn().getAsBoolean();
            if (mayGoOn) {
                soon.execute(waiter.wake());
            }
            return mayGoOn;
        });
    }

    private long reachableBytes(Predicate<Account> counts) {
        return accounts.entrySet().stream()
                .filter(it ->
                        counts.test(it.getKey()) && isReachable.test(it.getKey().node()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
