package io.swell.replica.serving;

import io.swell.replica.context.RequestGauge;
import io.swell.replica.gate.GatedActor;
import io.swell.replica.gate.GatedJob;
import io.swell.replica.gate.JobGate;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.runs.MessageRun;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes one replica's requests through the {@link JobGate} of its deployment. Guarded by its {@link ServedCalls}. */
final class GatePass {

    private final RequestGauge gauge;
    private final @Nullable JobGate gate;
    private final Runnable wake;
    private @Nullable GatedJob latest;
    private boolean wasRefused;

    /** Null until the first request, and unless the replica is an actor. */
    private @Nullable GatedActor actor;

    GatePass(RequestGauge gauge) {
        this.gauge = gauge;
        this.gate = gauge.gate();
        this.wake = gauge::wakeReplica;
    }

    /** False if the host does not measure. There are no jobs then, and all requests pass. */
    boolean isInUse() {
        return gate != null;
    }

    /** Null if the node has no room; the replica is woken when it may have. */
    @Nullable
    GatedJob tryPass(Execute execute, long nowNanos) {
        if (gate == null) {
            return null;
        }
        long waitedNanos = TimeUnit.MICROSECONDS.toNanos(execute.waitedMicros());
        GatedJob job = gate.tryBegin(kindOf(execute), follows(), actor(), waitedNanos, wake, nowNanos);
        wasRefused = job == null;
        latest = job == null ? latest : job;
        return job;
    }

    /** For a request that cannot wait, such as one that the running jobs wait for. */
    @Nullable
    GatedJob force(Execute execute, long nowNanos) {
        latest = gate == null ? null : gate.begin(kindOf(execute), follows(), actor(), nowNanos);
        return latest;
    }

    /** Whether it has refused a request, and has not been woken since. */
    boolean isClosed() {
        wasRefused = wasRefused && gate != null && gate.holdsBack(wake);
        return wasRefused || lacksHeap();
    }

    /** Whether its actor takes no messages, since the node has no room for what it would keep of them. */
    boolean lacksHeap() {
        return actor != null && actor.lacksHeap();
    }

    /** The replica takes no more requests. */
    void leave() {
        if (gate != null) {
            gate.forget(wake);
            if (actor != null) {
                gate.drains(actor);
            }
        }
    }

    /** The replica ends. */
    void end() {
        leave();
        if (gate != null && actor != null) {
            gate.remove(actor);
        }
    }

    private @Nullable GatedActor actor() {
        if (actor == null && gauge.isActor()) {
            actor = new GatedActor(gauge.firstJobs(), wake);
        }
        return actor;
    }

    /** An actor works on one request at a time, however many wait in its mailbox. */
    private boolean follows() {
        return gauge.isActor() && latest != null && !latest.hasEnded();
    }

    /** Known without decoding the request. */
    private static String kindOf(Execute execute) {
        Object local = execute.request().local();
        if (!execute.method().isEmpty()) {
            return execute.method();
        } else if (local == null) {
            return execute.request().toWire().manifest();
        }
        try {
            return (local instanceof MessageRun run ? run.message(0) : local)
                    .getClass()
                    .getName();
        } catch (UnreadableRequest _) {
            return "";
        }
    }
}
