package io.swell.handle.directory;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Spreads out the watches of replicas on other nodes. Akka sends them on the same connection as its heartbeats, and repeats all that are
 * not confirmed within a second, so thousands at once can make a busy node unreachable. A late watch still reports an earlier end.
 */
final class PacedWatches {

    static final Duration ROUND = Duration.ofMillis(200);
    static final int PER_ROUND = 50;

    private final Runnable timeRound;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int inRound;

    /** @param timeRound has {@link #endRound} called after {@link #ROUND} */
    PacedWatches(Runnable timeRound) {
        this.timeRound = timeRound;
    }

    void add(Runnable watch) {
        waiting.add(watch);
        begin();
    }

    void endRound() {
        inRound = 0;
        begin();
    }

    private void begin() {
        while (inRound < PER_ROUND && !waiting.isEmpty()) {
            if (inRound++ == 0) {
                timeRound.run();
            }
            waiting.remove().run();
        }
    }
}
