package io.swell.handle.routing;

import io.swell.shared.report.QueueAlarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Shows the waiting messages of a handle's routers to a {@link QueueAlarm}, and asks for actors when that rings. */
public final class ActorShortage {

    private final OngoingRequests ongoing;
    private final QueueAlarm alarm = new QueueAlarm();

    public ActorShortage(OngoingRequests ongoing) {
        this.ongoing = ongoing;
    }

    /** To be called after each event. Returns when to call it again though nothing happens; empty for never. */
    public OptionalLong check(long nowNanos) {
        Attempt first = ongoing.attempts.queue().first();
        List<ReplicaLoad> actors = ongoing.replicas().replicas();
        Optional<Duration> goal = ongoing.replicas().limits().sloWait();
        if (first == null
                || actors.isEmpty()
                || goal.isEmpty()
                || actors.get(0).window().usesSlots()) {
            alarm.reset();
            return OptionalLong.empty();
        }
        // The actors may be busy with the messages of other processes.
        int open = Math.max(ongoing.counted(), actors.size() + ongoing.waiting());
        QueueAlarm.Queue queue = new QueueAlarm.Queue(
                actors.size(), open, turnNanos(actors), first.call().arrivedNanos());
        if (alarm.rings(queue, Nanos.of(goal.get()), nowNanos)) {
            ongoing.listener.needsActors();
        }
        return OptionalLong.of(alarm.dueNanos());
    }

    private static long turnNanos(List<ReplicaLoad> actors) {
        for (ReplicaLoad actor : actors) {
            if (actor.window().pace().turnNanos() > 0) {
                return actor.window().pace().turnNanos();
            }
        }
        return 0;
    }
}
