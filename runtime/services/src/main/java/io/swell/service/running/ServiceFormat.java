package io.swell.service.running;

import akka.actor.typed.ActorSystem;
import io.swell.service.ExceptionPolicy;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceMethod;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.trace.Interceptors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the values of a service's methods are sent in one actor system. Clients and replicas each have one. Thread-safe. */
public final class ServiceFormat {

    private final Map<String, MethodFormat> methods = new LinkedHashMap<>();

    /**
     * Lets the process accept all classes that the interface names.
     *
     * @throws IllegalArgumentException naming everything that cannot be sent
     */
    public ServiceFormat(ServiceDescription<?> description, ActorSystem<?> system) {
        requireServices(List.of(description.type()), system);
        List<ExceptionPolicy> policies = Interceptors.get(system).of(ExceptionPolicy.class);
        List<ClassLoader> loaders = Stream.of(
                        description.type().getClassLoader(),
                        system.dynamicAccess().classLoader())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        for (ServiceMethod method : description.methods()) {
            methods.put(method.name(), new MethodFormat(method, policies, loaders, PayloadFormat.get(system)));
        }
    }

    /** Throws an {@link IllegalArgumentException} that names everything that keeps these interfaces from being services. */
    public static void requireServices(Collection<? extends Class<?>> services, ActorSystem<?> system) {
        PayloadFormat format = PayloadFormat.get(system);
        List<String> refusals = new ArrayList<>();
        for (Class<?> service : new LinkedHashSet<>(services)) {
            List<String> problems =
                    ServiceDescription.problemsOf(service, method -> MethodFormat.problemsOf(method, format));
            if (!problems.isEmpty()) {
                refusals.add(service.getName() + " cannot be a service:\n  " + String.join("\n  ", problems));
            }
        }
        if (!refusals.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", refusals));
        }
    }

    public @Nullable MethodFormat method(String name) {
        return methods.get(name);
    }

    Collection<MethodFormat> methods() {
        return methods.values();
    }

    /** As in {@code find, stats}. */
    String names() {
        return String.join(", ", methods.keySet());
    }
}
