package io.swell.node.servers;

import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.HandleRegistry;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.processors.WaitGauge;
import io.swell.server.ServerLoad;
import io.swell.server.ServerRequest;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.RouteUse;
import io.swell.shared.load.Unexplained;
import io.swell.shared.measure.OpenRequests;
import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.pauses.PauseWatch;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallContext;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server of the program. Its requests pass no actor and need no replica: the load balancer routes them, and they are counted where
 * they run. So a server answers alike with and without a controller.
 */
final class CountedServer implements ServerLoad, PoolGauge.Owner {

    /**
     * Where the load of a server with a deployment goes.
     *
     * @param replica the gauge of this node's replica; null while it has none
     */
    record Reporting(DeploymentId deployment, HandleRegistry registry, Supplier<@Nullable RequestGauge> replica) {}

    static final RoutingLimits NO_LIMITS = new RoutingLimits(Integer.MAX_VALUE, -1, Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(CountedServer.class);
    private static final RequestOutcome COMPLETED = new RequestOutcome.Completed("");
    private static final long POLL_MILLIS = 100;

    /** Fewer requests at a lock may wait for a batch, on a server that would answer all others. */
    private static final int PILE_AT_LOCK = 10;

    /** Null if the server is only drained. */
    private final @Nullable Reporting reporting;

    private final ObjIntConsumer<InetSocketAddress> sharedPorts;

    private final OpenRequests<CountedRequest> requests;
    private final WaitGauge waits = new WaitGauge();
    private final WaitingThreads waitingThreads = new WaitingThreads();
    private final RouteTimes times = new RouteTimes();
    private final ServerSampler sampler;
    private volatile RoutingLimits limits = NO_LIMITS;
    private volatile long lateAfterNanos = Long.MAX_VALUE;
    private volatile boolean hasAnswered;
    private volatile boolean isDraining;
    private volatile String awaited = "its server";

    CountedServer(@Nullable Reporting reporting, ObjIntConsumer<InetSocketAddress> sharedPorts) {
        this.reporting = reporting;
        this.sharedPorts = sharedPorts;
        this.requests = new OpenRequests<>(new LoadMeter(System.nanoTime()), System::nanoTime, () -> {
            if (reporting != null) {
                reporting.registry().urgent(reporting.deployment());
            }
        });
        this.sampler = new ServerSampler(requests, waits);
        waits.lateAfter(lateAfterNanos);
    }

    OpenRequests<CountedRequest> requests() {
        return requests;
    }

    WaitGauge waits() {
        return waits;
    }

    @Override
    public PoolGauge pools() {
        return sampler.sizedPools();
    }

    ServerSampler sampler() {
        return sampler;
    }

    /** Takes the deployment's present settings. */
    void follow(RoutingLimits changed) {
        limits = changed;
        lateAfterNanos = changed.sloWait().map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE);
        waits.lateAfter(lateAfterNanos);
        admit(requests.limitTo(changed.maxOngoingRequests(), changed.maxQueuedRequests()), System.nanoTime());
    }

    @Override
    public ServerRequest begin(Supplier<String> name, @Nullable Executor executor) {
        long nowNanos = System.nanoTime();
        ServerQueue queue = executor == null ? null : sampler.queueOf(executor);
        return beginAfter(queue == null ? 0 : queue.left(nowNanos), queue, name, nowNanos);
    }

    @Override
    public ServerRequest begin(Supplier<String> name, Executor executor, long readNanos) {
        long nowNanos = System.nanoTime();
        ServerQueue queue = sampler.queueOf(executor);
        long queued = queue.left(nowNanos);
        // It lay in the socket while the task that read it was queued. A later place in that read means less time
        // there, and more since.
        long waited = Math.max(nowNanos - readNanos, queue.waitAt(readNanos));
        sampler.waitedAtConnection(waited - queued);
        return beginAfter(waited, queue, name, nowNanos);
    }

    @Override
    public Executor counting(Executor executor) {
        return reporting == null || executor instanceof StampedQueue
                ? executor
                : new StampedQueue(executor, System::nanoTime);
    }

    private ServerRequest beginAfter(long queued, @Nullable ServerQueue queue, Supplier<String> name, long nowNanos) {
        CountedRequest request = new CountedRequest(this, name, queue, nowNanos, queued);
        OpenRequests.Admission admission = requests.begin(request, nowNanos);
        if (admission == OpenRequests.Admission.RUNS) {
            request.admit(0);
        } else if (admission == OpenRequests.Admission.REFUSED && reporting != null) {
            request.refuse();
            tell(
                    reporting,
                    request,
                    new RequestOutcome.Rejected(reporting.deployment(), limits.maxQueuedRequests()),
                    0,
                    0);
        }
        return request;
    }

    @Override
    public ServerRequest beginStream() {
        CountedRequest stream = new CountedRequest(this, () -> "", null, System.nanoTime(), 0);
        stream.beginAsStream();
        requests.beginStream(stream);
        return stream;
    }

    boolean awaitTurn(CountedRequest request, int threads) {
        // Requests that keep their threads need no others.
        int shared = sampler.expectsOtherThreads() ? threads : Integer.MAX_VALUE;
        List<CountedRequest> surplus = waitingThreads.add(request, shared, requests.limit());
        admit(surplus.stream().filter(requests::admitBeyondLimit).toList(), System.nanoTime());
        try {
            return request.turn().toCompletableFuture().get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the server stops
            request.giveUp();
            return request.hasHadItsTurn();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a turn cannot fail", e);
        } finally {
            waitingThreads.remove(request);
        }
    }

