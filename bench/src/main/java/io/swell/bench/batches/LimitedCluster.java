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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A first node, and the JVMs that its pool or the bench starts. Each has a CPU limit from its first moments on, as
 * a pod has: a process that appears in the first node's control group is moved to one of its own.
 */
final class LimitedCluster implements AutoCloseable {

    private static final Duration LOOK = Duration.ofMillis(20);
    private static final int LOOKS_FOR_END = 250;
    private static final AtomicInteger GROUPS = new AtomicInteger();

    private final List<String> command;
    private final String settings;
    private final Deque<Process> launched = new ArrayDeque<>();
    private final Path folder;
    private final List<CpuLimit> limits = new ArrayList<>();
    private final List<LimitedNode> pool = new CopyOnWriteArrayList<>();
    private final Thread cleaner = new Thread(this::end);
    private final ChildJvm jvm;
    private final LimitedNode first;
    private final double startCpuSeconds;
    private boolean hasEnded;
    private volatile String fault = "";

    /**
     * Starts the first node, and waits until it has joined.
     *
     * @param own settings beside those of the {@link Platform}
     * @param hasSeeds whether JVMs that the bench launches may join. Otherwise it is a lone node, which uses TLS
     */
    LimitedCluster(BenchBatch batch, String own, boolean hasSeeds, boolean isVerbose) {
        command = new ArrayList<>(Image.java());
        try {
            folder = Files.createTempDirectory("swell-batches-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(List.of(
                "-D" + JobNode.VERBOSE + "=" + isVerbose,
                "-D" + JobNode.WAY + "=" + batch.way(),
                "-D" + JobNode.FOLDER + "=" + folder,
                JobNode.class.getName()));
        int port = BenchNode.freePort();
        settings = String.join(
                "\n",
                Platform.settings(batch.sloWait()),
                "swell.cluster.state-folder = null",
                "akka.remote.artery.canonical.port = " + port,
                hasSeeds ? "akka.cluster.seed-nodes = [\"akka://swell@127.0.0.1:" + port + "\"]" : "",
                own);
        Runtime.getRuntime().addShutdownHook(cleaner);
        CpuLimit limit = newLimit();
        long began = System.nanoTime();
        jvm = ChildJvm.start("first", limit.around(commandWith(settings)));
        first = new LimitedNode("first", ProcessHandle.of(jvm.pid()).orElseThrow(), began, folder);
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
        startCpuSeconds = first.cpuSeconds();
    }

    private List<String> commandWith(String... arguments) {
        return Stream.concat(command.stream(), Stream.of(arguments)).toList();
    }

    /** The CPU time of the first node's start, which is the same work each time, and so shows the machine's speed. */
    double startCpuSeconds() {
        return startCpuSeconds;
    }

    /** Starts a JVM like those of a pool. */
    synchronized void launch() {
        String joining = settings + "\nakka.remote.artery.canonical.port = 0\nakka.cluster.roles = [replica, handle]";
        try {
            Process process = new ProcessBuilder(newLimit().around(commandWith(joining, JobNode.JOINS)))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(jvm.log().toFile()))
                    .start();
            launched.add(process);
            add(process.toHandle());
        } catch (IOException e) {
            throw new BenchFailure("cannot launch a node: " + e, e);
        }
    }

    /** Sends SIGTERM to the latest JVM of {@link #launch}. */
    synchronized void endLatest() {
        launched.removeLast().destroy();
    }

    private void add(ProcessHandle process) {
        pool.add(new LimitedNode("pool-" + (pool.size() + 1), process, System.nanoTime(), folder));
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
            limit.set(Platform.CPU);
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
                add(process);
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
