package io.swell.replica.pace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Actors that reply after their turn, in virtual time. Times are in seconds. */
final class ActorPaceTest {

    private static final double WORK = 0.2;

    /** One replica, and callers whose requests wait for its slots. */
    private static final class Story {
        private record Event(double at, long number, Runnable action) {}

        final ActorPace pace = new ActorPace();
        final SplittableRandom random;
        private final ReplicaState state = new ReplicaState(pace, new ReplicaState.Terms(0, 200, Long.MAX_VALUE, 0), 0);
        private final PriorityQueue<Event> events =
                new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::number));
        /** Takes a request, and runs it to reply. */
        Consumer<Runnable> actor = Runnable::run;

        int slots = 5;
        double now;
        double slowdown = 1;
        double trueWait;
        double measuredWait;
        boolean wasEverLimited;

        /** Whether the lanes are those of another deployment, which the actor calls. */
        boolean passesOn;

        private int open;
        private int queued;
        private long numbers;

        Story(long seed) {
            random = new SplittableRandom(seed);
        }

        /** @param scatter the standard deviation of its logarithm */
        DoubleSupplier work(double scatter) {
            return () -> slowdown * WORK * Math.exp(scatter * random.nextGaussian() - scatter * scatter / 2);
        }

        void after(double seconds, Runnable action) {
            events.add(new Event(now + seconds, numbers++, action));
        }

        /** Children that get the requests in turn, or a stash if there is one lane. */
        Story withLanes(int lanes, DoubleSupplier work) {
            double[] freeAt = new double[lanes];
            int[] next = {0};
            actor = reply -> {
                int lane = next[0]++ % lanes;
                trueWait += Math.max(0, freeAt[lane] - now);
                freeAt[lane] = Math.max(now, freeAt[lane]) + work.getAsDouble();
                after(freeAt[lane] - now, reply);
            };
            return this;
        }

        Story withoutQueue(DoubleSupplier work) {
            actor = reply -> after(work.getAsDouble(), reply);
            return this;
        }

        /** Writes one batch at a time, with all that has come meanwhile. */
        Story withGroupCommit() {
            List<Runnable> next = new ArrayList<>();
            boolean[] isWriting = {false};
            Runnable write = new Runnable() {
                @Override
                public void run() {
                    List<Runnable> batch = List.copyOf(next);
                    next.clear();
                    isWriting[0] = !batch.isEmpty();
                    if (isWriting[0]) {
                        after(WORK, () -> {
                            run();
                            batch.forEach(Runnable::run);
                        });
                    }
                }
            };
            actor = reply -> {
                next.add(reply);
                if (!isWriting[0]) {
                    write.run();
                }
            };
            return this;
        }

        Story play(double rate, double seconds) {
            double end = now + seconds;
            for (double at = 0; (at -= Math.log(1 - random.nextDouble()) / rate) < seconds; ) {
                after(at, () -> {
                    queued++;
                    send();
                });
            }
            while (!events.isEmpty() && events.peek().at() < end) {
                Event next = events.remove();
                now = next.at();
                next.action().run();
            }
            now = end;
            return this;
        }

        private void send() {
            while (queued > 0 && open < slots) {
                queued--;
                open++;
                Visit visit = new Visit();
                state.delivered(1, nanos());
                state.turnBegins(visit, String.class, Visit.Until.RESPONSE, nanos());
                state.turnEnds(visit, 0, nanos() + 20_000);
                long sent = nanos();
                actor.accept(() -> {
                    long nested = passesOn ? nanos() - sent - (long) (WORK * 1e9) : 0;
                    measuredWait += state.ends(visit, false, nested, nanos()) / 1e9;
                    wasEverLimited |= pace.read().lanes() > 0;
                    open--;
                    after(0.001, this::send);
                });
            }
        }

        private long nanos() {
            return (long) (now * 1e9);
        }
    }

    private static double shareOf(Predicate<Story> holds) {
        return LongStream.rangeClosed(1, 100).mapToObj(Story::new).filter(holds).count() / 100.0;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.3, 0.8})
    void findsAStashWithinSecondsOfAnOverload(double scatter) {
        assertThat(shareOf(story -> story.withLanes(1, story.work(scatter))
                                .play(1, 25)
                                .play(25, 3)
                                .pace
                                .read()
                                .slots()
                        == 1))
                .isGreaterThan(scatter < 0.5 ? 0.9 : 0.6);
    }

    @Test
    void takesTheQueueOfADeploymentThatItCallsForNoStash() {
        Seeds.check(1, 20, seed -> {
            Story story = new Story(seed);
            story.passesOn = true;
            story.withLanes(1, story.work(0)).play(2, 50).play(25, 10);

            assertThat(story.wasEverLimited).isFalse();
        });
    }

    @Test
    void aQueueAtItsCalleeShowsThatItOverlapsRequestsEvenIfTheyComeACallApart() {
        Story story = new Story(1);
        story.passesOn = true;
        story.withLanes(1, story.work(0));
        for (int i = 0; i < 30; i++) {
            story.after(0.9 * WORK * i, () -> {
                story.queued++;
                story.send();
            });
        }

        assertThat(story.play(0, 10).pace.read().kind()).isEqualTo(ActorUse.Kind.MANY);
    }

    @Test
    void findsAStashThatIsHalfIdleAndCountsItsWaits() {
        Seeds.check(1, 200, seed -> {
            Story story = new Story(seed);
            story.withLanes(1, story.work(0.3)).play(2.5, 300);

            ActorUse use = story.pace.read();
            assertThat(use.slots()).isEqualTo(1);
            assertThat(use.kind()).isEqualTo(ActorUse.Kind.INNER_QUEUE);
            assertThat(use.seconds()).isCloseTo(WORK, withinPercentage(25));
            assertThat(story.measuredWait).isCloseTo(story.trueWait, withinPercentage(15));
        });
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 0.3", "3, 0.3", "4, 0", "4, 0.3", "8, 0"})
    void findsTheNumberOfChildrenOnceTheyAreOverloaded(int children, double scatter) {
        assertThat(shareOf(story -> {
                    story.withLanes(children, story.work(scatter))
                            .play(children, 25)
                            .play(25 * children, 2);
                    story.slots = 10 * children;
                    int found = story.play(25 * children, 3).pace.read().slots();
                    return found > 0 && Math.abs(found - children) <= (scatter == 0 ? 0 : 1);
                }))
                .isGreaterThan(0.8);
    }

    @Test
    void theKindOfAnActorIsUnknownUntilItsRepliesOverlap() {
        Story story = new Story(1);
        story.slots = 1;
        assertThat(story.withoutQueue(story.work(0)).play(2, 10).pace.read().kind())
                .isEqualTo(ActorUse.Kind.UNKNOWN);

        story.slots = 5;
        assertThat(story.play(50, 1).pace.read().kind()).isEqualTo(ActorUse.Kind.MANY);
    }

    @Test
    void aStallOfManyReplicasDoesNotMakeAStashSeemToOverlap() {
        InnerQueue queue = new InnerQueue();
        InnerQueue.Line line = new InnerQueue.Line();
        for (long at = 0; at < 20_000; at += 1_000) {
            queue.replied(line.begin(false, at), 0, at + 600);
        }
        for (int replica = 0; replica < 10; replica++) {
            queue.replied(new InnerQueue.Line().begin(false, 20_000), 0, 40_000);
        }

        InnerQueue.Request first = line.begin(false, 41_000);
        InnerQueue.Request second = line.begin(false, 41_400);
        queue.replied(first, 0, 41_600);
        queue.replied(second, 0, 42_200);

        assertThat(queue.mayHaveOneLane()).isTrue();
    }

    @Test
    void seesUnderLightLoadThatRequestsOverlapButNotBehindAStash() {
        assertThat(shareOf(story -> story.withoutQueue(story.work(0.1))
                                .play(4, 20)
                                .pace
                                .read()
                                .kind()
                        == ActorUse.Kind.MANY))
                .isGreaterThan(0.9);
        assertThat(shareOf(story -> story.withLanes(1, story.work(0.3))
                                .play(4, 20)
                                .pace
                                .read()
                                .kind()
                        == ActorUse.Kind.MANY))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.05, 0.3, 1})
    void takesNoSlowerDependencyForAQueue(double scatter) {
        assertThat(shareOf(story -> {
                    story.withoutQueue(story.work(scatter)).play(1, 25).play(25, 3);
                    story.slots = 50;
                    for (double slowdown : new double[] {1, 10, 1, 2, 3, 4, 5, 1}) {
                        story.slowdown = slowdown;
                        story.play(slowdown == 2 ? 5 : 15, 10);
                    }
                    return story.wasEverLimited;
                }))
                .isLessThan(0.05);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 3, 30})
    void takesNoBatchForAQueue(double rate) {
        assertThat(shareOf(story -> story.withGroupCommit().play(rate, 100).play(50, 10).wasEverLimited))
                .isZero();
    }

    @Test
    void dropsTheLimitWhenTwoSlotsShowThatRequestsOverlap() {
        Seeds.check(1, 100, seed -> {
            Story story = new Story(seed);
            story.withLanes(1, story.work(0)).play(4, 60);
            assertThat(story.pace.read().slots()).isEqualTo(1);

            story.slots = 2;
            story.withoutQueue(story.work(0)).play(25, 5);

            assertThat(story.pace.read().kind()).isEqualTo(ActorUse.Kind.MANY);
        });
    }
}
