package io.swell.bench.batches;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Draws one batch from a seed and its number. Kind, size, time and way are dealt from shuffled decks, so that a few batches have all
 * of them.
 */
final class Drawing {

    enum Kind {
        COMPUTING,
        LONG,
        MIXED,
        WAITING,
        HEAP
    }

    enum Time {
        FIRST_SECOND,
        LATER,
        REPEATED,
        ON_STEADY_LOAD
    }

    /** The work of a round, in seconds of one node. */
    private enum Size {
        SMALL(4, 12),
        MEDIUM(30, 70),
        LARGE(110, 180);

        private final double least;
        private final double most;

        Size(double least, double most) {
            this.least = least;
            this.most = most;
        }
    }

    private static final List<Kind> KINDS =
            List.of(Kind.COMPUTING, Kind.COMPUTING, Kind.LONG, Kind.MIXED, Kind.WAITING, Kind.HEAP);
    private static final List<Size> SIZES = List.of(Size.SMALL, Size.MEDIUM, Size.MEDIUM, Size.MEDIUM, Size.LARGE);
    private static final List<JobWay> WAYS = List.of(JobWay.ROUTER, JobWay.ROUTER, JobWay.HANDLE, JobWay.SERVICE);

    /** The share of a node that the load beneath a batch uses. */
    private static final double STEADY_SHARE = 0.3;

    /** Before a later batch, a program has had a job this often, in seconds. */
    private static final double QUIET_GAP = 4;

    /** Collecting a heavy job's heap takes 50 to 100 ms of CPU time. With a shorter wait, that would limit a node before its heap does. */
    private static final double HEAP_WAIT = 4;

    private final long seed;
    private final int number;
    private final SplittableRandom random;

    private Drawing(long seed, int number) {
        this.seed = seed;
        this.number = number;
        this.random = new SplittableRandom(mixed(seed, 0, number));
    }

    /** @param number from 1 */
    static BenchBatch batch(long seed, int number) {
        return new Drawing(seed, number).draw();
    }

    private BenchBatch draw() {
        Kind kind = deal(1, KINDS);
        Time time = deal(2, List.of(Time.values()));
        Size dealt = deal(3, SIZES);
        Size size = time == Time.REPEATED && dealt == Size.LARGE ? Size.MEDIUM : dealt; // to keep the bench short
        Job job = job(kind);
        int count = count(kind, job, random.nextDouble(size.least, size.most));
        double later = BenchBatch.LATER_SECONDS;
        List<Double> rounds = switch (time) {
            case FIRST_SECOND -> List.of(0.0);
            case LATER, ON_STEADY_LOAD -> List.of(later);
            case REPEATED -> List.of(later, later + random.nextInt(50, 80));
        };
        List<Job> jobs = new ArrayList<>(beneath(time, kind, job));
        rounds.forEach(round -> jobs.addAll(Collections.nCopies(count, job.sentAt(round))));
        String words = String.format(
                Locale.ROOT,
                "%d x %s s %s, %s",
                count,
                BigDecimal.valueOf(Math.round(10 * job.seconds(Platform.CPU)), 1)
                        .stripTrailingZeros()
                        .toPlainString(),
                kind == Kind.HEAP ? job.heapMib() + " MiB" : inWords(kind),
                inWords(time));
        return new BenchBatch(Integer.toString(number), words, deal(4, WAYS), BenchBatch.USUAL_WAIT, jobs, rounds, 0);
    }

    private Job job(Kind kind) {
        return switch (kind) {
            case COMPUTING -> BenchBatch.computing(oneOf(0.1, 0.4, 2), false);
            case LONG -> BenchBatch.computing(random.nextInt(15, 41), false);
            case MIXED -> {
                double computes = oneOf(0.1, 0.4);
                yield new Job(0, computes * Platform.CPU, computes * oneOf(1, 3), 0, false);
            }
            case WAITING -> new Job(0, 0.0002, oneOf(0.5, 1, 2), 0, false);
            case HEAP -> new Job(0, 0.02, HEAP_WAIT, (int) oneOf(15, 30), false);
        };
    }

    /** Waiting jobs are counted as if a node ran five at a time, or there would be thousands. */
    private static int count(Kind kind, Job job, double work) {
        double each = switch (kind) {
            case COMPUTING, LONG, MIXED -> job.cpu() / Platform.CPU;
            case WAITING -> job.waits() / 5;
            case HEAP -> job.seconds(Platform.CPU) / Platform.atATime(job);
        };
        return (int) Math.ceil(work / each);
    }

    /** Its jobs are like those of the batch, but short ones where those are long. */
    private static List<Job> beneath(Time time, Kind kind, Job job) {
        Job steady = kind == Kind.LONG
                ? BenchBatch.computing(0.2, true)
                : new Job(0, job.cpu(), job.waits(), job.heapMib(), true);
        double filling = Math.max(steady.cpu() / Platform.CPU, steady.waits() / Math.min(5, Platform.atATime(steady)));
        return switch (time) {
            case FIRST_SECOND -> List.of();
            case LATER, REPEATED -> BenchBatch.paced(steady, 0, BenchBatch.LATER_SECONDS, QUIET_GAP);
            case ON_STEADY_LOAD -> BenchBatch.paced(steady, 0, BenchBatch.HORIZON_SECONDS, filling / STEADY_SHARE);
        };
    }

    static String inWords(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private double oneOf(double... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T deal(int deck, List<T> cards) {
        List<T> shuffled = new ArrayList<>(cards);
        Collections.shuffle(shuffled, new Random(mixed(seed, deck, (number - 1) / cards.size())));
        return shuffled.get((number - 1) % cards.size());
    }

    /** Generators with nearby seeds begin alike. */
    private static long mixed(long seed, int deck, int place) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + ((long) deck << 32) + place).nextLong();
    }
}
