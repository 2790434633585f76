package io.swell.bench.tenants;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The three JVMs of {@link Tenants}. The first has the controller and the callers, and the others the replicas. */
final class TenantCluster implements AutoCloseable {

    private static final Duration LONGEST_START = Duration.ofMinutes(10);
    private static final Duration LONGEST_CALMING = Duration.ofMinutes(1);
    private static final Duration CALM_STEP = Duration.ofSeconds(3);
    private static final double CALM_CPUS = 0.5;

    private final List<ChildJvm> jvms = new ArrayList<>();

    /** Returns when all replicas and handles run, and the start uses no more CPU. */
    void start(int deployments, List<String> version) {
        List<String> options = new ArrayList<>(version);
        // The compiler's time is subtracted, so its threads must not end. Touching the heap is no part of a start.
        options.addAll(List.of("-XX:-UseDynamicNumberOfCompilerThreads", "-XX:-AlwaysPreTouch"));
        int first = BenchNode.freePort();
        for (String name : List.of("callers", "host", "host")) {
            int port = jvms.isEmpty() ? first : BenchNode.freePort();
            jvms.add(ChildJvm.start(
                    name,
                    TenantNode.class,
                    jvms.isEmpty() ? 2_048 : 1_024,
                    options,
                    Integer.toString(port),
                    Integer.toString(first),
                    Integer.toString(deployments)));
        }
        long replicas = IntStream.range(0, deployments)
                .filter(each -> !TenantNode.beginsAtZero(each))
                .count();
        long deadlineNanos = System.nanoTime() + LONGEST_START.toNanos();
        while (each("use", "starts").sum() < replicas) {
            BenchFailure.unless(System.nanoTime() - deadlineNanos < 0, "not all replicas have started");
            Rig.sleep(Duration.ofMillis(500));
        }
        callers().ask("spawn");
        awaitCalm();
    }

    /** Handles still watch their replicas after the first answer, and the compilers are behind. */
    private void awaitCalm() {
        long deadlineNanos = System.nanoTime() + LONGEST_CALMING.toNanos();
        long used = Long.MAX_VALUE;
        while (used > CALM_CPUS * CALM_STEP.toNanos() && System.nanoTime() - deadlineNanos < 0) {
            long before = each("use", "cpuNanos").sum();
            Rig.sleep(CALM_STEP);
            used = each("use", "cpuNanos").sum() - before;
        }
    }

    ChildJvm callers() {
        return jvms.get(0);
    }

    /** A figure from each JVM's answer to a command. */
    LongStream each(String command, String figure) {
        return jvms.stream().mapToLong(jvm -> jvm.ask(command).get(figure).asLong());
    }

    /** Of all JVMs so far, without their compilers. */
    double cpuSeconds() {
        return (each("use", "cpuNanos").sum() - each("mark", "compilingNanos").sum()) / 1e9;
    }

    /** Of all JVMs while this runs. */
    double cpuMillisPerSecond(Runnable phase) {
        double before = cpuSeconds();
        long beganNanos = System.nanoTime();
        phase.run();
        return (cpuSeconds() - before) * 1e12 / (System.nanoTime() - beganNanos);
    }

    long capacityWarnings() {
        try (Stream<String> lines = Files.lines(callers().log())) {
            return lines.filter(line -> line.contains("No node has capacity")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void requireCleanLogs() {
        jvms.forEach(ChildJvm::requireCleanLog);
    }

    @Override
    public void close() {
        jvms.forEach(ChildJvm::close);
    }
}
