package io.swell.shared.trace;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contexts of OpenTelemetry 1. Its Java agent has a renamed copy of the API, which also holds the contexts of the program's own API. So
 * that copy is used if the agent runs, and the program needs no API.
 */
final class OpenTelemetryContexts implements ContextLibrary {

    private static final LibraryClasses AGENT =
            new LibraryClasses("io.opentelemetry.javaagent.shaded.io.opentelemetry.");
    private static final LibraryClasses API = new LibraryClasses("io.opentelemetry.");
    private static final String GLOBAL = "api.GlobalOpenTelemetry";
    private static final String CONTEXT = "context.Context";
    private static final String PROPAGATOR = "context.propagation.TextMapPropagator";

    private final LibraryClasses classes;
    private final MethodHandle root;
    private final MethodHandle current;
    private final MethodHandle makeCurrent;
    private final MethodHandle inject;
    private final MethodHandle extract;
    private final MethodHandle global;

    /** The {@code TextMapGetter} and {@code TextMapSetter} of a map. */
    private final Object mapAccess;

    private final Object w3c;
    private volatile @Nullable Object settledPropagator;

    private OpenTelemetryContexts(LibraryClasses classes) throws Throwable {
        this.classes = classes;
        Class<?> context = classes.type(CONTEXT);
        Class<?> getter = classes.type("context.propagation.TextMapGetter");
        Class<?> setter = classes.type("context.propagation.TextMapSetter");
        root = classes.method(CONTEXT, "root");
        current = classes.method(CONTEXT, "current");
        makeCurrent = classes.method(CONTEXT, "makeCurrent");
        inject = classes.method(PROPAGATOR, "inject", context, Object.class, setter);
        extract = classes.method(PROPAGATOR, "extract", context, Object.class, getter);
        global = globalOf(classes);
        mapAccess = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {getter, setter}, OpenTelemetryContexts::accessMap);
        Object trace = classes.method("api.trace.propagation.W3CTraceContextPropagator", "getInstance")
                .invoke();
        Object baggage = classes.method("api.baggage.propagation.W3CBaggagePropagator", "getInstance")
                .invoke();
        w3c = classes.method(PROPAGATOR, "composite", Iterable.class).invoke(List.of(trace, baggage));
    }

    static Optional<ContextLibrary> find() throws Throwable {
        if (AGENT.has(GLOBAL) && isSet(globalOf(AGENT))) {
            return Optional.of(new OpenTelemetryContexts(AGENT));
        }
        return API.has(GLOBAL) ? Optional.of(new OpenTelemetryContexts(API)) : Optional.empty();
    }

    /** Asking for the global instance before the program has set it would make that fail. Older versions can tell only by a field. */
    private static MethodHandle globalOf(LibraryClasses classes) throws ReflectiveOperationException {
        try {
            return classes.method(GLOBAL, "isSet");
        } catch (NoSuchMethodException older) {
            Field instance = classes.type(GLOBAL).getDeclaredField("globalOpenTelemetry");
            instance.setAccessible(true);
            return MethodHandles.lookup().unreflectGetter(instance);
        }
    }

    private static boolean isSet(MethodHandle global) throws Throwable {
        Object answer = global.invoke();
        return answer != null && !answer.equals(false);
    }

    @SuppressWarnings("unchecked") // write and read pass such maps
    private static @Nullable Object accessMap(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "keys" -> ((Map<Object, Object>) arguments[0]).keySet();
            case "get" -> ((Map<Object, Object>) arguments[0]).get(arguments[1]);
            case "set" -> ((Map<Object, Object>) arguments[0]).put(arguments[1], arguments[2]);
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    /** The program's global one, or else W3C's for trace and baggage. */
    private Object propagator() throws Throwable {
        Object settled = settledPropagator;
        if (settled == null && isSet(global)) {
            Object own = classes.method("context.propagation.ContextPropagators", "getTextMapPropagator")
                    .invoke(classes.method(GLOBAL, "getPropagators").invoke());
            Collection<?> fields =
                    (Collection<?>) classes.method(PROPAGATOR, "fields").invoke(own);
            settled = fields.isEmpty() ? w3c : own;
            settledPropagator = settled;
        }
        return settled == null ? w3c : settled;
    }

    @Override
    public boolean followsMessages() {
        return classes.equals(AGENT);
    }

    @Override
    public Object empty() throws Throwable {
        return root.invoke();
    }

    @Override
    public Object current() throws Throwable {
        return current.invoke();
    }

    @Override
    public AutoCloseable enter(Object context) throws Throwable {
        return (AutoCloseable) makeCurrent.invoke(context);
    }

    @Override
    public Map<String, String> write(Object context) throws Throwable {
        Map<String, String> fields = new HashMap<>();
        inject.invoke(propagator(), context, fields, mapAccess);
        return fields;
    }

    @Override
    public Object read(Map<String, String> fields) throws Throwable {
        return extract.invoke(propagator(), empty(), fields, mapAccess);
    }
}
