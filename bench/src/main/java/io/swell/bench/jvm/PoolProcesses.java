package io.swell.bench.jvm;

import io.swell.bench.Rig;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts the processes of the pool in the operating system, without asking Swell. */
public final class PoolProcesses implements AutoCloseable {

    /** The option by which the JVMs of the pool are known. */
    public static final String MARK = "-Dbench.pool=general";

    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final Set<ProcessHandle> living = new HashSet<>();
    private int started;
    private int most;
    private volatile boolean isClosed;

    public PoolProcesses() {
        Thread counter = new Thread(
                () -> {
                    while (!isClosed) {
                        count();
                        Rig.sleep(INTERVAL);
                    }
                },
                "pool-processes");
        counter.setDaemon(true);
        counter.start();
    }

    private synchronized void count() {
        living.removeIf(process -> !isOfPool(process));
        ProcessHandle.current()
                .descendants()
                .filter(PoolProcesses::isOfPool)
                .forEach(process -> started += living.add(process) ? 1 : 0);
        most = Math.max(most, living.size());
    }

    /** A process that has ended has no command line, even if its parent has not noticed that yet. */
    private static boolean isOfPool(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains(" " + MARK + " ");
    }

    public synchronized Set<Long> pids() {
        return living.stream().map(ProcessHandle::pid).collect(Collectors.toSet());
    }

    public synchronized int started() {
        return started;
    }

    public synchronized int most() {
        return most;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        count();
        living.forEach(ProcessHandle::destroyForcibly);
    }
}
