package io.swell.cli.demo;

import io.swell.Swell;
import io.swell.cli.demo.DemoWorkload.DeploymentLoad;
import io.swell.handle.DeploymentHandle;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import io.swell.simulator.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends one process's share of the demo's requests. Open-loop: requests are sent at their scheduled times, whether or not earlier ones
 * have been answered, as independent callers do.
 */
final class OpenLoopLoad {

    private record Stream(List<DeploymentHandle<WorkRequest, WorkDone>> handles, Trace schedule) {}

    private final List<Stream> streams = new ArrayList<>();
    private final AtomicReference<OutcomeCounts> counts = new AtomicReference<>(OutcomeCounts.ZERO);
    private final int part;
    private final int handles;
    private final AtomicInteger unsent;
    private boolean begun;

    /**
     * A load that has not started.
     *
     * @param part which share of the workload this is, from 0
     *
     * @param handles of this process, distributed over the deployments; at least one each
     */
    OpenLoopLoad(Swell swell, DemoWorkload workload, int part, int handles) {
        List<DeploymentLoad> loads = workload.loads();
        int opened = 0;
        for (int i = 0; i < loads.size(); i++) {
            DeploymentLoad load = loads.get(i);
            int count = Math.max(1, (handles - i + loads.size() - 1) / loads.size());
            List<DeploymentHandle<WorkRequest, WorkDone>> own = new ArrayList<>();
            for (int n = 0; n < count; n++) {
                own.add(swell.handle(load.deployment().name(), WorkRequest.class, WorkDone.class));
            }
            streams.add(new Stream(own, load.schedule()));
            opened += count;
        }
        this.part = part;
        this.handles = opened;
        this.unsent = new AtomicInteger(streams.size());
    }

    int handles() {
        return handles;
    }

    OutcomeCounts counts() {
        return Objects.requireNonNull(counts.get());
    }

    boolean isSent() {
        return unsent.get() == 0;
    }

    /** Begins on the first call. */
    synchronized void begin() {
        if (!begun) {
            begun = true;
            long startNanos = System.nanoTime();
            for (Stream stream : streams) {
                Thread thread = new Thread(() -> send(stream, startNanos), "demo-load");
                thread.setDaemon(true);
                thread.start();
            }
        }
    }

    private void send(Stream stream, long startNanos) {
        Trace schedule = stream.schedule();
        for (int i = part; i < schedule.size(); i += DemoNode.PROCESSES) {
            long dueNanos = startNanos + Math.round(schedule.arrival(i) * 1e9);
            for (long wait = dueNanos - System.nanoTime(); wait > 0; wait = dueNanos - System.nanoTime()) {
                LockSupport.parkNanos(wait);
            }
            counts.accumulateAndGet(OutcomeCounts.SENT, OutcomeCounts::plus);
            var unused = stream.handles()
                    .get(i / DemoNode.PROCESSES % stream.handles().size())
                    .call(new WorkRequest(Math.round(schedule.service(i) * 1e6)))
                    .whenComplete((done, failure) ->
                            counts.accumulateAndGet(OutcomeCounts.ended(failure), OutcomeCounts::plus));
        }
        unsent.decrementAndGet();
    }
}
