package io.swell.node.entities;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import com.typesafe.config.Config;
import io.swell.shared.protocol.EntityTypes;
import io.swell.shared.protocol.EntityTypes.Coordinator;
import io.swell.shared.protocol.GetEntityTypes;
import io.swell.shared.threads.DefaultThreads;
import java.lang.reflect.Field;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Tells other nodes what this one has started of Cluster Sharding. Code can set roles and strategies, so they are read from the running
 * actors, which are the same for the typed and the classic API. Only fields that never change are read.
 */
public final class LocalEntities {

    static final String NAME = "swell-entities";

    private static final String GUARDIAN_KEY = "akka.cluster.sharding.guardian-name";

    private LocalEntities() {}

    /** Starts the actor that answers, if Cluster Sharding is on the class path. */
    public static void start(ActorSystem<?> system) {
        if (system.settings().config().hasPath(GUARDIAN_KEY)) {
            Behavior<GetEntityTypes> answers = Behaviors.receiveMessage(question -> {
                question.replyTo().tell(read(system));
                return Behaviors.same();
            });
            var _ = system.systemActorOf(answers, NAME, DefaultThreads.props());
        }
    }

    /** The name of the system actor above all of Cluster Sharding. */
    static String guardian(ActorSystem<?> system) {
        Config config = system.settings().config();
        return config.hasPath(GUARDIAN_KEY) ? config.getString(GUARDIAN_KEY) : "sharding";
    }

    private static EntityTypes read(ActorSystem<?> system) {
        ActorRef root = ((ExtendedActorSystem) system.classicSystem()).systemGuardian();
        if (!(child(root, guardian(system)) instanceof ActorRefWithCell guardian)) {
            return EntityTypes.NONE;
        }
        List<Coordinator> coordinators = new ArrayList<>();
        List<String> regions = new ArrayList<>();
        for (ActorRef child : CollectionConverters.asJava(guardian.children())) {
            String name = URLDecoder.decode(child.path().name(), StandardCharsets.UTF_8);
            Object actor = actorOf(child);
            if (actor != null && parameter(actor, "settings") instanceof ClusterSingletonManagerSettings singleton) {
                Object running = actorOf(child(child(child, "singleton"), "coordinator"));
                coordinators.add(new Coordinator(
                        name.replaceFirst("Coordinator$", ""),
                        OptionConverters.toJava(singleton.role()).orElse(""),
                        running != null && rebalancesSlowly(running)));
            } else if (actor != null && actor.getClass().getName().endsWith(".ShardRegion")) {
                regions.add(name);
            }
        }
        return new EntityTypes(coordinators, regions);
    }

    private static boolean rebalancesSlowly(Object coordinator) {
        Object strategy = parameter(coordinator, "allocationStrategy");
        return strategy != null
                && strategy.getClass().getName().endsWith(".ShardCoordinator$LeastShardAllocationStrategy");
    }

    /** Scala keeps a constructor's parameter in a public field if an inner class uses it. Null if there is no such field. */
    private static @Nullable Object parameter(Object actor, String name) {
        try {
            for (Field field : actor.getClass().getFields()) {
                if (field.getName().endsWith("$$" + name)) {
                    return field.get(actor);
                }
            }
            return null;
        } catch (IllegalAccessException _) {
            return null;
        }
    }

    private static @Nullable ActorRef child(@Nullable ActorRef parent, String name) {
        return parent instanceof ActorRefWithCell ref ? ref.getSingleChild(name) : null;
    }

    private static @Nullable Object actorOf(@Nullable ActorRef actor) {
        return actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell
                ? cell.actor()
                : null;
    }
}
