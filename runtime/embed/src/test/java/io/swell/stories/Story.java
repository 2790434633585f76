package io.swell.stories;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * An ordinary actor, its load, and what goes wrong. Times are in seconds from the start, here and in the whole package.
 *
 * @param seed of the arrivals and the sizes of the messages
 */
record Story(int number, long seed, Caller caller, Kind kind, Load load, Trouble trouble, double troubleAt) {

    enum Caller {
        ROUTER,
        HANDLE
    }

    enum Api {
        TYPED,
        CLASSIC
    }

    enum Supervisor {
        NONE,
        RESTART,
        RESUME,
        BACK_OFF
    }

    enum Work {
        RECEIVE,
        /** Any number at once, piped to the actor. */
        FUTURE,
        /** One future at a time. */
        STASH,
        CHILDREN
    }

    enum Replies {
        ALL,
        /** All messages could get a reply, and half do. */
        SOME,
        /** Half of the messages are of a class without replies. */
        ONE_CLASS,
        NONE
    }

    enum Origin {
        THIS_NODE,
        OTHER_NODE
    }

    enum Sizes {
        EVEN,
        /** One message in 50 takes 20 times the mean. */
        UNEVEN,
        /** Nine messages in ten take no time. */
        CACHED
    }

    enum Trouble {
        NONE,
        EXCEPTION,
        /** One actor throws at every message from then on, also after a restart. */
        BROKEN_ACTOR,
        ERROR,
        /** One message takes {@link Story#TROUBLE_SECONDS}. */
        BLOCK,
        /** The work of one message never ends. */
        HANG,
        STOPS_ITSELF,
        /** No new work ends for {@link Story#TROUBLE_SECONDS}. */
        PARTNER_STALLS,
        /** All actors throw for {@link Story#TROUBLE_SECONDS}. */
        PARTNER_FAILS,
        /** An operator halves the replicas. The control keeps its routees, since a downscale should cost nothing. */
        DOWNSCALE
    }

    record Kind(Api api, Supervisor supervisor, Work work, Replies replies, Origin origin) {}

    /**
     * The messages, and how many actors take them.
     *
     * @param routees of the control
     */
    record Load(int messages, double seconds, double meanWork, Sizes sizes, int routees, int minReplicas) {}

    /** One message, which both sides get. */
    record Arrival(double at, double work, boolean isAnswered) {}

    static final double TROUBLE_SECONDS = 5;
    static final Duration BACK_OFF = Duration.ofSeconds(3);
    static final int CHILDREN = 2;

    /** Two points are 16 of them, and about 250 or more come late enough for their waits to be judged. */
    private static final int MESSAGES = 800;

    private static final double SECONDS = 50;

    /** The same story for a seed and a number, whichever others are drawn. */
    static Story draw(long seed, int number) {
        SplittableRandom random = new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
        Kind kind = new Kind(
                any(random, Api.values()),
                any(random, Supervisor.values()),
                any(random, Work.values()),
                any(random, Replies.values()),
                any(random, Origin.values()));
        double busyActors = random.nextDouble(0.3, 4);
        double meanWork = busyActors * (kind.work() == Work.CHILDREN ? CHILDREN : 1) * SECONDS / MESSAGES;
        int routees = Math.max(4, (int) Math.ceil(2.5 * busyActors));
        Load load = new Load(MESSAGES, SECONDS, meanWork, random.nextBoolean() ? Sizes.EVEN : Sizes.UNEVEN, routees, 1);
        return new Story(
                number,
                random.nextLong(),
                Caller.ROUTER,
                kind,
                load,
                any(random, Trouble.values()),
                random.nextInt(4, 10));
    }

    /** Its first fifth. */
    Story shortened() {
        Load part = new Load(
                load.messages() / 5,
                load.seconds() / 5,
                load.meanWork(),
                load.sizes(),
                load.routees(),
                load.minReplicas());
        return new Story(number, seed, caller, kind, part, trouble, troubleAt);
    }

    private static <T> T any(SplittableRandom random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    List<Arrival> arrivals() {
        SplittableRandom random = new SplittableRandom(seed);
        return random.split()
                .doubles(load.messages(), 0, load.seconds())
                .sorted()
                .mapToObj(at -> new Arrival(at, load.meanWork() * size(random), isAnswered(random)))
                .toList();
    }

    private double size(SplittableRandom random) {
        return switch (load.sizes()) {
            case EVEN -> 1;
            case UNEVEN -> random.nextInt(50) == 0 ? 20 : 30.0 / 49;
            case CACHED -> random.nextInt(10) == 0 ? 10 : 0;
        };
    }

    private boolean isAnswered(SplittableRandom random) {
        return switch (kind.replies()) {
            case ALL -> true;
            case SOME, ONE_CLASS -> random.nextBoolean();
            case NONE -> false;
        };
    }

    /** When the last thing is done to the actors. */
    double calmFrom() {
        return switch (trouble) {
            case NONE -> 0;
            case PARTNER_STALLS, PARTNER_FAILS, DOWNSCALE -> troubleAt + TROUBLE_SECONDS;
            default -> troubleAt;
        };
    }

    String deployment() {
        return "story-" + number;
    }

    @Override
    public String toString() {
        return "story %d: %s %s supervisor=%s work=%s %s %.0fms %.0f/s replies=%s from=%s trouble=%s@%.0fs"
                .formatted(
                        number,
                        kind.api(),
                        caller,
                        kind.supervisor(),
                        kind.work(),
                        load.sizes(),
                        load.meanWork() * 1000,
                        load.messages() / load.seconds(),
                        kind.replies(),
                        kind.origin(),
                        trouble,
                        troubleAt)
                .toLowerCase(Locale.ROOT);
    }
}
