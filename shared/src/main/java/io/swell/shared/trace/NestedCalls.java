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

    /** The replica that is this actor or one of its ancestors; null for none. */
    public @Nullable CallOrigin ownerOf(ActorRef<?> actor) {
        for (ActorPath path = actor.path(); !(path instanceof RootActorPath); path = path.parent()) {
            CallOrigin owner = replicas.get(path);
            if (owner != null) {
                return owner;
            }
        }
        return null;
    }
}
