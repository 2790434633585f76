package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.handle.CallOptions;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceMethod;
import io.swell.service.running.MethodFormat;
import io.swell.shared.input.BadInput;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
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
final class JsonRoutes {

    /** @param keyType empty if this process does not have it */
    private record Route(JsonRouting routing, Optional<Type> keyType) {}

    /** Characters. A longer argument is not read here, on the caller's thread, and its call has no key. */
    private static final int LONGEST_KEY = 16 * 1_024;

    private final Supplier<Optional<ServiceDescription<?>>> description;
    private final PayloadJson json;

    /** Has only methods that exist, so callers cannot fill it. */
    private final Map<String, Route> answered = new ConcurrentHashMap<>();

    JsonRoutes(Supplier<Optional<ServiceDescription<?>>> description, PayloadJson json) {
        this.description = description;
        this.json = json;
    }

    /** The caller's options, with what the method declares. */
    CallOptions options(CallOptions given, String method, JsonCall call) {
        Route route = answered.get(method);
        if (route == null) {
            route = routeOf(
                    method, declared(method).map(MethodFormat::routingOf).orElse(JsonRouting.PLAIN));
        }
        CallOptions options = route.routing().isIdempotent() ? given.asIdempotent() : given;
        return route.routing().key() < 0 || options.hasKey()
                ? options
                : keyOf(route, call).map(options::withKey).orElse(options);
    }

    /** Notes what a replica that ran the method has sent. */
    void learn(String method, @Nullable JsonRouting sent) {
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
                        ? Optional.of(service.methods().getFirst())
                        : service.method(method));
    }

    /** The JSON of the argument that is the key. */
    private String argumentOf(JsonRouting routing, JsonCall call) {
        String name = routing.parameters().get(routing.key());
        if (call.upload() == null) {
            return routing.parameters().size() == 1
                    ? call.request()
                    : json.members(call.request(), routing.parameters()).getOrDefault(name, "null");
        }
        return call.upload().items().stream()
                .filter(item -> item.name().equals(name) && item.bytes().length <= LONGEST_KEY)
                .findAny()
                .map(item -> {
                    String text = new String(item.bytes(), UTF_8);
                    boolean isJson = item.mediaType().startsWith("application/json") || text.startsWith("{");
                    return isJson ? text : TextNode.valueOf(text).toString();
                })
                .orElse("null");
    }

    /** The text that a Java client takes as key. Without the type it is the same for strings, whole numbers, enums and UUIDs. */
    private Optional<String> keyOf(Route route, JsonCall call) {
        try {
            String argument = argumentOf(route.routing(), call);
            if (argument.length() > LONGEST_KEY) {
                return Optional.empty();
            }
            return route.keyType().isPresent()
                    ? Optional.of(json.read(argument, route.keyType().get()).toString())
                    : json.textOf(argument);
        } catch (BadInput _) {
            return Optional.empty(); // the replica says what is wrong
        }
    }
}
