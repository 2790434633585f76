package io.swell.handle.routing;

import io.swell.shared.protocol.hosts.ServingState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Limits the messages for suspect replicas. One that fails or skips its work always has room, and would empty the backlog. So it gets no
 * more than a group router would give it: each message makes it wait until the process has sent one for every replica. Thread-safe.
 */
final class SuspectShares {

    /** A suspect gets one in so many messages although others have room, so that it can show that it works. */
    private static final int PROBE_EVERY = 100;

    /** So short a wait for a sound replica is better than a suspect. */
    private static final long PATIENCE_NANOS = 250_000_000;

    /** Rounds that a suspect may catch up on if all are suspect, so that one long turn does not hold up the others. */
    private static final int SAVED_ROUNDS = 4;

    private final AtomicLong sent = new AtomicLong();

    /** Whether there is a replica to wait for. One that is only full for a moment counts. */
    static boolean hasSound(List<ReplicaLoad> replicas) {
        return replicas.stream()
                .anyMatch(it -> it.isUsable()
                        && !it.isSuspect()
                        && !it.window().pace().state().isSick());
    }

    void given(ReplicaLoad replica, int messages, List<ReplicaLoad> all) {
        long before = sent.getAndAdd(messages);
        if (replica.isSuspect()) {
            long round = messages
                    * all.stream()
                            .filter(it -> it.isUsable() && it.window().pace().state() != ServingState.STUCK)
                            .count();
            long earliest = hasSound(all) ? before : before - SAVED_ROUNDS * round;
            replica.nextShare.updateAndGet(next -> Math.min(before, Math.max(next, earliest)) + round);
        }
    }

    boolean isProbeDue(ReplicaLoad suspect) {
        return sent.get() - suspect.nextShare.get() >= PROBE_EVERY;
    }

    /** @param mayUse whether the order of the message lets it go to a replica */
    boolean allows(ReplicaLoad suspect, long waitedNanos, List<ReplicaLoad> all, Predicate<ReplicaLoad> mayUse) {
        if (waitedNanos < PATIENCE_NANOS && !isProbeDue(suspect) && hasSound(all)) {
            return false;
        }
        long next = suspect.nextShare.get();
        return next <= sent.get()
                || (!hasSound(all)
                        && all.stream()
                                .noneMatch(it -> it.isUsable()
                                        && it.takesMessages()
                                        && it.nextShare.get() < next
                                        && mayUse.test(it)));
    }
}
