package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.routing.SimulatedCalls.Clock;
import io.swell.handle.routing.SimulatedCalls.Work;
import io.swell.shared.protocol.RequestOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The control for all that refuses, reorders or avoids. A drawn load is first played on a plain queue with the same slots. Each
 * kind of caller then gets a timeout a little above the longest time that it needed there, and the handles must answer all calls.
 */
class HealthyLoadsPropertyTest {

    private static final int SEEDS = Integer.getInteger("seeds", 100);

    private enum Shape {
        BURST,
        STEADY,
        POOL,
        /** One client sends requests that any replica refuses at once, one after the other. */
        INVALID_SERIES
    }

    /** Callers of one kind; the seed decides their requests. */
    private record Source(int number, Shape shape, int handle, int priority, long seed) {}

    /**
     * A time with load, after a pause.
     *
     * @param startNanos how long new replicas need to start; 0 if the earlier ones still run
     * @param nanos typical time of a request, which differs much between periods
     */
    private record Period(long startNanos, long nanos, List<Source> sources) {}

    @FunctionalInterface
    private interface Service {
        void call(Source source, Work work, Runnable answered);
    }

    @ParameterizedTest(name = "half of the replicas warm up, but are as fast: {0}")
    @ValueSource(booleans = {false, true})
    void whatAPlainQueueAnswersInTimeIsAnsweredInTime(boolean warmUp) {
        List<String> failed = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            List<String> lost = play(new SplittableRandom(seed), warmUp);
            if (!lost.isEmpty()) {
                failed.add("seed " + seed + " lost " + lost.size() + ", first " + lost.get(0));
            }
        }
        assertThat(failed).as("%d of %d loads", failed.size(), SEEDS).isEmpty();
    }

    private static List<String> play(RandomGenerator chance, boolean warmUp) {
        int replicas = chance.nextInt(1, 6);
        int slots = chance.nextInt(1, 6);
        SimulatedCalls swell = new SimulatedCalls();
        swell.run(replicas, slots);
        List<String> lost = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Period period = drawPeriod(chance);
            long[] longest = longestInPlainQueue(period, replicas * slots);
            if (period.startNanos() > 0) {
                swell.run(0, slots);
                swell.clock.after(period.startNanos(), () -> swell.run(replicas, slots));
            }
            swell.replicas().stream().limit(replicas / 2).forEach(replica -> {
                replica.setWarming(false);
                replica.setWarming(warmUp);
            });
            new Callers(period, replicas * slots, swell.clock, (source, work, answered) -> {
                        // A short wait for a warm replica changes the order in which clients call again.
                        long timeout = longest[source.number()] * (warmUp ? 25 : 21) / 20;
                        swell.call(source.handle(), work, source.priority(), timeout, outcome -> {
                            if (outcome instanceof RequestOutcome.Failure failure
                                    && !(failure instanceof RequestOutcome.HandlerFailed)) {
                                lost.add(source.shape() + " after " + Set.copyOf(swell.events) + ": "
                                        + failure.message());
                            }
                            answered.run();
                        });
                    })
                    .play();
            swell.clock.now += chance.nextLong(30 * SECOND);
        }
        return lost;
    }

    private static Period drawPeriod(RandomGenerator chance) {
        boolean hasPriorities = chance.nextInt(3) == 0;
        int handles = chance.nextInt(1, 4);
        List<Source> sources = new ArrayList<>();
        for (int number = chance.nextInt(4); number >= 0; number--) {
            sources.add(new Source(
                    number,
                    Shape.values()[chance.nextInt(Shape.values().length)],
                    chance.nextInt(handles),
                    hasPriorities ? chance.nextInt(-1, 2) : 0,
                    chance.nextLong()));
        }
        return new Period(
                chance.nextInt(3) == 0 ? chance.nextLong(SECOND, 5 * SECOND) : 0,
                (long) (10 * MILLI * Math.pow(300, chance.nextDouble())),
                sources);
    }

    /** By source, the longest time from call to answer if calls are served by priority and then in order of arrival. */
    private static long[] longestInPlainQueue(Period period, int slots) {
        record Waiting(int priority, long number, Runnable begin) {}
        class PlainQueue implements Service {
            final Clock clock = new Clock();
            final long[] longest = new long[period.sources().size()];
            final PriorityQueue<Waiting> waiting = new PriorityQueue<>(
                    Comparator.comparingInt(Waiting::priority).reversed().thenComparingLong(Waiting::number));
            long calls;
            int free;

            @Override
            public void call(Source source, Work work, Runnable answered) {
                long arrived = clock.now;
                Runnable end = () -> {
                    longest[source.number()] = Math.max(longest[source.number()], clock.now - arrived);
                    addSlots(1);
                    answered.run();
                };
                waiting.add(new Waiting(source.priority(), calls++, () -> clock.after(work.nanos(), end)));
                addSlots(0);
            }

            void addSlots(int more) {
                for (free += more; free > 0 && !waiting.isEmpty(); free--) {
                    waiting.remove().begin().run();
                }
            }
        }
        PlainQueue queue = new PlainQueue();
        queue.clock.after(period.startNanos(), () -> queue.addSlots(slots));
        new Callers(period, slots, queue.clock, queue).play();
        return queue.longest;
    }

    /** Makes the calls of a period. Their times and sizes do not depend on the service, except that clients wait for answers. */
    private record Callers(Period period, int slots, Clock clock, Service service) {

        /** A period lasts for about so many typical requests of each slot. */
        private static final int ROUNDS = 40;

        /** Between an answer and the client's next call. */
        private static final long THINKING = 10_000;

        void play() {
            period.sources().forEach(this::begin);
            clock.run();
        }

        private void begin(Source source) {
            SplittableRandom chance = new SplittableRandom(source.seed());
            long length = ROUNDS * period.nanos();
            double large = chance.nextBoolean() ? 0 : chance.nextDouble(0.5);
            double invalid = chance.nextBoolean() ? 0 : chance.nextDouble(0.3);
            switch (source.shape()) {
                case BURST -> {
                    long at = chance.nextLong(length);
                    for (int i = chance.nextInt(ROUNDS * slots); i >= 0; i--) {
                        client(source, at + i, draw(1, large, invalid, chance));
                    }
                }
                case STEADY -> {
                    for (int i = chance.nextInt(ROUNDS * slots); i >= 0; i--) {
                        client(source, chance.nextLong(length), draw(1, large, invalid, chance));
                    }
                }
                case POOL -> {
                    for (int i = chance.nextInt(8 * slots); i >= 0; i--) {
                        client(source, chance.nextLong(period.nanos()), draw(ROUNDS / 4, large, invalid, chance));
                    }
                }
                case INVALID_SERIES -> {
                    for (int i = 0; i < 5; i++) {
                        client(source, chance.nextLong(length), draw(chance.nextInt(1, 40), 0, 1, chance));
                    }
                }
            }
        }

        /** Requests of which a share takes ten times as long, and a share is invalid. */
        private List<Work> draw(int count, double large, double invalid, RandomGenerator chance) {
            List<Work> requests = new ArrayList<>();
            while (requests.size() < count) {
                boolean fails = chance.nextDouble() < invalid;
                long typical = fails ? MILLI : period.nanos() * (chance.nextDouble() < large ? 10 : 1);
                requests.add(new Work(chance.nextLong(typical / 2, typical * 3 / 2), fails));
            }
            return requests;
        }

        private void client(Source source, long afterNanos, List<Work> requests) {
            if (!requests.isEmpty()) {
                List<Work> rest = List.copyOf(requests.subList(1, requests.size()));
                clock.after(
                        afterNanos, () -> service.call(source, requests.get(0), () -> client(source, THINKING, rest)));
            }
        }
    }
}
