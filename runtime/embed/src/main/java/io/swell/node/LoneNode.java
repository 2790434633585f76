package io.swell.node;

import akka.actor.AbstractActor;
import akka.actor.ActorIdentity;
import akka.actor.ActorSelection;
import akka.actor.ExtendedActorSystem;
import akka.actor.FSM;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.InternalClusterAction;
import akka.cluster.ddata.Replicator;
import akka.cluster.singleton.ClusterSingletonManager$Internal$HandOverToMe$;
import akka.cluster.singleton.ClusterSingletonManager$Internal$WasOldest$;
import akka.pattern.Patterns;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.LocalController;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PusherCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import scala.Option;

/**
 * Spares the only node of a cluster the timers by which nodes wait for each other. They would add two seconds to each test that creates an
 * actor system. Each message here only brings forward what a timer does anyway, so one that is lost costs just that time.
 */
@InternalApi
public final class LoneNode {

    private static final String DAEMON = "cluster/core/daemon";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private LoneNode() {}

    /**
     * Introduces the node's parts to its first controller.
     *
     * @param proxy of the controller's singleton, which looks for it only at intervals
     */
    static void hurryStart(
            ActorSystem<?> system,
            ActorRef<ControllerCommand> proxy,
            ActorRef<PusherCommand> pusher,
            Optional<ActorRef<HostCommand>> host) {
        LocalController.get(system).first().thenAccept(controller -> {
            if (isAlone(system)) {
                proxy.unsafeUpcast().tell(new ActorIdentity("", Option.apply(Adapter.toClassic(controller))));
                pusher.tell(new MetricsPusherActor.NoteController());
                host.ifPresent(present -> hurryListing(system, present));
            }
        });
    }

    /** The receptionist lists the host when its replicator next announces changes. The host's registration must have arrived by then. */
    private static void hurryListing(ActorSystem<?> system, ActorRef<HostCommand> host) {
        afterEarlierMessages(host)
                .thenCompose(registered -> afterEarlierMessages(system.receptionist()))
                .thenRun(() -> select(system, "clusterReceptionist/replicator")
                        .tell(Replicator.flushChanges(), akka.actor.ActorRef.noSender()));
    }

    private static CompletionStage<?> afterEarlierMessages(ActorRef<?> actor) {
        return Patterns.ask(Adapter.toClassic(actor), new Identify(""), ANSWER_LIMIT);
    }

    /**
     * For the phase {@code cluster-exiting}. Lets the leader move the node to Exiting, and then the singleton's manager stop the controller.
     * The manager gets a request for a hand-over: that stops the controller, but the manager stays to answer Akka's tasks of this phase.
     */
    public static void hurryExit(ActorSystem<?> system) {
        select(system, DAEMON).tell(InternalClusterAction.LeaderActionsTick$.MODULE$, akka.actor.ActorRef.noSender());
        ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(
                        Props.create(ControllerEnd.class, () -> new ControllerEnd(system)), "swell-controller-end");
    }

    /** Asks for the hand-over once the manager has heard of the exit. The manager would warn if it heard of that during the hand-over. */
    private static final class ControllerEnd extends AbstractActor {

        private final ActorSystem<?> system;
        private final ActorSelection manager;

        ControllerEnd(ActorSystem<?> system) {
            this.system = system;
            this.manager = select(system, ControllerSingleton.managerName(system));
        }

        @Override
        public void preStart() {
            manager.tell(new FSM.SubscribeTransitionCallBack(getSelf()), getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(FSM.CurrentState.class, current -> onState(current.state()))
                    .match(FSM.Transition.class, transition -> onState(transition.to()))
                    .build();
        }

        private void onState(Object state) {
            if (state instanceof ClusterSingletonManager$Internal$WasOldest$ && isAlone(system)) {
                manager.tell(
                        ClusterSingletonManager$Internal$HandOverToMe$.MODULE$, Adapter.toClassic(system.ignoreRef()));
            }
        }
    }

    public static boolean isAlone(ActorSystem<?> system) {
        return Cluster.get(system).state().members().size() <= 1;
    }

    private static ActorSelection select(ActorSystem<?> system, String systemActor) {
        return system.classicSystem().actorSelection("/system/" + systemActor);
    }
}
