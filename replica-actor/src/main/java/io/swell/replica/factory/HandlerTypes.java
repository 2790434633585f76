package io.swell.replica.factory;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import java.lang.reflect.Type;
import java.util.Optional;

/** The types of a handler's requests and responses, by which calls in JSON are converted. */
public record HandlerTypes(Type request, Type response) {

    /** @param handler a subtype of {@link RequestHandler}; empty for lambdas, wildcards and generic classes */
    static Optional<HandlerTypes> of(Type handler) {
        TypeFactory types = TypeFactory.defaultInstance();
        JavaType[] parameters = types.findTypeParameters(types.constructType(handler), RequestHandler.class);
        boolean isPlainClass = handler instanceof Class<?> type && type.getTypeParameters().length == 0;
        // Jackson resolves what is left open to Object.
        return parameters.length == 2 && (isPlainClass || !parameters[0].isJavaLangObject())
                ? Optional.of(new HandlerTypes(parameters[0], parameters[1]))
                : Optional.empty();
    }

    /** The types in the result of a factory's {@code create}. */
    static Optional<HandlerTypes> ofFactory(Class<?> factory) {
        try {
            return of(factory.getMethod("create", ReplicaContext.class).getGenericReturnType());
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }
}
