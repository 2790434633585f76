package io.swell.spring.beans;

import io.swell.JsonClient;
import io.swell.Swell;
import io.swell.TypeRef;
import io.swell.handle.DeploymentHandle;
import io.swell.spring.SwellClient;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.core.env.Environment;

/** Defines the beans that are clients: those of the application's own services, and those that {@link SwellClient} asks for. */
final class ClientBeans {

    private ClientBeans() {}

    /** A client with the metadata of the bean that it replaces. */
    static RootBeanDefinition inPlaceOf(
            DeploymentBean bean, RootBeanDefinition original, ConfigurableListableBeanFactory beans) {
        ResolvableType service = original.getResolvableType().as(bean.service().orElseThrow());
        RootBeanDefinition client = definition(
                bean.deployment(),
                service.equals(ResolvableType.NONE)
                        ? ResolvableType.forClass(bean.service().orElseThrow())
                        : service,
                beans);
        client.setBeanClass(bean.type()); // getBeansWithAnnotation looks at it; the target type decides about injection
        client.setQualifiedElement(bean.source());
        client.copyQualifiersFrom(original);
        client.setPrimary(original.isPrimary());
        client.setFallback(original.isFallback());
        client.setAutowireCandidate(original.isAutowireCandidate());
        client.setDefaultCandidate(original.isDefaultCandidate());
        client.setResourceDescription(original.getResourceDescription());
        client.setDescription(original.getDescription());
        Stream.of(
                        original.getAttribute(AbstractBeanDefinition.ORDER_ATTRIBUTE),
                        OrderUtils.getOrder(bean.source()),
                        OrderUtils.getOrder(bean.type()))
                .filter(order -> order != null)
                .findFirst()
                .ifPresent(order -> client.setAttribute(AbstractBeanDefinition.ORDER_ATTRIBUTE, order));
        return client;
    }

    /** Lets {@code @SwellClient} and {@code @Qualifier} find this bean by the name of its deployment. */
    static void standFor(String deployment, String name, DefaultListableBeanFactory beans) {
        BeanDefinition definition = beans.getBeanDefinition(name);
        definition.setAttribute(DeploymentBeans.DEPLOYMENT, deployment);
        // An explicit qualifier would hide a @Qualifier on the class, so an alias is better.
        if (!beans.isBeanNameInUse(deployment)) {
            beans.registerAlias(name, deployment);
        } else if (!name.equals(deployment) && definition instanceof AbstractBeanDefinition qualified) {
            qualified.addQualifier(new AutowireCandidateQualifier(Qualifier.class, deployment));
        }
    }

    /** The name of the bean of this type that stands for a deployment. */
    static Optional<String> find(String deployment, ResolvableType type, ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(type, true, false))
                .filter(beans::containsBeanDefinition)
                .filter(name ->
                        deployment.equals(beans.getBeanDefinition(name).getAttribute(DeploymentBeans.DEPLOYMENT)))
                .findFirst();
    }

    /** Registers a bean for each deployment and type that some bean injects with {@link SwellClient}, and returns their services. */
    static List<Class<?>> registerInjected(DefaultListableBeanFactory beans) {
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        List<Class<?>> services = new ArrayList<>();
        for (String name : beans.getBeanDefinitionNames()) {
            for (DependencyDescriptor point : InjectionPoints.of(name, beans)) {
                SwellClient client = point.getAnnotation(SwellClient.class);
                ResolvableType type = client == null ? ResolvableType.NONE : InjectionPoints.typeOf(point);
                if (client != null && canBeClient(type)) {
                    register(environment.resolvePlaceholders(client.value()), type, beans);
                    if (type.toClass().isInterface()) {
                        services.add(type.toClass());
                    }
                }
            }
        }
        return services;
    }

    private static void register(String deployment, ResolvableType type, DefaultListableBeanFactory beans) {
        if (find(deployment, type, beans).isPresent()) {
            return;
        }
        RootBeanDefinition client = definition(deployment, type, beans);
        client.setLazyInit(true);
        // Beside a bean of the application, it must not make that bean's injections ambiguous.
        client.setDefaultCandidate(Stream.of(beans.getBeanNamesForType(type, true, false))
                .allMatch(other -> other.startsWith("swellClient.")));
        String name = "swellClient." + deployment + "." + type;
        beans.registerBeanDefinition(name, client);
        standFor(deployment, name, beans);
    }

    private static RootBeanDefinition definition(
            String deployment, ResolvableType type, ConfigurableListableBeanFactory beans) {
        RootBeanDefinition client = new RootBeanDefinition(type.toClass());
        client.setTargetType(type);
        client.setInstanceSupplier(() -> create(deployment, type, beans.getBean(Swell.class)));
        // Spring would make an @EventListener of the interface a listener of the client, beside those of the replicas.
        client.setAttribute(AutoProxyUtils.ORIGINAL_TARGET_CLASS_ATTRIBUTE, Object.class);
        // Closing is left to the node, so that replicas can call while they drain.
        client.setDestroyMethodName("");
        return client;
    }

    static boolean canBeClient(ResolvableType type) {
        Class<?> raw = type.toClass();
        return raw == JsonClient.class
                || raw.isInterface()
                || (raw == DeploymentHandle.class && !(type.getType() instanceof Class));
    }

    /** For a type that {@linkplain #canBeClient can be a client}. */
    static Object create(String deployment, ResolvableType type, Swell swell) {
        Class<?> raw = type.toClass();
        if (raw == JsonClient.class) {
            return swell.jsonClient(deployment);
        } else if (raw == DeploymentHandle.class) {
            return swell.handle(
                    deployment,
                    TypeRef.of(type.getGeneric(0).getType()),
                    TypeRef.of(type.getGeneric(1).getType()));
        }
        // The marker keeps advice off the client: a transaction or a cache on the interface belongs to the replica
        // alone.
        return Proxy.newProxyInstance(
                raw.getClassLoader() == null ? Swell.class.getClassLoader() : raw.getClassLoader(),
                new Class<?>[] {raw, AopInfrastructureBean.class},
                Proxy.getInvocationHandler(swell.client(deployment, raw)));
    }
}
