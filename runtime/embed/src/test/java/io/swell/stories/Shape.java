package io.swell.stories;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** When the messages of a story are sent. */
sealed interface Shape {

    /** A time for each message's work, in any order. */
    DoubleStream times(SplittableRandom random, double[] work, double seconds);

    /** Random arrivals at a constant rate. */
    record Steady() implements Shape {
        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            return random.doubles(work.length, 0, seconds);
        }

        @Override
        public String toString() {
            return "steady";
        }
    }

    /** Random arrivals, whose rate rises tenfold at that time. */
    record Step(double at) implements Shape {
        private static final int RISE = 10;

        /** How long the higher rate would take for all messages. */
        double secondsAtPeak(double seconds) {
            return at / RISE + seconds - at;
        }

        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            return random.doubles(work.length, 0, secondsAtPeak(seconds))
                    .map(time -> time < at / RISE ? time * RISE : time - at / RISE + at);
        }

        @Override
        public String toString() {
            return "step@%.0fs".formatted(at);
        }
    }

    /** So many messages at once. The others arrive at random. */
    record Batch(int size, double at) implements Shape {
        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            return DoubleStream.concat(
                    DoubleStream.generate(() -> at).limit(size), random.doubles(work.length - size, 0, seconds));
        }

        @Override
        public String toString() {
            return "batch(%d)@%.0fs".formatted(size, at);
        }
    }

    /** A peak of so many messages within a few seconds. The others are a light load, which goes on for a minute after it. */
    record Calm(int peak, double at, double lasting) implements Shape {
        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            return IntStream.range(0, work.length)
                    .mapToDouble(
                            number -> number < peak ? at + lasting * random.nextDouble() : random.nextDouble(seconds));
        }

        @Override
        public String toString() {
            return "calm(after %d in %.0fs)@%.0fs".formatted(peak, lasting, at);
        }
    }

    /** So many messages at once, again and again, as in a scatter-gather. */
    record Bursts(int size, double at, double every) implements Shape {
        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            return IntStream.range(0, work.length)
                    .map(number -> number / size)
                    .mapToDouble(burst -> at + burst * every);
        }

        @Override
        public String toString() {
            return "bursts(%d every %.0fs)@%.0fs".formatted(size, every, at);
        }
    }

    /** Each caller sends a message when its last one is answered. The times are those if none waits. */
    record Callers(int count) implements Shape {
        @Override
        public DoubleStream times(SplittableRandom random, double[] work, double seconds) {
            PriorityQueue<Double> answeredAt = new PriorityQueue<>();
            double[] times = new double[work.length];
            for (int number = 0; number < work.length; number++) {
                times[number] = number < count ? 0 : answeredAt.remove();
                answeredAt.add(times[number] + work[number]);
            }
            return DoubleStream.of(times);
        }

        @Override
        public String toString() {
            return "callers(%d)".formatted(count);
        }
    }
}
