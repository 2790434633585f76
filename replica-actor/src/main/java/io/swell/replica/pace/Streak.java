package io.swell.replica.pace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bad outcomes in a row of one actor. They make it suspect once chance does not explain them. Times are in nanoseconds. */
final class Streak {

    private static final double UNLIKELY = 2e-5;

    /** A suspect gets few messages, and so few chances to clear itself. After this time, it takes one more bad outcome. */
    private static final long MEMORY_NANOS = 20_000_000_000L;

    private static final int MOST_WITHHELD = 64;

    /** How often about the latest 200 outcomes were bad, among sound actors. */
    static final class Odds {
        private static final int MEMORY = 200;

        private double share;
        private int samples;
        private boolean hasSeenBad;

        /** Begins as if it had seen so many samples with this share. */
        Odds(double share, int samples) {
            this.share = share;
            this.samples = samples;
        }

        void add(boolean isBad) {
            hasSeenBad |= isBad;
            samples = Math.min(MEMORY, samples + 1);
            share = Math.max(1e-6, share + ((isBad ? 1 : 0) - share) / samples); // subnormal numbers are slow
        }

        /** Until then, its share is only what is left of the first guess. */
        boolean hasSeenBad() {
            return hasSeenBad;
        }

        double share() {
            return share;
        }
    }

    private final double leastShare;
    private final List<Odds> withheld = new ArrayList<>(0);
    private double chance = 1;
    private long length;
    private @Nullable Odds odds;
    private long firstNanos;
    private long latestNanos;

    /** @param shortest streak that can make an actor suspect */
    Streak(int shortest) {
        this.leastShare = Math.pow(UNLIKELY / 2, 1.0 / shortest);
    }

    /** A suspect's bad outcomes do not become usual. */
    void add(boolean isBad, Odds usual, long nowNanos) {
        if (count(isBad, usual, nowNanos)) {
            usual.add(isBad);
        }
    }

    /**
     * The same, but bad outcomes become usual only once a good one has followed them. Otherwise actors that begin to fail together would
     * each take the others' failures for usual.
     */
    void addAlone(boolean isBad, Odds usual, long nowNanos) {
        if (count(isBad, usual, nowNanos) && isBad && withheld.size() < MOST_WITHHELD) {
            withheld.add(usual);
        } else if (!isBad) {
            withheld.forEach(it -> it.add(true));
            withheld.clear();
            usual.add(false);
        }
    }

    /** Returns false for a suspect's bad outcome. */
    private boolean count(boolean isBad, Odds usual, long nowNanos) {
        if (!isBad) {
            chance = 1;
            return true;
        }
        firstNanos = chance == 1 ? nowNanos : firstNanos;
        latestNanos = nowNanos;
        length = chance == 1 ? 1 : length + 1;
        odds = usual;
        boolean isChance = chance > UNLIKELY;
        chance *= isChance ? Math.max(leastShare, usual.share()) : 1;
        return isChance;
    }

    void end() {
        chance = 1;
    }

    boolean isSuspect(long nowNanos) {
        return chance <= UNLIKELY && nowNanos - latestNanos < MEMORY_NANOS;
    }

    /** Whether the odds that others have shown since then explain the streak. */
    boolean hasBecomeUsual() {
        return odds != null && Math.pow(odds.share(), (double) length) > UNLIKELY;
    }

    /** The time from its first to its latest outcome; 0 while chance explains them. */
    long suspectNanos() {
        return chance <= UNLIKELY ? latestNanos - firstNanos : 0;
    }
}
