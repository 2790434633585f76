package io.swell.controller;

import akka.actor.PoisonPill;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.ClusterSingletonSettings;
import akka.cluster.typed.SingletonActor;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.controller.cycle.cluster.SingletonName;
import io.swell.controller.nodes.providers.ProviderActors;
import io.swell.controller.saved.ControllerData;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.ControllerCommand;
import java.time.Duration;
import java.util.SplittableRandom;

/** Runs the controller as a cluster singleton. */
public final class ControllerSingleton {

    /** Processes with this role may host the controller. */
    public static final String ROLE = ControllerData.ROLE;

    /**
     * Time between the removal of the old controller's node and the start of the new controller. The old one need not
     * have ended: its term is lower, so its orders are refused. 0 would mean Akka's own margin of many seconds.
     */
    private static final Duration REMOVAL_MARGIN = Duration.ofMillis(1);

    private ControllerSingleton() {}

    /**
     * Makes this process a possible host of the controller if it has the role, and returns a ref to the controller.
     *
     * <p>The ref buffers nothing: messages sent while there is no controller are lost. Senders repeat what is not
     * answered, and a report from before a fail-over would be worthless after it.
     */
    public static ActorRef<ControllerCommand> init(ActorSystem<?> system, SwellSettings settings) {
        String name = SingletonName.requireFree(system);
        if (Cluster.get(system).selfMember().hasRole(ROLE)) {
            // Starts the replicator: terms are written to a majority of these processes.
            ControllerData.get(system).handOverOnLeaving(LocalController.get(system)::ended);
            settings.nodePools()
                    .forEach(
                            ProviderActors.get(system)::of); // A wrong provider stops the start, not a later fail-over.
        }
        ControllerHosts.startHistory(system);
        Behavior<ControllerCommand> controller = Behaviors.supervise(
                        ControllerActor.create(settings, System::nanoTime, new SplittableRandom()))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.2));
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(SingletonName.guard(controller, name), name)
                        .withProps(MailboxSelector.fromConfig(ControllerMailbox.CONFIG_PATH)
                                .withDispatcherFromConfig(settings.controller().dispatcher()))
                        .withSettings(ClusterSingletonSettings.create(system)
                                .withRole(ROLE)
                                .withRemovalMargin(REMOVAL_MARGIN)
                                .withBufferSize(0)));
    }

    /** The name of the system actor that starts and stops the controller. */
    public static String managerName(ActorSystem<?> system) {
        return SingletonName.MANAGER + SingletonName.of(system);
    }

    /** Stops the singleton's manager on this node, and with it the controller. Only for a node that exits. */
    public static void stopWithoutSuccessor(ActorSystem<?> system) {
        system.classicSystem()
                .actorSelection("/system/" + managerName(system))
                .tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender());
    }
}
