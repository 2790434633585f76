package io.swell.stories;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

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
        CHILDREN,
        /** One future at a time. The other jobs wait in a queue that is a field of the actor. */
        OWN_QUEUE,
        /** One future at a time writes a batch: when it is full, or after {@link Story#LINGER}. The actor goes on collecting. */
        BATCHES,
        /** The same, but the actor stashes its jobs while it writes. */
        STASHED_BATCHES;

        /** How many messages count as one busy actor. */
        int atOnce() {
            return writesBatches() ? Story.BATCH : this == CHILDREN ? Story.CHILDREN : 1;
        }

        boolean writesBatches() {
            return this == BATCHES || this == STASHED_BATCHES;
        }

        boolean stashes() {
            return this == STASH || this == STASHED_BATCHES;
        }
    }

    enum Mailbox {
        DEFAULT,
        /** Results come before jobs. It knows only the actor's own messages. */
        PRIORITY,
        /** Drops what does not fit. */
        BOUNDED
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
        /** Nine messages in ten are answered at once, within the actor's turn. */
        CACHED,
        /** Half of the messages are rejected at once, with an error as their reply. */
        INVALID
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

    /** Beside its work, the actor may write a row for each message. These ways are safe in a pool, whose actors never stop. */
    enum Rows {
        NONE,
        /** Written at {@link Story#BUFFERED_ROWS}, or {@link Story#ROW_DELAY} after the first. */
        BUFFER,
        /** Each is written by a timer of its own, after {@link Story#ROW_DELAY}. */
        TIMER,
        /** Written at once to a sink that all actors share, and that each closes when it stops. */
        SINK,
        /** Each is written by a child of its own, which takes {@link Story#ROW_DELAY} and does not reply. */
        CHILD
    }

    /**
     * How the actor is written, and what it calls.
     *
     * @param connections of the {@link Database} in which all actors do their work; 0 for none
     */
    record Kind(
            Api api,
            Supervisor supervisor,
            Work work,
            Replies replies,
            Origin origin,
            Mailbox mailbox,
            Rows rows,
            int connections) {
        Kind(Api api, Supervisor supervisor, Work work, Replies replies, Origin origin) {
            this(api, supervisor, work, replies, origin, Mailbox.DEFAULT, Rows.NONE, 0);
        }

        boolean hasDatabase() {
            return connections > 0;
        }
    }

    /**
     * The messages, and how many actors take them.
     *
     * @param routees of the control
     */
    record Load(Shape shape, int messages, double seconds, double meanWork, Sizes sizes, int routees, int minReplicas) {
        Load(int messages, double seconds, double meanWork, Sizes sizes, int routees, int minReplicas) {
            this(new Shape.Steady(), messages, seconds, meanWork, sizes, routees, minReplicas);
        }
    }

    /** One message, which both sides get. */
    record Arrival(double at, double work, boolean isAnswered) {}

    static final double TROUBLE_SECONDS = 5;
    static final Duration BACK_OFF = Duration.ofSeconds(3);
    static final int CHILDREN = 2;
    static final int MAX_REPLICAS = 10;
    static final int BUFFERED_ROWS = 100;
    static final int BATCH = 10;

    /** How long the first job of a batch waits for more. It is within the goal. */
    static final Duration LINGER = Duration.ofMillis(300);

    /** Longer than the 30 s for which a handle keeps an idle replica. */
    static final Duration ROW_DELAY = Duration.ofSeconds(45);

    /** Each call needs a response of its class, and a handle's replicas must bear being stopped. */
    boolean suitsAHandle() {
        return kind.replies() == Replies.ALL && load.sizes() != Sizes.INVALID && kind.rows() == Rows.NONE;
    }

    Story behind(Caller other, int newNumber) {
        return new Story(newNumber, seed, other, kind, load, trouble, troubleAt);
    }

    Story with(Load other) {
        return new Story(number, seed, caller, kind, other, trouble, troubleAt);
    }

    /** With {@code min-replicas = max-replicas}. */
    Story fixed() {
        return with(new Load(
                load.shape(),
                load.messages(),
                load.seconds(),
                load.meanWork(),
                load.sizes(),
                load.routees(),
                MAX_REPLICAS));
    }

    List<Arrival> arrivals() {
        SplittableRandom random = new SplittableRandom(seed);
        SplittableRandom ofTimes = random.split();
        double[] work = new double[load.messages()];
        boolean[] isAnswered = new boolean[work.length];
        for (int i = 0; i < work.length; i++) {
            work[i] = load.meanWork() * size(random);
            isAnswered[i] = isAnswered(random);
        }
        double[] times =
                load.shape().times(ofTimes, work, load.seconds()).sorted().toArray();
        return IntStream.range(0, work.length)
                .filter(i -> times[i] < load.seconds())
                .mapToObj(i -> new Arrival(times[i], work[i], isAnswered[i]))
                .toList();
    }

    private double size(SplittableRandom random) {
        return switch (load.sizes()) {
            case EVEN -> 1;
            case UNEVEN -> random.nextInt(50) == 0 ? 20 : 30.0 / 49;
            case CACHED -> random.nextInt(10) == 0 ? 10 : 0;
            case INVALID -> random.nextBoolean() ? 2 : 0;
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
        return "story %d: %s %s supervisor=%s work=%s%s mailbox=%s rows=%s %s %d messages in %.0fs, %s %.0fms min-replicas=%d replies=%s from=%s trouble=%s@%.0fs"
                .formatted(
                        number,
                        kind.api(),
                        caller,
                        kind.supervisor(),
                        kind.work(),
                        kind.hasDatabase() ? " database=" + kind.connections() : "",
                        kind.mailbox(),
                        kind.rows(),
                        load.shape(),
                        load.messages(),
                        load.seconds(),
                        load.sizes(),
                        load.meanWork() * 1000,
                        load.minReplicas(),
                        kind.replies(),
                        kind.origin(),
                        trouble,
                        troubleAt)
                .toLowerCase(Locale.ROOT);
    }
}
