package io.swell.stories;

import io.swell.stories.Story.Arrival;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Work;
import java.util.List;
import java.util.PriorityQueue;

/**
 * What a story's load needs, by calculation: {@link Story#MAX_REPLICAS} actors take its messages from one queue, and nothing goes
 * wrong. Waits are judged against this, since a batch waits behind any router.
 */
final class IdealPool {

    /** A message may wait this many times as long as here, and the goal's time on top. */
    private static final double SLOWER = 1.1;

    private final List<Arrival> arrivals;
    private final double[] beginsAt;

    /** In any pool, a job can just miss one write, and then wait for its batch to fill. */
    private final double waitForBatch;

    IdealPool(Story story) {
        this.arrivals = story.arrivals();
        this.beginsAt = new double[arrivals.size()];
        this.waitForBatch =
                story.kind().work().writesBatches() ? story.load().meanWork() + Story.LINGER.toMillis() / 1e3 : 0;
        int atOnce = atOnce(story.kind());
        PriorityQueue<Double> ends = new PriorityQueue<>();
        double now = 0;
        for (int number = 0; number < arrivals.size(); number++) {
            now = Math.max(now, arrivals.get(number).at());
            while (!ends.isEmpty() && (ends.element() <= now || ends.size() == atOnce)) {
                now = Math.max(now, ends.remove());
            }
            ends.add(now + arrivals.get(number).work());
            beginsAt[number] = now;
        }
    }

    private static int atOnce(Kind kind) {
        int ofActors = kind.work() == Work.FUTURE
                ? Integer.MAX_VALUE
                : Story.MAX_REPLICAS * kind.work().atOnce();
        return kind.hasDatabase() ? Math.min(ofActors, kind.connections()) : ofActors;
    }

    double beginsAt(int number) {
        return beginsAt[number];
    }

    double allowedWait(int number) {
        return Ledger.LATE_SECONDS
                + waitForBatch
                + SLOWER * (beginsAt[number] - arrivals.get(number).at());
    }
}
