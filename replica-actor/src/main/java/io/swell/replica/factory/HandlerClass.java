package io.swell.replica.factory;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.shared.text.Failures;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The handler class of a deployment: a {@link RequestHandlerFactory}, or a {@link RequestHandler} or a service with a constructor.
 */
final class HandlerClass implements RequestHandlerFactory {

    private final String name;
    private final Class<?> type;
    private final ClassAdapter adapter;

    private HandlerClass(String name, Class<?> type, ClassAdapter adapter) {
        this.adapter = adapter;
        this.name = name;
        this.type = type;
    }

    static HandlerClass load(String name, ClassLoader classLoader, ClassAdapter adapter)
            throws HandlerUnusableException {
        Class<?> type;
        try {
            type = Class.forName(name, true, classLoader);
        } catch (ClassNotFoundException _) {
            throw new HandlerUnusableException("handler " + name + " is not on the class path");
        } catch (Throwable e) {
            throw new HandlerUnusableException("handler " + name + " could not be loaded", e);
        }
        HandlerClass named = new HandlerClass(name, type, adapter);
        named.check();
        return named;
    }

    private void check() throws HandlerUnusableException {
        if (!isFactory()
                && !RequestHandler.class.isAssignableFrom(type)
                && adapted().isEmpty()) {
            throw unusable(
                    "implements neither RequestHandler nor RequestHandlerFactory, nor the interface of a service");
        }
        if (type.isInterface() || Modifier.isAbstract(type.getModifiers())) {
            throw unusable("is abstract; name a class that can be created");
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw unusable("must be public");
        }
        if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
            throw unusable("must be static, as a class inside another");
        }
        if (constructor() == null && (isFactory() || constructor(ReplicaContext.class) == null)) {
            throw unusable("must have a public constructor "
                    + (isFactory() ? "without parameters" : "that takes a ReplicaContext or nothing"));
        }
    }

    /** Empty for a handler or a factory, whatever else it implements. */
    Optional<RequestHandlerFactory> adapted() throws HandlerUnusableException {
        try {
            return isFactory() || RequestHandler.class.isAssignableFrom(type)
                    ? Optional.empty()
                    : adapter.adapt(type, this::instance);
        } catch (IllegalArgumentException e) {
            throw unusable("cannot be used: " + e.getMessage());
        }
    }

    private boolean isFactory() {
        return RequestHandlerFactory.class.isAssignableFrom(type);
    }

    @Override
    public RequestHandler<?, ?> create(ReplicaContext context) throws Exception {
        if (isFactory()) {
            return ((RequestHandlerFactory) construct(Objects.requireNonNull(constructor()))).create(context);
        }
        Optional<RequestHandlerFactory> adapted = adapted();
        return adapted.isPresent() ? adapted.get().create(context) : (RequestHandler<?, ?>) instance(context);
    }

    private Object instance(ReplicaContext context) throws Exception {
        Constructor<?> withContext = constructor(ReplicaContext.class);
        return withContext == null ? construct(Objects.requireNonNull(constructor())) : construct(withContext, context);
    }

    private @Nullable Constructor<?> constructor(Class<?>... parameters) {
        try {
            return type.getConstructor(parameters);
        } catch (NoSuchMethodException _) {
            return null;
        }
    }

    private Object construct(Constructor<?> constructor, Object... arguments) throws Exception {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new HandlerUnusableException("the constructor of handler " + name + " failed", Failures.unwrap(e));
        }
    }

    private HandlerUnusableException unusable(String rule) {
        return new HandlerUnusableException("handler " + name + " " + rule);
    }
}
