package io.swell.spring.listeners;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;

/** Compares the rate of empty jobs of one replica with that of the plain listener. Each round begins with a full queue. */
record EmptyJobs(TestBroker broker) {

    private static final int ROUNDS = 5;
    private static final double GOAL = 0.8;

    /** Jobs per second. The first quarter of the jobs includes the rise of the prefetch. */
    private record Rates(double all, double afterFirstQuarter) {}

    boolean run() throws Exception {
        List<Rates> plain = new ArrayList<>();
        List<Rates> scaled = new ArrayList<>();
        round(false); // both warm the JVM up
        round(true);
        for (int round = 0; round < ROUNDS; round++) {
            plain.add(round(false));
            scaled.add(round(true));
        }
        compare("all " + jobs() + " jobs", plain, scaled, Rates::all);
        return compare("after the first quarter", plain, scaled, Rates::afterFirstQuarter) >= GOAL;
    }

    private int jobs() {
        return broker instanceof KafkaServer ? 600_000 : broker instanceof RabbitServer ? 30_000 : 1_000;
    }

    private Rates round(boolean withSwell) throws Exception {
        String queue = "rate-" + UUID.randomUUID();
        int jobs = jobs();
        broker.create(queue);
        broker.send(queue, Collections.nCopies(jobs, "invoice"));
        AtomicInteger count = new AtomicInteger();
        List<Long> nanos = new CopyOnWriteArrayList<>();
        Work work = message -> {
            int number = count.incrementAndGet();
            if (number == 1 || number == jobs / 4 || number == jobs) {
                nanos.add(System.nanoTime());
            }
        };
        var application = ListenerNode.builder(broker.application(), work)
                .run(ListenerBench.arguments(
                        broker,
                        "queue=" + queue,
                        "swell.enabled=" + withSwell,
                        ListenerNode.SCALING + "max-replicas=2", // with only one, Swell leaves the prefetch as it is
                        ListenerNode.SCALING + "upscale-delay=1h"));
        try (application) {
            TestBroker.await().until(() -> nanos.size() == 3);
        }
        broker.delete(queue);
        return new Rates(jobs * 1e9 / (nanos.get(2) - nanos.get(0)), jobs * 0.75e9 / (nanos.get(2) - nanos.get(1)));
    }

    private static double compare(String what, List<Rates> plain, List<Rates> scaled, ToDoubleFunction<Rates> rate) {
        double[] without = plain.stream().mapToDouble(rate).sorted().toArray();
        double[] with = scaled.stream().mapToDouble(rate).sorted().toArray();
        double ratio = with[ROUNDS / 2] / without[ROUNDS / 2];
        System.out.printf("%s: plain %s, with Swell %s, ratio %.2f%n", what, text(without), text(with), ratio);
        return ratio;
    }

    private static String text(double[] sorted) {
        return "%.0f/s (%.0f to %.0f)".formatted(sorted[ROUNDS / 2], sorted[0], sorted[ROUNDS - 1]);
    }
}
