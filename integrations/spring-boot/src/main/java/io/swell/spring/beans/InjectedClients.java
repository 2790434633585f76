package io.swell.spring.beans;

import static java.util.Objects.requireNonNull;

import io.swell.Swell;
import io.swell.spring.SwellClient;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Finds what {@link SwellClient} injects: the bean that stands for the deployment, which may be a mock. The annotation is an
 * expression and no qualifier, so that it also works where no bean definition shows it, as in a test's field, and accepts the unqualified
 * mock of a test slice.
 */
public final class InjectedClients {

    /** Keeps Spring from treating the client as a new bean, which it would post-process again. */
    public record Injected(Object client) {}

    private record Key(String deployment, Type type) {}

    private final ConfigurableListableBeanFactory beans;
    private final ConfigurableEnvironment environment;

    /** Shared, since objects of a short scope would create one client after another. */
    private final Map<Key, Object> withoutBean = new ConcurrentHashMap<>();

    public InjectedClients(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    public Injected at(InjectionPoint point) {
        String deployment = environment.resolveRequiredPlaceholders(
                requireNonNull(point.getAnnotation(SwellClient.class)).value());
        ResolvableType type = InjectionPoints.typeOf((DependencyDescriptor) point);
        if (!ClientBeans.canBeClient(type)) {
            throw new StartRefused("@SwellClient(\"" + deployment + "\") must have the type of a service's interface,"
                    + " DeploymentHandle<Request, Response> or JsonClient, was: " + type);
        }
        Optional<String> name = ClientBeans.find(deployment, type, beans);
        if (name.isPresent()) {
            return new Injected(beans.getBean(name.get()));
        }
        Swell swell = beans.getBeanProvider(Swell.class).getIfAvailable();
        return new Injected(
                swell == null
                        ? substitute(deployment, type)
                        : withoutBean.computeIfAbsent(
                                new Key(deployment, type.getType()),
                                key -> ClientBeans.create(deployment, type, swell)));
    }

    /** Without a node, it is the bean with the deployment's name, or the only one of its type. */
    private Object substitute(String deployment, ResolvableType type) {
        List<String> names = Stream.of(beans.getBeanNamesForType(type))
                .filter(name -> !beans.isCurrentlyInCreation(name))
                .toList();
        if (names.contains(deployment) || names.size() == 1) {
            return beans.getBean(names.size() == 1 ? names.getFirst() : deployment);
        }
        throw new StartRefused("@SwellClient(\"" + deployment + "\") has no node to call, since this is a test slice or"
                + " swell.enabled is false; add a bean or a @MockitoBean of the type " + type
                + (names.isEmpty() ? "" : " with the name " + deployment));
    }
}
