package io.swell.stories;

import io.swell.stories.Story.Arrival;
import io.swell.stories.Story.Work;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * What a story's load needs, by calculation: {@link Story#MAX_REPLICAS} actors take its messages from one queue, and nothing goes
 * wrong. Waits and a handle's replicas are judged against this, since a batch waits behind any router, and a burst needs many actors.
 */
final class IdealPool {

    /** A message may wait this many times as long as here, and the goal's time on top. */
    private static final double SLOWER = 1.1;

    /** A handle's replica may stay so long after it was last needed. */
    private static final int KEPT_SECONDS = 30;

    /** One for a message that comes while all are busy, and one in place of an actor in trouble. */
    private static final int SPARE_ACTORS = 2;

    private final Story story;
    private final List<Arrival> arrivals;
    private final double[] beginsAt;

    /** How many actors work once a message has begun. */
    private final int[] actors;

    IdealPool(Story story) {
        this.story = story;
        this.arrivals = story.arrivals();
        this.beginsAt = new double[arrivals.size()];
        this.actors = new int[arrivals.size()];
        int atOnce = story.kind().work() == Work.FUTURE
                ? arrivals.size()
                : story.kind().work().atOnce();
        PriorityQueue<Double> ends = new PriorityQueue<>();
        double now = 0;
        for (int number = 0; number < arrivals.size(); number++) {
            now = Math.max(now, arrivals.get(number).at());
            while (!ends.isEmpty() && (ends.element() <= now || ends.size() == Story.MAX_REPLICAS * atOnce)) {
                now = Math.max(now, ends.remove());
            }
            ends.add(now + arrivals.get(number).work());
            beginsAt[number] = now;
            actors[number] = (ends.size() + atOnce - 1) / atOnce;
        }
    }

    double beginsAt(int number) {
        return beginsAt[number];
    }

    double allowedWait(int number) {
        return Ledger.LATE_SECONDS
                + SLOWER * (beginsAt[number] - arrivals.get(number).at());
    }

    /** For the time of the load. Each second allows the most actors that were needed lately, and the spare ones. */
    int allowedReplicaSeconds() {
        return IntStream.range(0, (int) story.load().seconds())
                .map(second -> SPARE_ACTORS + mostNeeded(second - KEPT_SECONDS, second + 1))
                .sum();
    }

    private int mostNeeded(double from, double to) {
        boolean needsAll =
                switch (story.trouble()) {
                    case PARTNER_STALLS, PARTNER_FAILS -> from < story.calmFrom() && story.troubleAt() < to;
                    case DOWNSCALE -> from < story.calmFrom();
                    default -> false;
                };
        return needsAll
                ? Story.MAX_REPLICAS
                : IntStream.range(0, actors.length)
                        .filter(number -> beginsAt[number] < to
                                && beginsAt[number] + arrivals.get(number).work() > from)
                        .map(number -> actors[number])
                        .reduce(1, Math::max);
    }
}
