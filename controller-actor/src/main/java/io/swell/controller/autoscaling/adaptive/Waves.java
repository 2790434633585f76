package io.swell.controller.autoscaling.adaptive;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleToIntFunction;

/**
 * Remembers the waves of the last hour, short bursts included, and tells which height the load has reached twice. A wave lasts from a
 * rise by half until a fall by a third, or for an hour after its peak, so a staircase is one wave. Only a wave that would make requests late before new replicas
 * run needs any kept for it. Heights are in replicas, and times in seconds.
 */
final class Waves {

    private static final double MEMORY_SECONDS = 3_600;
    private static final double RISE = 1.5;

    /** The load must stay low for so long to end a wave. */
    private static final double PART_SECONDS = 30;

    /** A wave is expected again for twice its last pause, but one short pause says little about the next. */
    private static final double SHORTEST_WAIT_SECONDS = 1_200;

    /** Bounds the saved state. The lowest wave is forgotten first. */
    private static final int MOST = 8;

    /** Of each wave. */
    static final int SAVED_BYTES = 24;

    /**
     * @param repeated the part of its height that an earlier wave has reached too, and that is expected again {@code until} then
     * @param rate requests per second of that part
     * @param replicas for that part. They are fixed, since they would flap with the present cost of a request
     */
    record Wave(double at, double height, double repeated, double rate, int replicas, double until) {
        static final Wave NONE = new Wave(0, 0, 0, 0, 0, 0);
    }

    private final DoubleToIntFunction replicasFor;
    private final List<Wave> past = new ArrayList<>();
    private Wave open = Wave.NONE;
    private double trough;
    private Need highestOfPart = Need.NONE;
    private double partEnds;

    /** The fewest replicas that this and the previous period needed with a full reserve. So many could be running without any hold. */
    private int fewest;

    private int fewestBefore;
    private double periodEnds;

    /** The work that those replicas would have left waiting, in replica-seconds. */
    private double backlog;

    private double observedAt;
    private boolean isSudden;

    /** The most requests per second of the open wave; 0 if unknown. */
    private double openRate;

    Waves(DoubleToIntFunction replicasFor) {
        this.replicasFor = replicasFor;
    }

    /** @param waitSeconds after which a request is late */
    void observe(double now, Need need, double startSeconds, double waitSeconds) {
        int ready = Math.min(fewest, fewestBefore);
        backlog = ready == 0 ? 0 : Math.max(0, backlog + (need.load() - ready) * Math.min(1, now - observedAt));
        observedAt = now;
        isSudden |= backlog > ready * waitSeconds;
        int replicas = Math.max(need.replicas(), replicasFor.applyAsInt(need.load() + need.rise()));
        fewest = Math.min(fewest, replicas);
        if (now > periodEnds) {
            periodEnds = now + startSeconds * 2 / 3; // the two periods then cover one start on average
            fewestBefore = fewest;
            fewest = replicas;
        }
        highestOfPart = need.load() > highestOfPart.load() ? need : highestOfPart;
        if (now >= partEnds) {
            endPart(now, highestOfPart.load());
        }
    }

    private void endPart(double now, double partHeight) {
        past.removeIf(wave -> wave.at < now - MEMORY_SECONDS);
        // Code that warms up lowers the load too, between the stages of one rise.
        boolean isOnlyCheaper = openRate > 0 && highestOfPart.rate() > openRate / RISE && hasBegun(partHeight);
        boolean hasBecomeUsual = open.height > 0 && open.at < now - MEMORY_SECONDS;
        if ((RISE * partHeight < open.height && !isOnlyCheaper) || hasBecomeUsual) {
            if (past.size() == MOST) {
                past.stream().min(Comparator.comparingDouble(Wave::height)).ifPresent(past::remove);
            }
            past.add(open);
            open = Wave.NONE;
            trough = partHeight;
            backlog = 0;
            isSudden = false;
        } else if (partHeight > open.height && hasBegun(partHeight)) {
            open = wave(now, partHeight);
        }
        openRate = open.height > 0 ? Math.max(openRate, highestOfPart.rate()) : 0;
        trough = Math.min(trough, partHeight);
        highestOfPart = Need.NONE;
        partEnds = now + PART_SECONDS;
    }

    private Wave wave(double now, double height) {
        double repeated = isSudden ? Math.min(height, highest()) : 0;
        double pause = 0;
        for (Wave wave : past) {
            pause = RISE * wave.height >= repeated ? now - wave.at : pause;
        }
        return new Wave(
                now,
                height,
                repeated,
                highestOfPart.rate() * repeated / height,
                replicasFor.applyAsInt(repeated),
                now + Math.clamp(2 * pause, SHORTEST_WAIT_SECONDS, MEMORY_SECONDS));
    }

    boolean hasBegun(double load) {
        return load > RISE * trough;
    }

    /** The height of the highest wave that is over. */
    double highest() {
        double highest = 0;
        for (Wave wave : past) {
            highest = Math.max(highest, wave.height);
        }
        return highest;
    }

    /** The highest wave that is expected again. */
    Wave expected(double now) {
        Wave expected = open.until > now ? open : Wave.NONE;
        for (Wave wave : past) {
            boolean isAhead = wave.replicas == expected.replicas
                    ? wave.until > expected.until
                    : wave.replicas > expected.replicas;
            expected = wave.until > now && isAhead ? wave : expected;
        }
        return expected;
    }

    /** Times are saved relative to the present, since a float cannot count the seconds of a year. */
    void save(ByteBuffer out, double now) {
        out.putFloat((float) trough);
        List<Wave> all = new ArrayList<>(past);
        all.add(open);
        for (Wave wave : all) {
            out.putFloat((float) (wave.at - now)).putFloat((float) wave.height);
            out.putFloat((float) wave.repeated)
                    .putFloat((float) wave.rate)
                    .putInt(wave.replicas)
                    .putFloat((float) (wave.until - now));
        }
    }

    void restore(ByteBuffer in, double now) {
        trough = in.getFloat();
        while (in.hasRemaining()) {
            past.add(new Wave(
                    now + in.getFloat(),
                    in.getFloat(),
                    in.getFloat(),
                    in.getFloat(),
                    in.getInt(),
                    now + in.getFloat()));
        }
        open = past.remove(past.size() - 1);
        partEnds = now + PART_SECONDS;
    }
}
