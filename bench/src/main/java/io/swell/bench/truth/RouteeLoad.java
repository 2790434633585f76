package io.swell.bench.truth;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The calls of one row. They arrive at random times, which are the same in each run. */
record RouteeLoad(PlainActors routee, Shape shape) {

    enum Shape {
        STEADY,
        STEP
    }

    /** The time before the step. It is not judged, since a steady load also begins with one replica. */
    static final int LEAD_SECONDS = 20;

    static final int JUDGED_SECONDS = 50;

    private static final int STEP_FACTOR = 25;

    static Stream<RouteeLoad> all() {
        return Stream.of(PlainActors.values())
                .flatMap(routee -> Stream.of(Shape.values()).map(shape -> new RouteeLoad(routee, shape)));
    }

    String name() {
        return Truth.word(routee) + "/" + Truth.word(shape);
    }

    PlainActors.Demand demand() {
        return shape == Shape.STEP ? routee.peak : routee.steady;
    }

    /** In milliseconds from the beginning. */
    List<Integer> arrivals() {
        double rate = demand().perSecond();
        double before = shape == Shape.STEP ? rate / STEP_FACTOR : rate;
        Random random = new Random(1);
        return Stream.concat(draw(random, before, 0, LEAD_SECONDS), draw(random, rate, LEAD_SECONDS, JUDGED_SECONDS))
                .toList();
    }

    static Stream<Integer> draw(Random random, double perSecond, int fromSecond, int seconds) {
        return random.ints(Math.round(perSecond * seconds), 1_000 * fromSecond, 1_000 * (fromSecond + seconds))
                .boxed();
    }
}
