package io.swell.stories;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** Sends a story's load to one side. The clock must have a single thread, so that messages leave in the order of their numbers. */
final class Sender {

    /** A caller waits so long beyond a message's work, as an ask would, and then sends its next one. */
    private static final double TIMEOUT_SECONDS = 3;

    private final Side side;
    private final IntConsumer router;
    private final ScheduledExecutorService clock;

    Sender(Side side, IntConsumer router, ScheduledExecutorService clock) {
        this.side = side;
        this.router = router;
        this.clock = clock;
    }

    void start() {
        side.ledger.start();
        if (side.story.load().shape() instanceof Shape.Callers callers) {
            for (int caller = 0; caller < callers.count(); caller++) {
                clock.execute(this::call);
            }
        } else {
            for (Story.Arrival arrival : side.arrivals) {
                var _ = clock.schedule(
                        () -> router.accept(side.ledger.send()),
                        nanos(arrival.at() - side.ledger.now()),
                        TimeUnit.NANOSECONDS);
            }
        }
    }

    /** Callers who get slow answers do not send all their messages. */
    boolean hasEnded() {
        return side.ledger.sent() == side.arrivals.size()
                || (side.story.load().shape() instanceof Shape.Callers
                        && side.ledger.now() > side.story.load().seconds());
    }

    private void call() {
        if (hasEnded()) {
            return;
        }
        int number = side.ledger.send();
        var _ = side.ledger
                .whenDone(number)
                .completeOnTimeout(
                        false, nanos(side.arrivals.get(number).work() + TIMEOUT_SECONDS), TimeUnit.NANOSECONDS)
                .thenRunAsync(this::call, clock);
        router.accept(number);
    }

    private static long nanos(double seconds) {
        return (long) (seconds * 1e9);
    }
}
