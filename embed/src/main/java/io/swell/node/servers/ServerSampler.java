package io.swell.node.servers;

import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ThreadGauge;
import io.swell.server.ServerLoad.Usage;
import io.swell.shared.load.OpenRequests;
import io.swell.shared.load.PoolUse;
import io.swell.shared.load.ServerGauge;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads a server's executors, connection pools and CPU for its {@link ServerGauge}. One thread samples; requests may call the rest. */
final class ServerSampler {

    private static final @Nullable CompilationMXBean COMPILER = ManagementFactory.getCompilationMXBean();

    /** A pool from which no request has borrowed for this long belongs to other work. */
    private static final long USED_NANOS = 60_000_000_000L;

    private static final long NOTABLE_WAIT_NANOS = 1_000_000;

    private static final class Pool {
        final Supplier<Usage> usage;
        volatile long usedNanos = System.nanoTime() - USED_NANOS;

        Pool(Supplier<Usage> usage) {
            this.usage = usage;
        }
    }

    private final OpenRequests<?> requests;
    private final ServerGauge gauge = new ServerGauge();
    private final ThreadGauge threads = new ThreadGauge();
    private final ProcessGauge process = new ProcessGauge();
    private final Map<Executor, ServerQueue> queues = new ConcurrentHashMap<>();
    private final List<Pool> pools = new CopyOnWriteArrayList<>();

    /** Waits for a connection on threads that have no request, such as WebFlux's. The next asynchronous requests that end take them. */
    private final Queue<Long> waitsOfOtherThreads = new ArrayBlockingQueue<>(1_024);

    private volatile boolean expectsOtherThreads;
    private volatile double waitPerCpuTime;
    private volatile double cpuOfDeployments;
    private long sampledNanos = System.nanoTime();
    private long readNanos = System.nanoTime();
    private long compiledMillis = compiledMillis();

    ServerSampler(OpenRequests<?> requests) {
        this.requests = requests;
    }

    ServerQueue queueOf(Executor executor) {
        ServerQueue known = queues.get(executor);
        return known != null
                ? known
                : queues.computeIfAbsent(executor, first -> new ServerQueue(first, System::nanoTime));
    }

    LongConsumer watchConnections(Supplier<Usage> usage) {
        Pool pool = new Pool(usage);
        pools.add(pool);
        return nanos -> {
            CountedRequest request = CountedRequest.current();
            if (request != null) {
                request.waited(nanos);
            } else if (!expectsOtherThreads || requests.inside() == 0) {
                return;
            } else if (nanos >= NOTABLE_WAIT_NANOS) {
                waitsOfOtherThreads.offer(nanos);
            }
            pool.usedNanos = System.nanoTime();
        };
    }

    void expectOtherThreads() {
        if (!expectsOtherThreads) { // written seldom, since many threads read it
            expectsOtherThreads = true;
        }
    }

    long takeWaitOfOtherThread() {
        Long wait = pools.isEmpty() ? null : waitsOfOtherThreads.poll();
        return wait == null ? 0 : wait;
    }

    void measureThisThread() {
        threads.adoptThisThread();
    }

    /** How long the requests' threads have lately waited for a processor, for each second on one. */
    double waitPerCpuTime() {
        return waitPerCpuTime;
    }

    /** Sets the processors that the replicas of other deployments use. */
    void othersUse(double cpu) {
        cpuOfDeployments = cpu;
    }

    boolean hasRequests() {
        return requests.inside() > 0;
    }

    void sample() {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - sampledNanos) / 1e9);
        sampledNanos = now;
        List<PoolUse> executors = queues.values().stream()
                .map(queue -> queue.sample(now, seconds))
                .map(ServerSampler::useOf)
                .toList();
        List<PoolUse> connections = pools.stream()
                .map(pool -> {
                    Usage usage = pool.usage.get();
                    return usage.waiting() > 0 || now - pool.usedNanos < USED_NANOS ? usage : new Usage(1, 0, 0);
                })
                .map(ServerSampler::useOf)
                .toList();
        requests.estimate(gauge.sample(executors, connections, requests.inside(), requests.limit()));
    }

    /** @param offered processors that the node offers, which may be fewer than the JVM sees */
    ServerGauge.Reading read(double offered) {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - readNanos) / 1e9);
        readNanos = now;
        ProcessGauge.Reading whole = process.read(seconds);
        ThreadGauge.Reading own = threads.read(seconds, whole.cpu() >= 0.9 * whole.processors());
        waitPerCpuTime = own.cpu() > 0 ? own.waiting() / own.cpu() : 0;
        long compiledBefore = compiledMillis;
        compiledMillis = compiledMillis();
        double used = whole.cpu() - cpuOfDeployments - (compiledMillis - compiledBefore) / 1e3 / seconds;
        OpenRequests.Totals totals = requests.takeTotals();
        if (totals.queuedSeconds() == 0) {
            waitsOfOtherThreads.clear();
        }
        return gauge.read(
                totals,
                new ServerGauge.Cpu(Math.min(offered, whole.processors()), used, own.cpu(), own.waiting()),
                seconds);
    }

    private static PoolUse useOf(Usage usage) {
        return new PoolUse(usage.size(), usage.busy(), usage.waiting());
    }

    private static long compiledMillis() {
        return COMPILER != null && COMPILER.isCompilationTimeMonitoringSupported()
                ? COMPILER.getTotalCompilationTime()
                : 0;
    }
}
