package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.runs.LocalActor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The running {@link LocalActor}s of one actor system. Thread-safe. */
public final class LocalActors implements Extension {

    private static final ExtensionId<LocalActors> ID = new ExtensionId<>() {
        @Override
        public LocalActors createExtension(ActorSystem<?> system) {
            return new LocalActors();
        }
    };

    private final Map<ReplicaId, LocalActor> all = new ConcurrentHashMap<>();

    private LocalActors() {}

    public static LocalActors of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** To be called before any handle can learn of the replica. */
    public void add(ReplicaId replica, LocalActor actor) {
        all.put(replica, actor);
    }

    public void remove(ReplicaId replica, LocalActor actor) {
        all.remove(replica, actor);
    }

    /** Null if the replica runs elsewhere, has ended, or is no actor behind a router. */
    public @Nullable LocalActor find(ReplicaId replica) {
        return all.get(replica);
    }
}
