package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.report.QueueAlarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Asks for replicas immediately if a handle's messages would wait too long, which a {@link QueueAlarm} decides. */
final class ActorShortage {

    private final OngoingRequests ongoing;
    private final QueueAlarm alarm = new QueueAlarm();

    ActorShortage(OngoingRequests ongoing) {
        this.ongoing = ongoing;
    }

    /** To be called after each event. Returns when to call it again though nothing happens; empty for never. */
    OptionalLong check(long nowNanos) {
        Attempt first = ongoing.attempts.queue().first();
        List<ReplicaLoad> actors = ongoing.replicas().replicas();
        Optional<Duration> goal = ongoing.replicas().limits().sloWait();
        if (first == null || actors.isEmpty() || goal.isEmpty()) {
            return OptionalLong.empty();
        }
        int most = ongoing.replicas().limits().mostBusyActors();
        int inUse = most == 0 ? actors.size() : Math.min(most, actors.size());
        // The actors may be busy with the messages of other processes.
        int open = Math.max(ongoing.counted(), inUse + ongoing.waiting());
        QueueAlarm.Queue queue = new QueueAlarm.Queue(
                inUse, open, turnNanos(actors), first.call().arrivedNanos());
        if (alarm.rings(queue, Nanos.of(goal.get()), nowNanos)) {
            ongoing.listener.needsActors();
        }
        return OptionalLong.of(alarm.dueNanos());
    }

    private long turnNanos(List<ReplicaLoad> actors) {
        for (ReplicaLoad actor : actors) {
            if (actor.window().pace().turnNanos() > 0) {
                return actor.window().pace().turnNanos();
            }
        }
        RunningReplicas running = ongoing.replicas();
        return running.history().times().meanSlotNanos() / running.limits().maxOngoingRequests();
    }
}
