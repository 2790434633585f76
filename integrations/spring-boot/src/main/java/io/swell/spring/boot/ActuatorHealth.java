package io.swell.spring.boot;

import io.swell.NodeCondition;
import io.swell.Swell;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Adds the component {@code swell} to Actuator's health. It uses reflection, since Spring Boot 4 has moved these types. */
final class ActuatorHealth implements ImportBeanDefinitionRegistrar {

    private static final List<String> PACKAGES =
            List.of("org.springframework.boot.health.contributor", "org.springframework.boot.actuate.health");

    /** Actuator names the component after its bean. */
    private static final String BEAN = "swellHealthIndicator";

    private final BeanFactory beans;
    private final Environment environment;
    private final ClassLoader loader;

    ActuatorHealth(BeanFactory beans, Environment environment, ClassLoader loader) {
        this.beans = beans;
        this.environment = environment;
        this.loader = loader;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
        boolean byDefault = environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
        if (environment.getProperty("management.health.swell.enabled", Boolean.class, byDefault)
                && !registry.containsBeanDefinition(BEAN)) {
            PACKAGES.stream()
                    .map(name -> name + ".HealthIndicator")
                    .filter(name -> ClassUtils.isPresent(name, loader))
                    .findFirst()
                    .map(name -> definition(ClassUtils.resolveClassName(name, loader)))
                    .ifPresent(definition -> registry.registerBeanDefinition(BEAN, definition));
        }
    }

    private <T> RootBeanDefinition definition(Class<T> indicator) {
        return new RootBeanDefinition(indicator, () -> indicator(indicator, beans.getBean(Swell.class)));
    }

    private <T> T indicator(Class<T> type, Swell swell) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "health" -> health(method.getReturnType(), swell.condition());
                case "equals" -> proxy == arguments[0];
                default -> method.invoke(this, arguments);
            };
        };
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
    }

    private static Object health(Class<?> health, NodeCondition node) throws ReflectiveOperationException {
        Optional<String> reason = node.whyNotAlive().or(node::whyNotReady);
        String status = reason.isEmpty() ? "UP" : node.whyNotAlive().isPresent() ? "DOWN" : "OUT_OF_SERVICE";
        Object builder = health.getMethod("status", String.class).invoke(null, status);
        builder.getClass()
                .getMethod("withDetails", Map.class)
                .invoke(builder, reason.map(text -> Map.of("reason", text)).orElse(Map.of()));
        return builder.getClass().getMethod("build").invoke(builder);
    }
}
