package io.swell.node;

import akka.actor.ActorIdentity;
import akka.actor.ActorSelection;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.InternalClusterAction;
import akka.cluster.ddata.Replicator;
import akka.cluster.singleton.ClusterSingletonManager$Internal$HandOverToMe$;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.LocalController;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.PusherCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.Option;

/**
 * Spares the only node of a cluster the timers by which nodes wait for each other. They would add two seconds to each test that creates an
 * actor system. Each message here only brings forward what a timer does anyway, so one that is lost costs just that time.
 */
@InternalApi
public final class LoneNode {

    private static final String DAEMON = "cluster/core/daemon";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

    private LoneNode() {}

    /**
     * Introduces the node's parts to its first controller.
     *
     * @param proxy of the controller's singleton, which looks for it only at intervals
     */
    static void hurryStart(ActorSystem<?> system, ActorRef<ControllerCommand> proxy, ActorRef<PusherCommand> pusher) {
        LocalController.get(system).first().thenAccept(controller -> {
            if (isAlone(system)) {
                proxy.unsafeUpcast().tell(new ActorIdentity("", Option.apply(Adapter.toClassic(controller))));
                pusher.tell(new MetricsPusherActor.NoteController());
                // The receptionist lists the replica host when its replicator next announces changes.
                select(system, "clusterReceptionist/replicator")
                        .tell(Replicator.flushChanges(), akka.actor.ActorRef.noSender());
            }
        });
    }

    /**
     * For the phase {@code cluster-exiting}. Lets the leader move the node to Exiting, and then the singleton's manager stop the controller.
     * The manager gets a request for a hand-over: that stops the controller, but the manager stays to answer Akka's tasks of this phase.
     */
    public static void hurryExit(ActorSystem<?> system) {
        String manager = ControllerSingleton.managerName(system);
        select(system, DAEMON).tell(InternalClusterAction.LeaderActionsTick$.MODULE$, akka.actor.ActorRef.noSender());
        // The news of the exit takes this way to the manager, which would warn if that came during the hand-over.
        CompletionStage<?> passed = CompletableFuture.completedFuture(null);
        for (String actor : List.of(DAEMON, "cluster/core/publisher", manager + "/$a")) {
            passed = passed.thenCompose(before -> select(system, actor).resolveOne(ANSWER_LIMIT));
        }
        passed.thenRun(() -> {
            if (isAlone(system) && LocalController.get(system).running().isPresent()) {
                select(system, manager)
                        .tell(
                                ClusterSingletonManager$Internal$HandOverToMe$.MODULE$,
                                Adapter.toClassic(system.ignoreRef()));
            }
        });
    }

    public static boolean isAlone(ActorSystem<?> system) {
        return Cluster.get(system).state().members().size() <= 1;
    }

    private static ActorSelection select(ActorSystem<?> system, String systemActor) {
        return system.classicSystem().actorSelection("/system/" + systemActor);
    }
}
