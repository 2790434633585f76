package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.hosts.ServingState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Limits the messages for suspect replicas. One that fails or skips its work always has room, and would empty the backlog. So it gets no
 * more than a group router would give it: each message makes it wait until the process has sent one for every replica. Thread-safe.
 */
public final class SuspectShares {

    /** A suspect gets one in so many messages although others have room, so that it can show that it works. */
    private static final int PROBE_EVERY = 100;

    /** So short a wait for a sound replica is better than a suspect. */
    private static final long PATIENCE_NANOS = 250_000_000;

    /** Rounds that a suspect may catch up on if all are suspect, so that one long turn does not hold up the others. */
    private static final int SAVED_ROUNDS = 4;

    final OutageProbes outage = new OutageProbes();

    private final AtomicLong sent = new AtomicLong();

    /** Whether there is a replica to wait for. One that is only full for a moment counts, unless it restarts after each message. */
    static boolean hasSound(List<ReplicaLoad> replicas) {
        return replicas.stream()
                .anyMatch(it -> it.isUsable()
                        && !it.isSuspect()
                        && !it.window().pace().throwing()
                        && !it.window().pace().state().isSick());
    }

    /** Whether a message for it is one of the {@link OutageProbes}. */
    public static boolean isInOutage(ReplicaLoad replica, List<ReplicaLoad> all) {
        return replica.window().pace().throwing() && !hasSound(all);
    }

    public void given(ReplicaLoad replica, int messages, List<ReplicaLoad> all, long nowNanos) {
        if (isInOutage(replica, all)) {
            outage.probed(nowNanos);
        }
        long before = sent.getAndAdd(messages);
        replica.sentBeforeLast = before;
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

    /**
     * Whether it is the only actor that throws, and has had its share. It has failed at least twice before it was found out, which is what a
     * pool gives it in two rounds.
     */
    boolean sparesBroken(ReplicaLoad suspect, RunningReplicas running) {
        List<ReplicaLoad> all = running.replicas();
        return suspect.window().pace().throwing()
                && sent.get() - suspect.sentBeforeLast
                        < Math.min(
                                PROBE_EVERY,
                                2L * Math.max(all.size(), running.limits().poolSize()))
                && hasSound(all)
                && all.stream()
                        .allMatch(it -> it == suspect || !it.window().pace().throwing());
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
