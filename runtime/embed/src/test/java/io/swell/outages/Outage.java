package io.swell.outages;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of three processes, and what happens to it. Each of its loads is one story.
 *
 * @param controllers nodes with that role, from the oldest on
 * @param senderHosts whether the sender's node runs actors too
 * @param remoting of each of the three
 */
record Outage(
        int number,
        Blow first,
        Optional<Blow> second,
        int controllers,
        boolean senderHosts,
        Include include,
        List<Remoting> remoting,
        List<Load> loads) {

    /**
     * One fault. A second one hits another node than the first: the sender's, or else the youngest with actors.
     *
     * @param seconds of a silence, a hang or a pause
     * @param afterSeconds from the beginning of the first
     */
    record Blow(Fault fault, Victim victim, int seconds, int afterSeconds) {

        boolean lasts() {
            return fault == Fault.SILENCE || fault == Fault.HANG || fault == Fault.PAUSE;
        }

        boolean endsNode() {
            return fault == Fault.KILL || fault == Fault.STOP;
        }

        @Override
        public String toString() {
            return (afterSeconds == 0 ? "" : afterSeconds + " s later ")
                    + fault
                    + (lasts() ? " for " + seconds + " s" : "")
                    + (fault == Fault.REPLACEMENT ? "" : " at the " + victim);
        }
    }

    enum Include {
        /** {@code swell-node.conf}. */
        NODE,
        /** {@code swell-cluster.conf}, with Akka's own timeouts and split brain resolver. */
        CLUSTER
    }

    enum Fault {
        /** All connections from and to the victim lose their next bytes, and end. */
        RESET,
        /** Their bytes wait, as in TCP. */
        SILENCE,
        /** The same for Artery's ordinary or large connections to the victim. Heartbeats pass. */
        HANG,
        /** SIGSTOP. */
        PAUSE,
        /** SIGKILL. The node is started again later. */
        KILL,
        /** SIGTERM, and SIGKILL after Kubernetes' default of 30 s. */
        STOP,
        /** A rolling update: each node stops in that way once its successor has joined. */
        REPLACEMENT
    }

    enum Victim {
        SENDER,
        ACTOR,
        CONTROLLER
    }

    /**
     * What an actor answers to each message. The group router's actors answer with one small reply instead, since Akka would drop the others.
     *
     * @param hasSerializer whether their class is bound to a serializer of Akka
     */
    record Replies(int count, int bytes, boolean hasSerializer) {

        double allBytes() {
            return (double) count * bytes;
        }

        @Override
        public String toString() {
            return count == 0
                    ? "no replies"
                    : count + " replies of " + bytes + " bytes " + (hasSerializer ? "with" : "without")
                            + " a serializer";
        }
    }

    /**
     * The messages of one story.
     *
     * @param rareBytes of every {@link #RARE}th message
     * @param backlog messages that are sent at once, just before the fault
     */
    record Load(int story, int bytes, int rareBytes, double perSecond, int millis, int backlog, Replies replies) {

        String deployment() {
            return "story-" + story;
        }

        int bytesOf(int message) {
            return message % RARE == RARE - 1 ? rareBytes : bytes;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%s bytes, %.1f/s, %d ms, backlog %d, %s",
                    bytes == rareBytes ? bytes : bytes + " and " + rareBytes,
                    perSecond,
                    millis,
                    backlog,
                    replies);
        }
    }

    static final int STORIES = 3;
    static final int MAX_REPLICAS = 10;
    static final int RARE = 20;

    private static final List<Integer> SIZES = List.of(100, 3_000, 70_000, 600_000, 5_000_000);

    /** For each side of a story, so that two CPUs carry all. */
    private static final double BYTES_PER_SECOND = 2_500_000;

    private static final List<Integer> REPLY_COUNTS = List.of(0, 1, 1, 1, 20, 4_000);
    private static final double REPLY_BYTES_OF_TURN = 15_000_000;
    private static final double REPLIES_PER_SECOND = 1_000;

    /** The replies to a backlog may take most of a node's heap. */
    private static final double BACKLOG_REPLY_BYTES = 400_000_000;

    private static final double BACKLOG_REPLIES = 50_000;
    private static final double BACKLOG_BYTES = 30_000_000;
    private static final int BACKLOG_MILLIS = 15_000;

    /** The same outage for a seed and a number. Each pair of fault and victim comes once before any comes twice. */
    static Outage draw(long seed, int number) {
        int pairs = Fault.values().length * Victim.values().length;
        List<Integer> order = IntStream.range(0, pairs).boxed().collect(Collectors.toList());
        Collections.shuffle(order, new Random(seed + number / pairs));
        int pair = order.get(number % pairs);
        SplittableRandom random = new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
        Blow first = new Blow(
                Fault.values()[pair / Victim.values().length],
                Victim.values()[pair % Victim.values().length],
                random.nextInt(3, 11),
                0);
        Include include = random.nextBoolean() ? Include.NODE : Include.CLUSTER;
        boolean differs = random.nextBoolean();
        return new Outage(
                number,
                first,
                first.fault() != Fault.REPLACEMENT && random.nextBoolean()
                        ? Optional.of(after(first, random))
                        : Optional.empty(),
                random.nextInt(3) == 0 ? 1 : 3,
                random.nextBoolean(),
                include,
                IntStream.range(0, 3)
                        .mapToObj(node -> differs ? Remoting.draw(random) : Remoting.of(include))
                        .toList(),
                IntStream.range(0, STORIES)
                        .mapToObj(i -> load(STORIES * number + i, random))
                        .toList());
    }

    /** A node with actors must remain, and no resolver lets one node of three survive two kills. */
    private static Blow after(Blow first, SplittableRandom random) {
        Fault fault = Fault.values()[random.nextInt(List.of(Fault.values()).indexOf(Fault.REPLACEMENT))];
        fault = fault == Fault.KILL && first.fault() == Fault.KILL ? Fault.STOP : fault;
        Blow drawn = new Blow(fault, Victim.ACTOR, random.nextInt(3, 11), random.nextInt(1, 4));
        boolean hitsSender =
                first.victim() != Victim.SENDER && (random.nextBoolean() || (first.endsNode() && drawn.endsNode()));
        return hitsSender ? new Blow(fault, Victim.SENDER, drawn.seconds(), drawn.afterSeconds()) : drawn;
    }

    private static Load load(int story, SplittableRandom random) {
        int one = SIZES.get(random.nextInt(SIZES.size()));
        int other = random.nextBoolean() ? one : SIZES.get(random.nextInt(SIZES.size()));
        int bytes = Math.min(one, other);
        int rareBytes = Math.max(one, other);
        double mean = bytes + (double) (rareBytes - bytes) / RARE;
        Replies replies = replies(random);
        double longest = least(
                1_000,
                BACKLOG_BYTES / mean,
                BACKLOG_REPLY_BYTES / replies.allBytes(),
                BACKLOG_REPLIES / replies.count());
        int backlog = random.nextInt(3) == 0 ? (int) Math.max(12, longest) : 0;
        int millis = backlog == 0 ? random.nextInt(50) : Math.min(2_000, BACKLOG_MILLIS * MAX_REPLICAS / backlog);
        double perSecond = least(
                20,
                BYTES_PER_SECOND / (mean + replies.allBytes()),
                REPLIES_PER_SECOND / replies.count(),
                0.2 * MAX_REPLICAS * 1_000 / Math.max(1, millis));
        return new Load(story, bytes, rareBytes, perSecond, millis, backlog, replies);
    }

    private static Replies replies(SplittableRandom random) {
        int count = REPLY_COUNTS.get(random.nextInt(REPLY_COUNTS.size()));
        List<Integer> sizes = SIZES.stream()
                .filter(bytes -> (double) count * bytes <= REPLY_BYTES_OF_TURN)
                .toList();
        return new Replies(count, sizes.get(random.nextInt(sizes.size())), random.nextBoolean());
    }

    private static double least(double... limits) {
        return DoubleStream.of(limits).min().orElseThrow();
    }

    List<Blow> blows() {
        return Stream.concat(Stream.of(first), second.stream()).toList();
    }

    @Override
    public String toString() {
        return (blows().stream().map(Blow::toString).collect(Collectors.joining(", ")) + ", controllers=" + controllers
                        + ", sender-hosts=" + senderHosts + ", swell-" + include + ".conf, remoting="
                        + (remoting.stream().allMatch(Remoting.of(include)::equals) ? "usual" : remoting))
                .toLowerCase(Locale.ROOT);
    }
}
