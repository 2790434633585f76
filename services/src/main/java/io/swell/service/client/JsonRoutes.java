package io.swell.service.client;

import io.swell.handle.CallOptions;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceMethod;
import io.swell.service.running.MethodFormat;
import io.swell.shared.input.BadInput;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.service.JsonRouting;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code Key} and {@code Idempotent} to the JSON calls of one deployment. The latest answer of a method counts, and before
 * it the interface, if this process has it. Thread-safe.
 */
public final class JsonRoutes {

    /** @param keyType empty if this process does not have it */
    private record Route(JsonRouting routing, Optional<Type> keyType) {}

    /** Characters. A longer argument is not read here, on the caller's thread, and its call has no key. */
    private static final int LONGEST_KEY = 16 * 1_024;

    private final Supplier<Optional<ServiceDescription<?>>> description;
    private final PayloadJson json;

    /** Has only methods that exist, so callers cannot fill it. */
    private final Map<String, Route> answered = new ConcurrentHashMap<>();

    public JsonRoutes(Supplier<Optional<ServiceDescription<?>>> description, PayloadJson json) {
        this.description = description;
        this.json = json;
    }

    /** The caller's options, with what the method declares. */
    public CallOptions options(CallOptions given, String method, String request) {
        Route route = answered.get(method);
        if (route == null) {
            route = routeOf(
                    method, declared(method).map(MethodFormat::routingOf).orElse(JsonRouting.PLAIN));
        }
        CallOptions options = route.routing().isIdempotent() ? given.asIdempotent() : given;
        return route.routing().key() < 0 || options.hasKey()
                ? options
                : keyOf(route, request).map(options::withKey).orElse(options);
    }

    /** Notes what a replica that ran the method has sent. */
    public void learn(String method, @Nullable JsonRouting sent) {
        JsonRouting routing = Objects.requireNonNullElse(sent, JsonRouting.PLAIN);
        Route known = answered.get(method);
        if (known == null || !known.routing().equals(routing)) {
            answered.put(method, routeOf(method, routing));
        }
    }

    private Route routeOf(String method, JsonRouting routing) {
        return new Route(
                routing,
                declared(method)
                        .filter(it -> it.key().isPresent() && it.key().getAsInt() == routing.key())
                        .map(it -> it.parameters().get(routing.key()).type()));
    }

    private Optional<ServiceMethod> declared(String method) {
        return description
                .get()
                .flatMap(service -> method.isEmpty() && service.methods().size() == 1
                        ? Optional.of(service.methods().get(0))
                        : service.method(method));
    }

    /** The text that a Java client takes as key. Without the type it is the same for strings, whole numbers, enums and UUIDs. */
    private Optional<String> keyOf(Route route, String request) {
        JsonRouting routing = route.routing();
        try {
            String argument = routing.parameters().size() == 1
                    ? request
                    : json.members(request, routing.parameters())
                            .getOrDefault(routing.parameters().get(routing.key()), "null");
            if (argument.length() > LONGEST_KEY) {
                return Optional.empty();
            }
            return route.keyType().isPresent()
                    ? Optional.of(json.read(argument, route.keyType().get()).toString())
                    : json.textOf(argument);
        } catch (BadInput e) {
            return Optional.empty(); // the replica says what is wrong
        }
    }
}
