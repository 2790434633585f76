package io.swell.shared.trace;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.lasting.LastingNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The interceptors of one node, by their interface. They are set before its first handle or replica exists. */
public final class Interceptors implements Extension {

    private static final ExtensionId<Interceptors> ID = new ExtensionId<>() {
        @Override
        public Interceptors createExtension(ActorSystem<?> system) {
            return LastingNode.get(system).keep(Interceptors.class, Interceptors::new);
        }
    };

    private final Map<Class<?>, List<?>> byType = new ConcurrentHashMap<>();

    private Interceptors() {}

    public static Interceptors get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    public <T> void set(Class<T> type, List<T> interceptors) {
        byType.put(type, List.copyOf(interceptors));
    }

    @SuppressWarnings("unchecked") // set has the same type
    public <T> List<T> of(Class<T> type) {
        return (List<T>) byType.getOrDefault(type, List.of());
    }
}
