package io.swell.controller.cycle.workers;

import io.swell.controller.decision.WorkerTraits;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides whether a worker is stalled, from the failures that its processes report and from its load. */
final class JobFlow {

    /** Longer than a lease of 30 s and Kafka's session timeout of 45 s, for which jobs wait after a crash. */
    private static final long STILL_SECONDS = 60;

    private static final String STOPPED = "jobs wait, but the application has stopped or paused the listener";

    /**
     * What is wrong, if anything.
     *
     * @param problem empty if jobs move
     * @param isStalled whether more replicas would not help
     */
    record Verdict(String problem, boolean isStalled) {}

    /** The load of the worker, now. {@code ended} counts jobs since any fixed time. */
    record Load(int replicas, int waiting, int running, long ended) {}

    private record Heard(WorkerHealth health, Optional<ListenerState> listener) {

        boolean isStopped() {
            return listener.filter(ListenerState::isStopped).isPresent();
        }

        /** A listener that is stopped on purpose is a problem only while jobs wait. */
        WorkerHealth health(boolean jobsWait) {
            int replicas = health.working() + health.stalled();
            return isStopped() && replicas > 0 && jobsWait ? new WorkerHealth(0, replicas, STOPPED) : health;
        }
    }

    /** Of all processes. A worker is judged every second, but its processes seldom change. */
    private record Sum(WorkerHealth whileJobsWait, WorkerHealth otherwise, WorkerTraits traits) {}

    private final Map<ProcessId, Heard> processes = new LinkedHashMap<>();
    private @Nullable Sum sum;
    private boolean isStill;
    private long stillSinceMicros;
    private long lastEnded;

    void heard(ProcessId process, WorkerHealth health, Optional<ListenerState> listener) {
        Heard heard = new Heard(health, listener);
        if (!heard.equals(processes.put(process, heard))) {
            sum = null;
        }
    }

    void forget(ProcessId process) {
        processes.remove(process);
        sum = null;
    }

    private Sum sum() {
        if (sum == null) {
            sum = new Sum(healthOfAll(true), healthOfAll(false), traitsOfAll());
        }
        return sum;
    }

    private WorkerHealth healthOfAll(boolean jobsWait) {
        return processes.values().stream()
                .map(heard -> heard.health(jobsWait))
                .reduce(WorkerHealth.NONE, WorkerHealth::plus);
    }

    /** @param needsReplica the queue's own reason, which precedes those of the processes; may be empty */
    WorkerTraits traits(String needsReplica, int partitions) {
        WorkerTraits all = sum().traits();
        return new WorkerTraits(
                all.kind(), needsReplica.isEmpty() ? all.needsReplica() : needsReplica, all.isStopped(), partitions);
    }

    private WorkerTraits traitsOfAll() {
        List<ListenerState> listeners = processes.values().stream()
                .flatMap(heard -> heard.listener().stream())
                .toList();
        return new WorkerTraits(
                listeners.isEmpty() ? WorkerTraits.Kind.WORKER : WorkerTraits.Kind.LISTENER,
                listeners.stream()
                        .map(ListenerState::needsReplica)
                        .reduce("", (first, next) -> first.isEmpty() ? next : first),
                !listeners.isEmpty() && processes.values().stream().allMatch(Heard::isStopped),
                0);
    }

    /** @param stuck why some jobs do not move, as the backlog says; empty if it does not say so */
    Verdict judge(Load load, String stuck, long nowMicros) {
        WorkerHealth all = (load.waiting() > 0 ? sum().whileJobsWait() : sum().otherwise()).with(stuck);
        boolean standsStill = standsStill(load, nowMicros);
        if (all.stalled() > 0) {
            String share = all.working() == 0
                    ? ""
                    : " by " + all.stalled() + " of " + (all.stalled() + all.working()) + " replicas";
            return new Verdict(all.problem() + share, all.stalled() >= all.working());
        }
        if (traits("", 0).isStopped()) {
            return new Verdict(load.waiting() > 0 ? STOPPED : "", true);
        }
        String idle = standsStill ? "jobs wait, but no replica has begun one for " + STILL_SECONDS + " s" : "";
        return new Verdict(all.with(idle).problem(), standsStill);
    }

    /** Finds the stalls that no queue reports, such as a poll that never ends. One running job is enough to count as progress. */
    private boolean standsStill(Load load, long nowMicros) {
        boolean wasStill = isStill && load.ended() == lastEnded;
        isStill = load.replicas() > 0 && load.waiting() > 0 && load.running() == 0;
        lastEnded = load.ended();
        if (!wasStill) {
            stillSinceMicros = nowMicros;
        }
        return isStill && nowMicros - stillSinceMicros >= TimeUnit.SECONDS.toMicros(STILL_SECONDS);
    }
}
