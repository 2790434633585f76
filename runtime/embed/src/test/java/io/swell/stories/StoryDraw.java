package io.swell.stories;

import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Load;
import io.swell.stories.Story.Mailbox;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Rows;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.util.SplittableRandom;

/** Draws a story whose load {@link Story#MAX_REPLICAS} actors can serve. The control has that many all the time. */
final class StoryDraw {

    private static final double SECONDS = 45;

    /** Of one story in 15. Swell's timeouts of a minute expire in it, and a handle's replicas must go after a surge. */
    private static final double LONG_SECONDS = 90;

    /** The latest peak is worked off after 15 s, and a minute of calm follows. */
    private static final double CALM_SECONDS = 75;

    /** One story in so many is calm. Of 300, these and the long ones then fill two stages, each of which takes a minute longer. */
    private static final int CALM_EVERY = 8;

    /** Longer work is always even, since 20 times as much would outlast the story. */
    private static final double MOST_UNEVEN_WORK = 0.5;

    /** So that the batches of all stories that share two nodes do not fill two CPUs. */
    private static final int LARGEST_BATCH = 600;

    /** One story in so many has a queue of its own, batches or a full database. */
    private static final int HIDDEN_WAITS_EVERY = 4;

    private static final double LONGEST_WRITE = 1;

    private final SplittableRandom random;
    private final Work work;
    private final int connections;
    private final double seconds;

    /** Where jobs wait out of Swell's sight. */
    private enum HiddenWait {
        NONE,
        OWN_QUEUE,
        BATCHES,
        DATABASE
    }

    private StoryDraw(SplittableRandom random, HiddenWait hidden) {
        this.random = random;
        this.work = switch (hidden) {
            case NONE, DATABASE -> any(Work.RECEIVE, Work.FUTURE, Work.STASH, Work.CHILDREN);
            case OWN_QUEUE -> Work.OWN_QUEUE;
            case BATCHES -> any(Work.BATCHES, Work.STASHED_BATCHES);
        };
        this.connections = hidden == HiddenWait.DATABASE ? random.nextInt(3, 7) : 0;
        this.seconds = random.nextInt(15) == 0 ? LONG_SECONDS : SECONDS;
    }

    /** The same story for a seed and a number, whichever others are drawn. */
    static Story of(long seed, int number) {
        SplittableRandom root = random(seed, number);
        SplittableRandom ofCalm = root.split();
        SplittableRandom ofHidden = root.split();
        HiddenWait hidden = ofHidden.nextInt(HIDDEN_WAITS_EVERY) == 0
                ? HiddenWait.values()[ofHidden.nextInt(1, HiddenWait.values().length)]
                : HiddenWait.NONE;
        return ofCalm.nextInt(CALM_EVERY) == 0
                ? new StoryDraw(ofCalm, hidden).calmStory(number)
                : new StoryDraw(random(seed, number), hidden).story(number);
    }

    /** Its actor writes no rows and has no hidden waits, so it suits any other load too. */
    static Story plain(long seed, int number) {
        return new StoryDraw(random(seed, number), HiddenWait.NONE).story(number);
    }

