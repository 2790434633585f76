package io.swell.controller.load.account;

import io.swell.shared.load.HoldUp;

/** What the routers of a deployment have lately said about their links and their oldest messages. One thread only. */
public final class HoldUps {

    /** Routers repeat what lasts every second, and a report may take as long again. */
    private static final long FRESH_MICROS = 3_000_000;

    /** The status counts late messages for so long, and a fault leaves a backlog. */
    private static final long BLAMED_MICROS = 20_000_000;

    private long faultMicros = Long.MIN_VALUE / 2;
    private boolean wasLateBefore;
    private double waitSeconds;
    private long waitMicros = Long.MIN_VALUE / 2;

    /** @param isLate whether messages have been late for a while */
    void take(HoldUp news, boolean isLate, long nowMicros) {
        if (news.byLink()) {
            wasLateBefore = nowMicros - faultMicros > BLAMED_MICROS ? isLate : wasLateBefore;
            faultMicros = nowMicros;
        }
        if (news.longestWaitMillis() / 1e3 >= longestWaitSeconds(nowMicros)) {
            waitSeconds = news.longestWaitMillis() / 1e3;
            waitMicros = nowMicros;
        }
    }

    /** Whether a link explains the present waits. A fault that is over does not explain those that began before it. */
    public boolean blamesLink(long nowMicros) {
        return nowMicros - faultMicros <= (wasLateBefore ? FRESH_MICROS : BLAMED_MICROS);
    }

    /** 0 unless a router has just reported one. */
    public double longestWaitSeconds(long nowMicros) {
        return nowMicros - waitMicros <= FRESH_MICROS ? waitSeconds : 0;
    }
}
