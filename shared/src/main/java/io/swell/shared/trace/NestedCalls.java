package io.swell.shared.trace;

import akka.actor.ActorPath;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.load.EdgeMeter;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Where the replicas, the handles and the pusher of one actor system meet, to learn which deployment calls which. Thread-safe. */
public final class NestedCalls implements Extension {

    private static final ExtensionId<NestedCalls> ID = new ExtensionId<>() {
        @Override
        public NestedCalls createExtension(ActorSystem<?> system) {
            return new NestedCalls();
        }
    };

    private final EdgeMeter edges = new EdgeMeter();

    /** An entry lasts as long as its replica's actor is referred to. */
    private final Map<ActorPath, CallOrigin> replicas = Collections.synchronizedMap(new WeakHashMap<>());

    private final Set<ActorPath> handles = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private NestedCalls() {}

    public static NestedCalls of(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    public EdgeMeter edges() {
        return edges;
    }

    /** Adds a replica. The origin must not refer to its actor, or neither is ever forgotten. */
    public void register(ActorRef<?> replica, CallOrigin origin) {
        replicas.put(replica.path(), origin);
    }

    /** Whether this actor below a replica is a spawned handle or a router, and so does none of the replica's work. */
    public boolean isHandle(ActorPath actor) {
        return handles.contains(actor);
    }

    /** Notes an actor that has opened a handle. Returns the replica that is this actor or one of its ancestors; null for none. */
    public @Nullable CallOrigin registerHandle(ActorRef<?> actor) {
        for (ActorPath path = actor.path(); !(path instanceof RootActorPath); path = path.parent()) {
            CallOrigin owner = replicas.get(path);
            if (owner != null) {
                handles.add(actor.path());
                return owner;
            }
        }
        return null;
    }
}
