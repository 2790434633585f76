package io.swell.node.servers;

import io.swell.replica.processors.ApplicationCpu;
import io.swell.replica.processors.CallWaits;
import io.swell.replica.processors.ThreadGauge;
import io.swell.replica.processors.WaitGauge;
import io.swell.server.ServerLoad.Usage;
import io.swell.shared.load.Part;
import io.swell.shared.measure.OpenRequests;
import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.PoolUse;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.measure.SizedPool;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a server's executors, connection pools and threads for its {@link ServerGauge}. One thread samples; requests may call the rest. */
final class ServerSampler {

    private static final Logger LOG = LoggerFactory.getLogger(ServerSampler.class);

    /** A pool from which no request has borrowed for this long belongs to other work. */
    private static final long USED_NANOS = 60_000_000_000L;

    /** The error of a sampled queue. */
    private static final long SAMPLED_NANOS = 100_000_000;

    private static final class Pool {
        final Supplier<Usage> usage;
        volatile long usedNanos = System.nanoTime() - USED_NANOS;

        Pool(Supplier<Usage> usage) {
            this.usage = usage;
        }

        PoolUse sample(long nowNanos) {
            Usage now = usage.get();
            return new PoolUse(
                    now.size(), now.waiting() > 0 || nowNanos - usedNanos < USED_NANOS ? now.busy() : 0, now.waiting());
        }
    }

    private final OpenRequests<?> requests;
    private final WaitGauge waits;
    private final ServerGauge gauge = new ServerGauge();
    private final PoolGauge sizedPools = new PoolGauge(System.nanoTime());
    private final ThreadGauge threads = new ThreadGauge();
    private final Map<Executor, ServerQueue> queues = new ConcurrentHashMap<>();
    private final List<Pool> pools = new CopyOnWriteArrayList<>();
    private final List<HandedTasks> executors = new CopyOnWriteArrayList<>();

    /** Waits for a connection on threads that have no request, such as WebFlux's. The next asynchronous requests that end take them. */
    private final Queue<Long> waitsOfOtherThreads = new ArrayBlockingQueue<>(1_024);

    /** Waits to be accepted or behind other streams, which no queue shows, and how many requests that was on average. */
    private final LongAdder atConnectionsNanos = new LongAdder();

    private int atConnections;
    private volatile boolean expectsOtherThreads;

    /** On a node without a replica host, only the threads of requests count. */
    private volatile ApplicationCpu cpu =
            new ApplicationCpu(Runtime.getRuntime().availableProcessors(), 0, false);

    private long sampledNanos = System.nanoTime();
    private long readNanos = System.nanoTime();

    ServerSampler(OpenRequests<?> requests, WaitGauge waits) {
        this.requests = requests;
        this.waits = waits;
    }

    PoolGauge sizedPools() {
        return sizedPools;
    }

    ServerQueue queueOf(Executor executor) {
        ServerQueue known = queues.get(executor);
        return known != null ? known : queues.computeIfAbsent(executor, this::measure);
    }

    private ServerQueue measure(Executor executor) {
        if (executor instanceof StampedQueue stamped) {
            return stamped;
        }
        if (executor instanceof ThreadPoolExecutor pool) {
            CountedQueue queue = CountedQueue.of(pool);
            sizedPools.add(SizedPool.untimed(
                    SizedPool.Setting.of(Part.THREADS, "the size of the server's executor"), queue::use));
            return queue;
        }
        if (TimedQueue.suits(executor)) {
            return new TimedQueue(executor, System::nanoTime);
        }
        LOG.info(
                "Swell cannot read the queue of a server's executor, so waits in it do not count. Give Swell the ThreadPoolExecutor behind it, or call ServerLoad.watchThreads. executor={}",
                executor.getClass().getName());
        return new CountedQueue(() -> new Usage(0, 0, 0), null);
    }

    void watchThreads(Executor executor, CountedQueue queue) {
        queues.put(executor, queue);
    }

    Runnable watchTasks(ThreadPoolExecutor executor) {
        HandedTasks tasks = new HandedTasks(CountedQueue.of(executor));
        executors.add(tasks);
        return () -> {
            CallWaits request = CallWaits.current();
            if (request != null && request.belongsTo(waits)) {
                tasks.handedBy(request, System.nanoTime());
            }
        };
    }

    LongConsumer watchConnections(Supplier<Usage> usage) {
        Pool pool = new Pool(usage);
        pools.add(pool);
        return nanos -> {
            CallWaits call = CallWaits.gotConnectionAfter(nanos);
            if (call == null ? expectsOtherThreads && hasRequests() : call.belongsTo(waits)) {
                pool.usedNanos = System.nanoTime();
                if (call == null && nanos >= CallWaits.NOTABLE_NANOS) {
                    waitsOfOtherThreads.offer(nanos);
                }
            }
        };
    }

    void expectOtherThreads() {
        if (!expectsOtherThreads) { // written seldom, since many threads read it
            expectsOtherThreads = true;
        }
    }

    /** Whether any request has gone on without its thread. */
    boolean expectsOtherThreads() {
        return expectsOtherThreads;
    }

    long takeWaitOfOtherThread() {
        Long wait = pools.isEmpty() ? null : waitsOfOtherThreads.poll();
        return wait == null ? 0 : wait;
    }

    void waitedAtConnection(long nanos) {
        if (nanos > SAMPLED_NANOS) {
            atConnectionsNanos.add(nanos);
        }
    }

    void setShareOnPurpose(double share) {
        gauge.setShareOnPurpose(share);
    }

    void measureThisThread() {
        threads.adoptThisThread();
    }

    void take(ApplicationCpu measured) {
        cpu = measured;
    }

    boolean hasRequests() {
        return requests.inside() > 0;
    }

    void sample() {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - sampledNanos) / 1e9);
        sampledNanos = now;
        List<PoolUse> connections = pools.stream().map(pool -> pool.sample(now)).toList();
        ServerGauge.Parts parts = new ServerGauge.Parts(
                Stream.concat(
                                queues.values().stream().map(queue -> queue.sample(now, seconds)),
                                Stream.of(new PoolUse(0, 0, atConnections)))
                        .toList(),
                connections,
                executors.stream().map(tasks -> tasks.sample(now, seconds)).toList(),
                waits.atOtherPools(
                        connections.stream().mapToInt(PoolUse::waiting).sum(), now));
        requests.estimate(gauge.sample(parts, requests.inside(), requests.limit()));
    }

    /** @param offered processors that the node offers; infinite for all that the JVM sees */
    double processors(double offered) {
        return Math.min(offered, cpu.processors());
    }

    /** @param offered as for {@link #processors} */
    ServerGauge.Reading read(double offered) {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - readNanos) / 1e9);
        readNanos = now;
        atConnections = (int) (atConnectionsNanos.sumThenReset() / 1e9 / seconds);
        ApplicationCpu whole = cpu;
        ThreadGauge.Reading own = threads.read(seconds, whole.isProcessBusy());
        OpenRequests.Totals totals = requests.takeTotals();
        // The server's threads also work outside of requests.
        waits.lately(Math.max(totals.insideSeconds() / seconds, own.cpu() + own.waiting()), own.waiting());
        if (totals.queuedSeconds() == 0) {
            waitsOfOtherThreads.clear();
        }
        return gauge.read(
                totals, new ServerGauge.Cpu(processors(offered), whole.used(), own.cpu(), own.waiting()), seconds);
    }
}
