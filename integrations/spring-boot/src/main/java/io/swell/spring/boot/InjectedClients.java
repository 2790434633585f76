package io.swell.spring.boot;

import static java.util.Objects.requireNonNull;

import io.swell.JsonClient;
import io.swell.Swell;
import io.swell.TypeRef;
import io.swell.handle.DeploymentHandle;
import io.swell.spring.SwellClient;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/** Creates what {@link SwellClient} asks for. Clients are shared, since beans of a short scope would create one after another. */
final class InjectedClients {

    /** Keeps Spring from treating the client as a bean, which it would post-process and offer to injections of other types. */
    public record Injected(Object client) {}

    private record Key(String deployment, Type type) {}

    private final Swell swell;
    private final Environment environment;
    private final Map<Key, Object> clients = new ConcurrentHashMap<>();

    InjectedClients(Swell swell, Environment environment) {
        this.swell = swell;
        this.environment = environment;
    }

    Injected at(InjectionPoint point) {
        String name = requireNonNull(point.getAnnotation(SwellClient.class)).value();
        Type type = point.getField() != null
                ? point.getField().getGenericType()
                : requireNonNull(point.getMethodParameter()).getGenericParameterType();
        return new Injected(
                clients.computeIfAbsent(new Key(environment.resolveRequiredPlaceholders(name), type), this::create));
    }

    private Object create(Key key) {
        Class<?> raw = ResolvableType.forType(key.type()).toClass();
        if (raw == JsonClient.class) {
            return swell.jsonClient(key.deployment());
        }
        if (raw == DeploymentHandle.class && key.type() instanceof ParameterizedType handle) {
            Type[] types = handle.getActualTypeArguments();
            return swell.handle(key.deployment(), TypeRef.of(types[0]), TypeRef.of(types[1]));
        }
        if (raw.isInterface()) {
            return swell.client(key.deployment(), raw);
        }
        throw new StartRefused("@SwellClient(\"" + key.deployment() + "\") must have the type of a service's interface,"
                + " DeploymentHandle<Request, Response> or JsonClient, was: "
                + key.type().getTypeName());
    }
}
