package io.swell.replica.factory;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.streams.StreamTypes;
import io.swell.shared.json.JsonParameters;
import io.swell.shared.json.JsonSchemas;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.service.JsonDescription;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The types of a handler's requests and responses, by which calls in JSON are converted. */
public record HandlerTypes(Type request, Type response) {

    /** A handler of a generic class, which is given its types when it is created. */
    public interface Source {
        Optional<HandlerTypes> types();
    }

    static Optional<HandlerTypes> ofInstance(RequestHandler<?, ?> handler) {
        return handler instanceof Source source ? source.types() : of(handler.getClass());
    }

    /** @param handler a subtype of {@link RequestHandler}; empty for lambdas, wildcards and generic classes */
    static Optional<HandlerTypes> of(Type handler) {
        GenericTypes types = GenericTypes.of(handler);
        Type request = types.resolve(RequestHandler.class.getTypeParameters()[0]);
        Type response = types.resolve(RequestHandler.class.getTypeParameters()[1]);
        boolean isDeclared = request != Object.class
                || (handler instanceof Class<?> type && type.getTypeParameters().length == 0 && !isRaw(type));
        return isDeclared ? Optional.of(new HandlerTypes(request, response)) : Optional.empty();
    }

    /** Whether the handler declares that it answers with a stream. */
    public boolean isStream() {
        return StreamTypes.isStream(GenericTypes.rawClass(response));
    }

    /** The type of the response, or of its elements if it is a stream. */
    public Type result() {
        return StreamTypes.elementsOf(response);
    }

    public JsonDescription describe(PayloadJson json) {
        JsonSchemas schemas = json.schemas();
        var handler = new JsonDescription.Method(
                "",
                schemas.of(request),
                true,
                schemas.of(result()),
                isStream(),
                false,
                List.of(),
                JsonParameters.ofHandler(json, request).forms(result(), schemas));
        return new JsonDescription(List.of(handler), schemas.definitions());
    }

    private static boolean isRaw(Class<?> handler) {
        return Arrays.asList(handler.getGenericInterfaces()).contains(RequestHandler.class);
    }

    /** The types in the result of a factory's {@code create}. */
    static Optional<HandlerTypes> ofFactory(Class<?> factory) {
        try {
            return of(factory.getMethod("create", ReplicaContext.class).getGenericReturnType());
        } catch (NoSuchMethodException _) {
            return Optional.empty();
        }
    }
}
