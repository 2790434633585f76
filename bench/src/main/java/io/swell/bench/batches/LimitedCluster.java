package io.swell.bench.batches;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.jvm.CpuLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A first node, and the JVMs that its pool starts with the provider {@code processes}. Each has a CPU limit from its first moments on, as
 * a pod has: a process that appears in the first node's control group is moved to one of its own.
 */
final class LimitedCluster implements AutoCloseable {

    /** What every JVM gets. The quick compiler and the serial collector suit a part of a processor. */
    static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx" + Platform.HEAP_MIB + "m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xlog:disable", // the JVM would warn on the stream of the answers
            "-cp",
            System.getProperty("java.class.path"));

    private static final Duration LOOK = Duration.ofMillis(20);
    private static final int LOOKS_FOR_END = 250;
    private static final AtomicInteger GROUPS = new AtomicInteger();

    private final double cpu;
    private final Path folder;
    private final List<CpuLimit> limits = new ArrayList<>();
    private final List<LimitedNode> pool = new CopyOnWriteArrayList<>();
    private final Thread cleaner = new Thread(this::end);
    private final ChildJvm jvm;
    private final LimitedNode first;
    private boolean hasEnded;
    private volatile String fault = "";

    /**
     * Starts the first node, and waits until it has joined.
     *
     * @param cpu the limit of each JVM
     * @param options of each JVM
     * @param settings beside those of the {@link Platform}
     */
    LimitedCluster(BenchBatch batch, double cpu, List<String> options, String settings) {
        this.cpu = cpu;
        try {
            folder = Files.createTempDirectory("swell-batches-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(cleaner);
        CpuLimit limit = newLimit();
        long launched = System.nanoTime();
        jvm = ChildJvm.start("first", limit.around(command(batch, options, settings)));
        first = new LimitedNode("first", ProcessHandle.of(jvm.pid()).orElseThrow(), launched, folder);
        Thread watch = new Thread(() -> watch(limit), "pool-watch");
        watch.setDaemon(true);
        watch.start();
        jvm.ask(
                "plan",
                Map.of(
                        "jobs",
                        batch.jobs().stream()
                                .map(job -> List.of(job.at(), job.cpu(), job.waits(), job.heapMib(), job.isSteady()))
                                .toList()));
        jvm.ask("join");
        first.check();
    }

    private List<String> command(BenchBatch batch, List<String> options, String settings) {
        List<String> command = new ArrayList<>(JAVA);
        command.addAll(options);
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add("-D" + JobNode.WAY + "=" + batch.way());
        command.add("-D" + JobNode.FOLDER + "=" + folder);
        command.add(JobNode.class.getName());
        command.add(String.join(
                "\n",
                Platform.settings(batch.sloWait()),
                "swell.node-pools.pool.processes.start-cache = false",
                "swell.node-pools.pool.processes.main-class = " + JobNode.class.getName(),
                "swell.cluster.state-folder = null",
                "akka.remote.artery.canonical.port = " + BenchNode.freePort(),
                settings));
        return command;
    }

    ChildJvm jvm() {
        return jvm;
    }

    LimitedNode first() {
        return first;
    }

    /** All nodes that it has had, oldest first. */
    List<LimitedNode> pool() {
        return List.copyOf(pool);
    }

    /** Fails if a node has not got its limit. */
    void requireLimits() {
        BenchFailure.unless(fault.isEmpty(), fault);
    }

    private synchronized CpuLimit newLimit() {
        CpuLimit limit =
                CpuLimit.create("swell-batches-" + ProcessHandle.current().pid() + "-" + GROUPS.incrementAndGet());
        limits.add(limit);
        try {
            limit.set(cpu);
        } catch (IOException e) {
            throw new BenchFailure("a CPU limit needs the cpu controller in the control group of the bench: " + e, e);
        }
        return limit;
    }

    private void watch(CpuLimit ofFirst) {
        try {
            while (look(ofFirst)) {
                Rig.sleep(LOOK);
            }
        } catch (IOException | BenchFailure e) {
            fault = "cannot give a node its CPU limit: " + e;
        }
    }

    private synchronized boolean look(CpuLimit ofFirst) throws IOException {
        if (hasEnded) {
            return false;
        }
        for (long pid : ofFirst.processes()) {
            ProcessHandle process = ProcessHandle.of(pid).orElse(null);
            if (pid != jvm.pid() && process != null) {
                pool.add(new LimitedNode("pool-" + (pool.size() + 1), process, System.nanoTime(), folder));
                newLimit().take(pid);
            }
        }
        first.check();
        pool.forEach(LimitedNode::check);
        return true;
    }

    @Override
    public void close() {
        end();
        jvm.close();
        Runtime.getRuntime().removeShutdownHook(cleaner);
    }

    /** Kills what runs in its groups, the first node first, since that would start others. */
    private synchronized void end() {
        hasEnded = true;
        try {
            for (CpuLimit limit : limits) {
                for (int i = 0; i < LOOKS_FOR_END && !limit.processes().isEmpty(); i++) {
                    limit.processes().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
                    limit.set(1); // a process needs CPU time to end
                    Rig.sleep(LOOK);
                }
                limit.close();
            }
            try (Stream<Path> files = Files.list(folder)) {
                files.forEach(file -> file.toFile().delete());
            }
            Files.delete(folder);
        } catch (IOException e) {
            System.err.println("bench: cannot remove a control group or its folder: " + e);
        }
    }
}
