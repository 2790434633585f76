package io.swell.controller.cycle.cluster;

import akka.actor.ActorRefWithCell;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.protocol.ControllerCommand;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name of the controller's singleton, and the two ways to notice that the program uses it too. For a name that is taken, Akka starts
 * nothing and silently returns the first singleton's proxy.
 *
 * <p>The default cannot change: nodes find each other's singletons by their paths.
 */
public final class SingletonName {

    /** Akka's system actor for a typed singleton has this prefix before the name. */
    public static final String MANAGER = "singletonManager";

    private static final Logger LOG = LoggerFactory.getLogger(SingletonName.class);
    private static final String KEY = "swell.cluster.singleton-name";

    private SingletonName() {}

    public static String of(ActorSystem<?> system) {
        return ClusterSettings.fromConfig(system.settings().config()).singletonName();
    }

    /** Returns the name, unless the program has started its own singleton first. A node without that one's role has only its proxy. */
    public static String requireFree(ActorSystem<?> system) {
        String name = of(system);
        if (exists(system, MANAGER + name) || exists(system, "singletonProxy" + name + "-no-dc")) {
            throw new InvalidConfiguration(List.of(new ConfigProblem(
                    KEY,
                    "must differ from the names of your own cluster singletons: set it to swell-" + name
                            + " on all nodes, or rename yours",
                    name,
                    "")));
        }
        return name;
    }

    private static boolean exists(ActorSystem<?> system, String systemActor) {
        ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
        return classic.provider()
                        .resolveActorRef(classic.systemGuardian().path().child(systemActor))
                instanceof ActorRefWithCell;
    }

    /** Keeps the messages of a singleton that the program starts later from the controller, which they would crash. */
    public static Behavior<ControllerCommand> guard(Behavior<ControllerCommand> controller, String name) {
        return Behaviors.intercept(() -> new Guard(name), controller).narrow();
    }

    private static final class Guard extends BehaviorInterceptor<Object, ControllerCommand> {

        private final String name;
        private boolean hasLogged;

        Guard(String name) {
            super(Object.class);
            this.name = name;
        }

        @Override
        public Behavior<ControllerCommand> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<ControllerCommand> target) {
            if (message instanceof ControllerCommand command) {
                return target.apply(context, command);
            }
            if (!hasLogged) {
                hasLogged = true;
                LOG.error(
                        "Your cluster singleton {} does not run, since Swell's controller has that name and gets its messages. Set"
                                + " {} = swell-{} on all nodes, or rename yours. message={}",
                        name,
                        KEY,
                        name,
                        message.getClass().getName());
            }
            return Behaviors.unhandled();
        }
    }
}
