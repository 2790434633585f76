package io.swell.controller.load.account;

/**
 * How a deployment's callers and callees change its load. The calls that waiting requests of its callers will make are added. The time for
 * which its own requests wait for its callees is taken off. One thread only.
 */
public final class ChainLoad {

    /** From here on, a call is more likely than not. */
    private static final double WAKING_CALLS = 0.5;

    /** For which a callee still counts as full after most of the time was lost there. It is short, since the callee may soon have its replicas. */
    private static final long HELD_UP_MICROS = 3_000_000;

    /** The same for a callee that can get no more replicas. Findings scatter from second to second, and growth takes less. */
    private static final long LIMITED_MICROS = 10_000_000;

    /** The verdict on whether its callees have room for the calls of further replicas. */
    public enum Callee {
        HAS_ROOM,
        /** One is nearly always busy, and can get no more replicas. */
        NEARLY_FULL,
        /** Further replicas would only wait too. */
        FULL
    }

    /**
     * What its callers hold back.
     *
     * @param calls that they could make within seconds, had they all their replicas
     * @param toDrain the queue that it should get ready for: those calls, and its own requests behind a callee that is catching up
     * @param arrivals a running total, which rises with their queues and falls when those calls are made
     * @param concurrency the further calls that would run here if they held nothing back
     */
    public record Held(double calls, double toDrain, double arrivals, double concurrency) {
        public static final Held NONE = new Held(0, 0, 0, 0);

        /** The part of that queue which has yet to arrive. */
        public double expectedToDrain() {
            return Math.min(calls, toDrain);
        }

        public double ownToDrain() {
            return toDrain - expectedToDrain();
        }
    }

    /**
     * What its requests lose at its callees.
     *
     * @param share of their time at the replicas; 0 while that counts as its own cost
     * @param offered the requests that would run if none waited anywhere
     * @param isMainWait whether that, and the queue which it causes, has lately been most of their wait
     * @param limited how full a deployment is that they wait for, and that can get no more replicas
     */
    public record Blocked(double share, double offered, boolean isMainWait, Callee limited) {

        public static final Blocked NONE = new Blocked(0, 0, false, Callee.HAS_ROOM);

        /** Whether it is most of their time. */
        public boolean holdsUp() {
            return share > 0.5;
        }
    }

    private Held held = Held.NONE;
    private Blocked blocked = Blocked.NONE;
    private long fullUntilMicros = Long.MIN_VALUE;
    private long busyUntilMicros = Long.MIN_VALUE;

    /** As of the latest {@link #watch}, since the integral must not change for a time that is over. */
    private Held heldSince = Held.NONE;

    private Blocked blockedSince = Blocked.NONE;
    private long watchedMicros;
    private long watchedIntegral;
    private long addedMicros;

    /** Returns whether a decision is due. */
    public boolean set(Held byCallers, Blocked byCallees) {
        boolean hasChanged = !byCallers.equals(held) || !byCallees.equals(blocked);
        held = byCallers;
        blocked = byCallees;
        return hasChanged;
    }

    public Held held() {
        return held;
    }

    /** Whether its callers are about to call, so that it needs a replica. */
    public boolean isAwaited() {
        return held.calls() >= WAKING_CALLS;
    }

    /** Whether the time of its calls says little about itself. */
    public boolean isHindered() {
        return blocked.share() > 0;
    }

    /** Whether most of the time of its calls is lost at callees right now, so that nothing may be learned from it. */
    public boolean isHeldUp() {
        return blocked.holdsUp();
    }

    /** As of the present decision. Whatever would add replicas asks this. */
    public Callee callee() {
        return watchedMicros < fullUntilMicros
                ? Callee.FULL
                : watchedMicros < busyUntilMicros ? Callee.NEARLY_FULL : Callee.HAS_ROOM;
    }

    /** Whether no reserve of its own would have saved its late requests. */
    public boolean explainsWaits() {
        return blocked.isMainWait();
    }

    /** Of so many running calls or seconds, the part that is its own cost. */
    public double own(double running) {
        return (1 - blocked.share()) * running;
    }

    /** Of so many queued and running requests, the part that is demand for its own replicas. */
    public double demand(double ongoing) {
        return isHeldUp() ? Math.min(ongoing, blocked.offered()) : own(ongoing);
    }

    /** Takes in the integral of the ongoing requests before a decision. */
    void watch(long integralMicros, long nowMicros) {
        addedMicros = integralMicros(integralMicros, nowMicros) - integralMicros;
        watchedIntegral = integralMicros;
        watchedMicros = nowMicros;
        heldSince = held;
        blockedSince = blocked;
        if (blocked.limited() == Callee.FULL) {
            fullUntilMicros = nowMicros + LIMITED_MICROS;
        } else if (isHeldUp()) {
            fullUntilMicros = Math.max(fullUntilMicros, nowMicros + HELD_UP_MICROS);
        }
        busyUntilMicros = blocked.limited() == Callee.NEARLY_FULL ? nowMicros + LIMITED_MICROS : busyUntilMicros;
    }

    /** The integral of the {@link #demand} and the held concurrency. */
    long integralMicros(long measured, long nowMicros) {
        double micros = (double) (nowMicros - watchedMicros);
        double growth = (double) (measured - watchedIntegral);
        double excused = blockedSince.holdsUp()
                ? Math.max(0, growth - blockedSince.offered() * micros)
                : blockedSince.share() * growth;
        return measured + addedMicros + Math.round(heldSince.concurrency() * micros - excused);
    }

    /** By how much that differs from the measured integral, at the present decision. */
    public long addedMicros() {
        return addedMicros;
    }
}
