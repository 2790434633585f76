package io.swell.bench.routers;

import java.util.SplittableRandom;

/** The keys of a lane's messages, by their numbers. */
final class LaneKeys {

    private static final int KEYS = 100;

    private LaneKeys() {}

    /** As customers are: the share of a key falls about with its rank, and the first has 15 %. */
    static String uneven(int number) {
        return "key " + (int) Math.pow(KEYS + 1, new SplittableRandom(number).nextDouble());
    }
}