    /** Refuses the requests that have waited this long for their turn. */
    void endWaits(Duration longest) {
        requests.waitingSince(System.nanoTime() - longest.toNanos()).forEach(CountedRequest::giveUp);
    }

    /** To be called once a second, before the sampler is read. Returns the unexplained requests of that second. */
    Optional<Unexplained> judgeRequests(DeploymentId deployment) {
        PauseWatch.keepWatching();
        long nowNanos = System.nanoTime();
        List<CountedRequest> open = requests.all();
        long onPurpose = open.stream()
                .filter(request -> request.mayWait(times, nowNanos))
                .count();
        sampler.setShareOnPurpose((double) onPurpose / Math.max(1, open.size()));
        return times.everySecond(deployment);
    }

    List<RouteUse> takeBusiestRoutes() {
        return times.takeBusiest();
    }

    /** What its requests have done since the previous call. */
    ServerStall.Flow takeFlow() {
        if (hasAnswered) {
            hasAnswered = false;
            return ServerStall.Flow.MOVES;
        }
        if (requests.areHeldBack()
                || waits.threads().stream().filter(Deadlocks::waitsForLock).count() >= PILE_AT_LOCK) {
            return ServerStall.Flow.PILES_UP;
        }
        return sampler.hasRequests() ? ServerStall.Flow.RUNS : ServerStall.Flow.MOVES;
    }

    void answered(CountedRequest request, @Nullable String failure, long nowNanos) {
        long respondedNanos = request.respondedNanos(nowNanos);
        long took = request.queuedNanos + respondedNanos - request.begunNanos;
        long waited = request.waits.end(respondedNanos);
        boolean hasRun = request.hasHadItsTurn();
        long served = hasRun ? took - waited : 0;
        if (hasRun && !hasAnswered) { // written seldom, since many threads read it
            hasAnswered = true;
        }
        admit(requests.end(request, failure != null, took - served > lateAfterNanos, nowNanos), nowNanos);
        if (reporting == null) {
            return;
        }
        reporting.registry().slotUsed(reporting.deployment(), served, 1);
        RequestGauge replica = reporting.replica().get();
        if (replica != null) {
            replica.ended(nowNanos - served);
        }
        RequestOutcome outcome = failure == null
                ? COMPLETED
                : new RequestOutcome.HandlerFailed(reporting.deployment(), failure, request.name.get());
        tell(reporting, request, outcome, took - served, took);
    }

    private void tell(Reporting to, CountedRequest request, RequestOutcome outcome, long waitedNanos, long tookNanos) {
        CallContext context = CallContext.NONE.withMethod(request.name.get());
        request.waits.tellHolds(pools(), context.method());
        if (tookNanos > waitedNanos && !request.isOnPurpose()) {
            pools().ran(context.method(), tookNanos - waitedNanos);
        }
        boolean isUnexplained = !request.isOnPurpose()
                && times.judge(
                        new RouteTimes.Ended(
                                context.method(),
                                waitedNanos,
                                tookNanos,
                                outcome instanceof RequestOutcome.Completed,
                                request.isPacedByCaller()),
                        lateAfterNanos);
        to.registry()
                .answered(new AnsweredRequest(
                        to.deployment(),
                        true,
                        context,
                        outcome,
                        waitedNanos,
                        tookNanos,
                        waitedNanos > lateAfterNanos,
                        isUnexplained));
    }

    private static void admit(List<CountedRequest> next, long nowNanos) {
        for (CountedRequest request : next) {
            request.admit(Math.max(0, nowNanos - request.begunNanos));
        }
    }

    void measureThisThread() {
        if (reporting != null) {
            sampler.measureThisThread();
        }
    }

    @Override
    public void watchThreads(Executor executor, Supplier<Usage> usage) {
        sampler.watchThreads(executor, new CountedQueue(usage, null));
    }

    @Override
    public void watchThreads(Executor executor, Supplier<Usage> usage, LongSupplier completed) {
        sampler.watchThreads(executor, new CountedQueue(usage, completed));
    }

    @Override
    public Runnable watchTasks(ThreadPoolExecutor executor) {
        return reporting == null ? () -> {} : sampler.watchTasks(executor);
    }

    @Override
    public LongConsumer watchConnections(Supplier<Usage> usage) {
        return reporting == null ? nanos -> {} : sampler.watchConnections(usage);
    }

    @Override
    public void sharePort(InetSocketAddress shared, int ownPort) {
        sharedPorts.accept(shared, ownPort);
    }

    @Override
    public boolean isDraining() {
        return isDraining;
    }

    /** What {@link #drain} waits for. */
    String awaited() {
        return awaited;
    }

    /** The node stays after all. */
    void resume() {
        isDraining = false;
        awaited = "its server";
    }

    /** Blocks until the node may go, or no longer goes. */
    void drain(Optional<Duration> longestJob, BooleanSupplier isSealed, BooleanSupplier goes)
            throws InterruptedException {
        isDraining = true;
        ServerDrain drain = new ServerDrain(System.nanoTime(), longestJob);
        while (goes.getAsBoolean()) {
            Thread.sleep(POLL_MILLIS);
            OpenRequests.Open open = requests.open();
            Optional<String> rest = drain.awaited(open, isSealed.getAsBoolean(), System.nanoTime());
            if (rest.isPresent()) {
                awaited = rest.get();
                continue;
            }
            if (drain.wasIgnored(open, System.nanoTime())) {
                LOG.warn(
                        "Requests still arrive, though this node has not been ready for minutes; it no longer waits for them to stop."
                                + " Let the load balancer follow the readiness probe.");
            }
            return;
        }
    }
}
