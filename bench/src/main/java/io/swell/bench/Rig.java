package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The JVMs in which the controller is benchmarked. Two clusters of two JVMs each. In the first, a sender emulates many processes that
 * report to a controller. The second has an identical but idle controller, and a peer that only makes this cluster as large as the
 * first. Both controllers are measured at the same time, so that the cost of an idle node (cluster, timers, garbage collector) can be
 * subtracted.
 *
 * <p>The idle controller's JVM also has the sink, an actor that receives the reports of the ways that Swell is compared
 * with, such as one message per handle.
 */
public final class Rig implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int PEER_HEAP_MEBIBYTES = 256;
    private static final long FEW_COMPILING_MICROS_PER_SECOND = 4_000;

    /** The cluster whose controller receives reports. */
    public final Site site;

    /** The cluster whose controller is idle. */
    final Site twin;

    public final ChildJvm controller;
    public final ChildJvm idle;
    public final ChildJvm sender;
    public final int controllerPort;

    /** Both controllers have the same configuration. */
    public Rig(String overrides, int controllerHeapMebibytes, int senderHeapMebibytes) {
        this(overrides, controllerHeapMebibytes, senderHeapMebibytes, overrides);
    }

    public Rig(String overrides, int controllerHeapMebibytes, int senderHeapMebibytes, String idleOverrides) {
        int sinkPort = BenchNode.freePort();
        this.controllerPort = BenchNode.freePort();
        this.site = new Site(
                "controller",
                "sender",
                controllerPort,
                sinkPort,
                overrides,
                controllerHeapMebibytes,
                senderHeapMebibytes);
        this.twin = new Site(
                "idle", "peer", sinkPort, sinkPort, idleOverrides, controllerHeapMebibytes, PEER_HEAP_MEBIBYTES);
        this.controller = site.controller;
        this.idle = twin.controller;
        this.sender = site.sender;
    }

    /** Like {@link Site#pause}, but also waits until the sink has received all messages. */
    public void pause() {
        site.pause();
        long sent = sender.ask("traffic").get("toSink").asLong();
        await(
                "the sink to receive all " + sent + " messages",
                () -> idle.ask("taken").get("allMessages").asLong() >= sent);
    }

    /** Waits until the JVMs hardly compile code any more, at most for {@code limit}. The load continues. */
    public void awaitCompiled(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        Duration step = Duration.ofSeconds(2);
        long before = compilingNanos();
        for (boolean settled = false; !settled && System.nanoTime() < deadline; ) {
            sleep(step);
            long after = compilingNanos();
            settled = after - before < FEW_COMPILING_MICROS_PER_SECOND * 1_000 * step.toSeconds();
            before = after;
        }
    }

    private long compilingNanos() {
        return controller.ask("mark").get("compilingNanos").asLong()
                + idle.ask("mark").get("compilingNanos").asLong()
                + sender.ask("mark").get("compilingNanos").asLong();
    }

    /** Measures all JVMs for {@code length}. */
    public Measured measure(Duration length) {
        sender.ask("traffic");
        JsonNode threadsBefore = controller.ask("threads");
        Marks before = marks();
        sleep(length);
        Marks after = marks();
        if (System.getenv("SWELL_BENCH_THREADS") != null) {
            printThreads(threadsBefore, controller.ask("threads"), length);
        }
        return Measured.between(before, after);
    }

    /** Prints the CPU time of the controller's threads, to explain a figure. Leaves out those below 100 µs/s. */
    private static void printThreads(JsonNode before, JsonNode after, Duration length) {
        StringBuilder line = new StringBuilder("controller's threads, µs/s:");
        after.properties().forEach(thread -> {
            long nanos =
                    thread.getValue().asLong() - before.path(thread.getKey()).asLong();
            long perSecond = nanos / length.toMillis();
            line.append(perSecond < 100 ? "" : " " + thread.getKey() + "=" + perSecond);
        });
        System.err.println(line);
    }

    private Marks marks() {
        return new Marks(
                controller.ask("mark"),
                idle.ask("mark"),
                twin.sender.ask("mark"),
                sender.ask("mark"),
                sender.ask("traffic"));
    }

    public static void sleep(Duration length) {
        try {
            Thread.sleep(length.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("interrupted", e);
        }
    }

    public static void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofMillis(100), condition);
    }

    /** Checks the condition every {@code step}; fails after {@link #PATIENCE}. */
    public static void await(String what, Duration step, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            BenchFailure.unless(System.nanoTime() < deadline, "timed out waiting for: " + what);
            sleep(step);
        }
    }

    @Override
    public void close() {
        site.close();
        twin.close();
    }

    /** CPU times and clocks of the four JVMs, and the sender's counts of reports, at one time. */
    record Marks(JsonNode controller, JsonNode idle, JsonNode peer, JsonNode sender, JsonNode traffic) {}

    /**
     * Differences between two {@link Marks}. CPU times are those of whole JVMs without their compilers.
     *
     * @param controllerMicros CPU time of the controller
     * @param controllerCompilingMicros CPU time of the controller's compiler
     * @param idleMicros CPU time of the idle controller, including the sink
     * @param idleCompilingMicros CPU time of the idle controller's compiler
     * @param peerMicros CPU time of the idle controller's peer, which is always idle
     * @param senderMicros CPU time of the sender
     * @param coalesced reports that were due while the one before was not yet acknowledged
     * @param lost reports that were not acknowledged in time
     * @param traffic the sender's counts at the end, and the age of reports
     */
    public record Measured(
            double seconds,
            double controllerMicros,
            double controllerCompilingMicros,
            double idleMicros,
            double idleCompilingMicros,
            double peerMicros,
            double senderMicros,
            long messages,
            long entries,
            long coalesced,
            long lost,
            JsonNode traffic) {

        static Measured between(Marks before, Marks after) {
            return new Measured(
                    delta(before.controller(), after.controller(), "nanoTime") / 1e9,
                    withoutCompiling(before.controller(), after.controller()),
                    delta(before.controller(), after.controller(), "compilingNanos") / 1e3,
                    withoutCompiling(before.idle(), after.idle()),
                    delta(before.idle(), after.idle(), "compilingNanos") / 1e3,
                    withoutCompiling(before.peer(), after.peer()),
                    withoutCompiling(before.sender(), after.sender()),
                    delta(before.traffic(), after.traffic(), "messages"),
                    delta(before.traffic(), after.traffic(), "entries"),
                    delta(before.traffic(), after.traffic(), "coalesced"),
                    delta(before.traffic(), after.traffic(), "lost"),
                    after.traffic());
        }

        public double messagesPerSecond() {
            return messages / seconds;
        }

        public double entriesPerSecond() {
            return entries / seconds;
        }

        public double perSecond(double micros) {
            return micros / seconds;
        }

        private static double withoutCompiling(JsonNode before, JsonNode after) {
            return (delta(before, after, "cpuNanos") - delta(before, after, "compilingNanos")) / 1e3;
        }

        private static long delta(JsonNode before, JsonNode after, String name) {
            return after.get(name).asLong() - before.get(name).asLong();
        }
    }
}
