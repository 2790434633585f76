package io.swell.replica.host;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.replica.gate.JobGate;
import io.swell.replica.heap.HeapBook;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.replica.heap.HeapGauge;
import io.swell.replica.heap.ThreadLeak;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures a host's heap around the starts of its replicas and once a second, for its reports. One thread only. */
final class HostMemory {

    /** The collection that was asked for has ended. */
    record Measured(Collected heap) implements HostGauges.Message {}

    private static final Logger LOG = LoggerFactory.getLogger(HostMemory.class);

    /** A reading visits all threads. With more starts at a time than this, there is one a second instead of one after each. */
    private static final int FEW_STARTS = 32;

    private final ActorContext<HostCommand> context;
    private final HeapGauge gauge;
    private final HeapBook book;
    private final KeptByActors kept;
    private final ThreadLeak threads;
    private final UserDispatchers dispatchers;
    private final HeapGauge.Allocations allocations;
    private final Set<ReplicaId> starting = new HashSet<>();
    private final Map<DeploymentId, Set<ReplicaId>> started = new HashMap<>();
    /** What the threads of each starting deployment had allocated at the last reading. */
    private final Map<DeploymentId, Long> allocated = new HashMap<>();

    /** Of the latest start of each deployment that has replicas here. */
    private final Map<DeploymentId, String> versions = new HashMap<>();

    private boolean isCollecting;
    private long collectingSinceNanos;
    /** Whether a start has ended during the collection, which may have missed much of what that start took. */
    private boolean isCollectionStale;

    private boolean isLoading;
    private String threadLeak = "";
    private HostHeap reported;

    HostMemory(ActorContext<HostCommand> context, HeapGauge gauge, UserDispatchers dispatchers, JobGate.Node gates) {
        this.context = context;
        this.gauge = gauge;
        this.dispatchers = dispatchers;
        this.book =
                new HeapBook(Runtime.getRuntime().maxMemory(), gauge.latest().bytes());
        this.kept = new KeptByActors(gates, book);
        this.threads = new ThreadLeak(context.getSystem().name());
        // The controller and Akka's replicator are busiest while many replicas start, and run none of their code.
        String controller = context.getSystem().name() + "-swell.controller.";
        String internal = context.getSystem().name() + "-akka.actor.internal-dispatcher";
        this.allocations = new HeapGauge.Allocations(name -> name.startsWith(controller) || name.startsWith(internal));
        this.reported = present();
    }

    /** To be called before the replica's code runs. */
    void starts(ReplicaId replica, String version) {
        Set<ReplicaId> others = started.get(replica.deployment());
        if (version.equals(versions.put(replica.deployment(), version))
                && others != null
                && !isCollecting
                && reported.bytesOf(replica.deployment()) == 0) {
            others.add(
                    replica); // known to be small; on a busy node, measuring would cost a collection for each upscale
            return;
        }
        if (starting.isEmpty()) {
            allocations.sinceLastReading();
            gauge.news().ifPresent(book::observe);
        } else if (starting.size() < FEW_STARTS) {
            boolean wasLoading = isLoading;
            readStarts(); // the report of this start tells the controller whether more may overlap
            isLoading |= wasLoading;
        }
        starting.add(replica);
        allocated.computeIfAbsent(
                replica.deployment(), first -> dispatchers.gauge(first).allocatedBytes());
        book.starting(Map.of(replica.deployment(), 0L), 0);
    }

    /** @param phase empty if the replica has ended */
    void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
        DeploymentId deployment = replica.deployment();
        if (!phase.equals(Optional.of(ReplicaPhase.STARTING)) && starting.remove(replica)) {
            started.computeIfAbsent(deployment, first -> new HashSet<>()).add(replica);
            book.started(deployment);
            if (starting.size() < FEW_STARTS) {
                readStarts();
            }
        }
        Set<ReplicaId> others = started.get(deployment);
        if (phase.isEmpty() && others != null && others.remove(replica)) {
            book.ended(deployment, others.size());
            if (others.isEmpty()) {
                started.remove(deployment);
                versions.remove(deployment);
            }
        }
    }

    /** Reads what starts have allocated, and has them measured if one has ended and that was much. */
    private void readStarts() {
        Map<DeploymentId, Long> own = new HashMap<>();
        allocated.replaceAll((deployment, before) -> {
            long now = dispatchers.gauge(deployment).allocatedBytes();
            own.put(deployment, Math.max(0, now - before));
            return now;
        });
        // Only the gauges count threads that have ended.
        long all = Math.max(
                allocations.sinceLastReading(),
                own.values().stream().mapToLong(Long::longValue).sum());
        book.starting(own, all);
        isCollectionStale |= isCollecting && book.isNotable(all);
        boolean hasEnded = allocated
                .keySet()
                .retainAll(starting.stream().map(ReplicaId::deployment).collect(Collectors.toSet()));
        isLoading =
                allocated.keySet().stream().anyMatch(deployment -> book.isNotable(own.getOrDefault(deployment, 0L)));
        if (hasEnded && book.hasLargeStarts()) {
            collect();
        }
    }

    /**
     * To be called once a second; returns whether the controller should be told.
     *
     * @param gates of the deployments that are in use
     */
    boolean check(Map<DeploymentId, JobGate> gates) {
        if (!isCollecting) {
            gauge.news().ifPresent(book::observe);
            if (!starting.isEmpty()) {
                readStarts();
            } else if (book.isCollectionDue(gauge.canCollectCompletely())) {
                collect();
            }
        }
        if (kept.check(gates) && starting.isEmpty()) {
            collect();
        }
        threadLeak = threads.check();
        HostHeap heap = present();
        return heap.measuring() != reported.measuring()
                || heap.replicaMib().size() != reported.replicaMib().size()
                || heap.leak().isEmpty() != reported.leak().isEmpty()
                || (heap.spareBytes() > 0) != (reported.spareBytes() > 0)
                || book.isNotable((long) Math.abs(heap.spareBytes() - reported.spareBytes()));
    }

    private void collect() {
        if (!isCollecting) {
            isCollecting = true;
            collectingSinceNanos = System.nanoTime();
            Executor blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
            context.pipeToSelf(
                    CompletableFuture.supplyAsync(gauge::collect, blocking),
                    (heap, failure) -> new Measured(failure == null ? heap : gauge.latest()));
        }
    }

    void take(Measured measured) {
        isCollecting = false;
        if (isCollectionStale) {
            isCollectionStale = false;
            collect();
        } else {
            book.measured(measured.heap());
            kept.collected(measured.heap(), collectingSinceNanos);
        }
    }

    /** See {@link HeapBook#fill}. */
    double fill() {
        return book.fill();
    }

    HostHeap toReport() {
        HostHeap heap = present();
        if (reported.leak().isEmpty() && !heap.leak().isEmpty()) {
            LOG.warn(
                    "This node leaks, and will fail unless its pool replaces it or you restart it. Take a heap dump or a thread dump to find the cause. why={} deployments={}",
                    heap.leak(),
                    started.keySet().stream().sorted().limit(10).toList());
        }
        reported = heap;
        return heap;
    }

    private HostHeap present() {

        boolean isUnread = allocated.size() > starting.size();
        return book.report(
                deployment -> started.getOrDefault(deployment, Set.of()).size(),
                isCollecting || isLoading || isUnread,
                threadLeak);
    }
}
