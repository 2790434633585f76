package io.swell.equivalence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What happens in one play of a feature, in lines of the form {@code who: what}. Thread-safe. */
final class Trace {

    /** The first plays also wait for hundreds of replicas to start. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String id;
    private final List<String> lines = new ArrayList<>();
    private final CountDownLatch released = new CountDownLatch(1);

    Trace(String id) {
        this.id = id;
    }

    /** No other play has it. */
    String id() {
        return id;
    }

    /** Lets the {@link Bystander} trace a log line, dead letter or unhandled message that has this text. */
    String mark(String text) {
        return text + "@" + id + "@";
    }

    void actor(@Nullable Object what) {
        note("actor", what);
    }

    synchronized void note(String who, @Nullable Object what) {
        lines.add(who + ": " + String.valueOf(what).replace(mark(""), ""));
        notifyAll();
    }

    /** Keeps the actor in its turn, so that later messages have to wait. */
    void hold() throws InterruptedException {
        actor("holds");
        if (!released.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            actor("was never released");
        }
    }

    void release() {
        released.countDown();
    }

    synchronized void await(String what, Predicate<List<String>> hasHappened) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!hasHappened.test(lines)) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new IllegalStateException("waited in vain for " + what);
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    synchronized List<String> lines() {
        return byWitness(lines);
    }

    /** Only the lines of one witness have an order, since the witnesses run at the same time. */
    static List<String> byWitness(List<String> lines) {
        return lines.stream()
                .sorted(Comparator.comparing(line -> line.substring(0, line.indexOf(':'))))
                .toList();
    }
}
