package io.swell.node.requests;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.shared.load.ServiceTally;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.List;

/**
 * Sends the service times that this process has measured to the history beside the controller, where they outlast the process.
 * They are not part of load reports, since no decision needs them. A lost message only makes the sample smaller.
 */
public final class ServiceTimesActor {

    private static final long SHORTEST_PAUSE_MILLIS = 5_000;

    /** The pause grows with the cluster, so that the history hears from one process in this time. */
    private static final long PAUSE_MILLIS_PER_MEMBER = 2_000;

    /** At most 100 KB, far below Artery's frame of 256 KiB. */
    private static final int DEPLOYMENTS_PER_MESSAGE = 200;

    private record Due(long afterMillis) {}

    private ServiceTimesActor() {}

    /** Starts the actor of this process. */
    public static void start(ActorSystem<?> system, ServiceTally tally) {
        Behavior<Due> behavior = Behaviors.withTimers(timers -> {
            schedule(system, timers);
            return Behaviors.receiveMessage(due -> {
                send(system, tally.take(), due.afterMillis());
                schedule(system, timers);
                return Behaviors.same();
            });
        });
        var _ = system.systemActorOf(behavior, "swell-service-times", DefaultThreads.props());
    }

    private static void schedule(ActorSystem<?> system, TimerScheduler<Due> timers) {
        int members = Cluster.get(system).state().members().size();
        long millis = Math.max(SHORTEST_PAUSE_MILLIS, members * PAUSE_MILLIS_PER_MEMBER);
        timers.startSingleTimer(new Due(millis), Duration.ofMillis(millis));
    }

    private static void send(ActorSystem<?> system, List<ServiceTimes> times, long millis) {
        List<Member> hosts = ControllerHosts.inOrder(system);
        for (int from = 0; from < times.size() && !hosts.isEmpty(); from += DEPLOYMENTS_PER_MESSAGE) {
            List<ServiceTimes> part = times.subList(from, Math.min(times.size(), from + DEPLOYMENTS_PER_MESSAGE));
            ControllerHosts.history(system, hosts.getFirst())
                    .tell(new HistoryCommand.KeepCopy(
                            List.of(), List.of(), List.of(new HistoryCommand.Served(millis, part))));
        }
    }
}
