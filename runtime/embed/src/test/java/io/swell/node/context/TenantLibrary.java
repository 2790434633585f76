package io.swell.node.context;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps a tenant in a thread's context, as a program would. It uses reflection, since each JVM has only one of these libraries. */
enum TenantLibrary {
    API("io.opentelemetry."),
    AGENT("io.opentelemetry.javaagent.shaded.io.opentelemetry."),
    KAMON("kamon.");

    static final String NOBODY = "nobody";
    private static final String KEY = "tenant";
    private static final String BAGGAGE = "api.baggage.Baggage";

    private final String prefix;

    TenantLibrary(String prefix) {
        this.prefix = prefix;
    }

    String tenant() {
        return Objects.toString(
                this == KAMON
                        ? call(
                                "context.Context",
                                call("Kamon", null, "currentContext"),
                                "getTag",
                                call("tag.Lookups", null, "plain", KEY))
                        : call(BAGGAGE, call(BAGGAGE, null, "current"), "getEntryValue", KEY),
                NOBODY);
    }

    <T> T as(String tenant, Supplier<T> work) throws Exception {
        AutoCloseable scope = tenant.equals(NOBODY) ? () -> {} : (AutoCloseable) enter(tenant);
        try (scope) {
            return work.get();
        }
    }

    private Object enter(String tenant) {
        if (this == KAMON) {
            return call("Kamon", null, "storeContext", call("context.Context", null, "of", KEY, tenant));
        }
        Object builder = call(BAGGAGE + "Builder", call(BAGGAGE, null, "builder"), "put", KEY, tenant);
        return call(BAGGAGE, call(BAGGAGE + "Builder", builder, "build"), "makeCurrent");
    }

    private Object call(String type, @Nullable Object target, String name, Object... arguments) {
        try {
            for (Method method : Class.forName(prefix + type).getMethods()) {
                Class<?>[] types = method.getParameterTypes();
                if (method.getName().equals(name)
                        && types.length == arguments.length
                        && IntStream.range(0, types.length).allMatch(i -> types[i].isInstance(arguments[i]))) {
                    return method.invoke(target, arguments);
                }
            }
            throw new NoSuchMethodException(name);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + "." + name, e);
        }
    }
}