    private static SplittableRandom random(long seed, int number) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
    }

    private Story story(int number) {
        Load load = connections > 0 ? surge() : anyLoad();
        Api api = any(Api.values());
        // Only classic props choose a mailbox, and a classic stash needs its own.
        boolean choosesMailbox = api == Api.CLASSIC && !work.stashes() && random.nextInt(3) == 0;
        Kind kind = new Kind(
                api,
                any(Supervisor.values()),
                work,
                load.shape() instanceof Shape.Callers ? Replies.ALL : any(Replies.values()),
                any(Origin.values()),
                choosesMailbox ? any(Mailbox.PRIORITY, Mailbox.BOUNDED) : Mailbox.DEFAULT,
                Rows.NONE,
                connections);
        return story(number, kind, load);
    }

    /** Rows come without trouble, since a restart loses them in a pool too. Nor may the last actor go, by {@code min-replicas = 0}. */
    private Story calmStory(int number) {
        Rows rows = any(Rows.values());
        Replies replies = rows == Rows.CHILD ? Replies.NONE : any(Replies.values());
        Kind kind = new Kind(
                any(Api.values()),
                any(Supervisor.values()),
                work,
                replies,
                any(Origin.values()),
                Mailbox.DEFAULT,
                rows,
                connections);
        return rows == Rows.NONE
                ? story(number, kind, calm(minReplicas()))
                : new Story(number, random.nextLong(), Caller.ROUTER, kind, calm(1), Trouble.NONE, 0);
    }

    private Story story(int number, Kind kind, Load load) {
        Story story =
                new Story(number, random.nextLong(), Caller.ROUTER, kind, load, trouble(load), random.nextInt(4, 10));
        return story.suitsAHandle() && random.nextBoolean() ? story.behind(Caller.HANDLE, number) : story;
    }

    /** Over a third have none. Half the actors suffice only for a steady load, so an operator takes them from no other. */
    private Trouble trouble(Load load) {
        Trouble trouble = random.nextInt(4) == 0 ? Trouble.NONE : any(Trouble.values());
        return trouble == Trouble.DOWNSCALE && !(load.shape() instanceof Shape.Steady) ? Trouble.NONE : trouble;
    }

    private Load anyLoad() {
        return switch (random.nextInt(7)) {
            case 0 -> step();
            case 1 -> batch();
            case 2 -> bursts();
            case 3 -> callers();
            case 4 -> work.writesBatches() ? surge() : seconds == LONG_SECONDS ? jobsOfOverAMinute() : longJobs();
            default -> steady();
        };
    }

    /** Fills all actors or their database for a while. */
    private Load surge() {
        return random.nextBoolean() ? batch() : bursts();
    }

    private Load steady() {
        double rate = spread(4, 32);
        return load(new Shape.Steady(), rate * seconds, random.nextDouble(0.3, 4) * work.atOnce() / rate);
    }

    private Load step() {
        Shape.Step step = new Shape.Step(random.nextInt(5, (int) seconds - 15));
        double rate = spread(10, 40);
        return load(step, rate * step.secondsAtPeak(seconds), random.nextDouble(2, 7) * work.atOnce() / rate);
    }

    /** It takes all actors up to 10 s. Beside it comes a message a second. */
    private Load batch() {
        double meanWork = spread(0.05, 1);
        int size = Math.min(LARGEST_BATCH, (int) (random.nextDouble(2, 10) * capacity() / meanWork));
        return load(new Shape.Batch(size, start()), size + seconds, meanWork);
    }

    /** Each takes all actors up to 2 s. The last one comes at least 5 s before the end. */
    private Load bursts() {
        Shape.Bursts bursts = new Shape.Bursts(random.nextInt(10, 60), start(), random.nextInt(4, (int) seconds / 2));
        int count = 1 + (int) ((seconds - 5 - bursts.at()) / bursts.every());
        return load(bursts, count * bursts.size(), random.nextDouble(0.3, 2) * capacity() / bursts.size());
    }

    private Load callers() {
        int count = random.nextInt(1, Story.MAX_REPLICAS + 1);
        double rate = spread(6, 24);
        return load(new Shape.Callers(count), rate * seconds, count / rate);
    }

    /** Some at once, and enough others to keep two actors busy. */
    private Load longJobs() {
        double meanWork = random.nextDouble(4, 10);
        int size = random.nextInt(2, Story.MAX_REPLICAS - 1);
        return load(new Shape.Batch(size, start()), size + 2 * seconds / meanWork, meanWork);
    }

    private Load jobsOfOverAMinute() {
        int size = random.nextInt(2, Story.MAX_REPLICAS - 1);
        return load(new Shape.Batch(size, start()), size, random.nextDouble(65, 80));
    }

    /** The peak takes all actors up to 5 s, and comes at once or within half that time. The light load fills a fifth of an actor. */
    private Load calm(int minReplicas) {
        double meanWork = spread(0.1, 0.5);
        double busySeconds = random.nextDouble(2, 5);
        int peak = Math.min(LARGEST_BATCH, (int) (busySeconds * capacity() / meanWork));
        Shape shape = new Shape.Calm(peak, start(), any(0.0, busySeconds / 2));
        int messages = peak + (int) (0.2 * CALM_SECONDS / meanWork);
        return new Load(shape, messages, CALM_SECONDS, meanWork, sizes(meanWork), Story.MAX_REPLICAS, minReplicas);
    }

    private Load load(Shape shape, double messages, double meanWork) {
        double bounded = work.writesBatches() ? Math.min(meanWork, LONGEST_WRITE) : meanWork;
        return new Load(shape, (int) messages, seconds, bounded, sizes(bounded), Story.MAX_REPLICAS, minReplicas());
    }

    /** Each batch takes the same time to write. */
    private Sizes sizes(double meanWork) {
        return meanWork > MOST_UNEVEN_WORK || work.writesBatches()
                ? Sizes.EVEN
                : any(Sizes.EVEN, Sizes.EVEN, Sizes.UNEVEN, Sizes.UNEVEN, Sizes.CACHED, Sizes.INVALID);
    }

    /** One deployment in eight starts without an actor. */
    private int minReplicas() {
        return random.nextInt(8) == 0 ? 0 : 1;
    }

    /** Of a surge. One in three comes before Swell has seen any message. */
    private double start() {
        return random.nextInt(3) == 0 ? 0 : random.nextInt(1, 9);
    }

    private int capacity() {
        return connections > 0 ? connections : Story.MAX_REPLICAS * work.atOnce();
    }

    /** Each doubling is equally likely. */
    private double spread(double least, double most) {
        return least * Math.pow(most / least, random.nextDouble());
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
