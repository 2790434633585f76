package io.swell.spring.boot;

import io.swell.NodeCondition;
import io.swell.spring.beans.DeploymentBeans;
import io.swell.spring.health.ApplicationHealth;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Adds two components to Actuator's health: {@code swell} for this node, and {@code swellDeployments} for the application's deployments
 * in the cluster. It uses reflection, since Spring Boot 4 has moved these types.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ActuatorHealth implements BeanDefinitionRegistryPostProcessor {

    /** The health of one component. */
    record Report(String status, Map<String, String> details) {}

    private static final List<String> PACKAGES =
            List.of("org.springframework.boot.health.contributor", "org.springframework.boot.actuate.health");

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) registry;
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        boolean byDefault = environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
        // AOT processing cannot turn these definitions into code, so they are added at run time.
        if (!DeploymentBeans.isAotProcessing()
                && environment.getProperty("management.health.swell.enabled", Boolean.class, byDefault)) {
            PACKAGES.stream()
                    .map(name -> name + ".HealthIndicator")
                    .filter(name -> ClassUtils.isPresent(name, beans.getBeanClassLoader()))
                    .findFirst()
                    .map(name -> ClassUtils.resolveClassName(name, beans.getBeanClassLoader()))
                    .ifPresent(type -> {
                        register("swell", type, node -> ofNode(node.swell().condition()), beans);
                        register("swellDeployments", type, node -> node.states().health(), beans);
                    });
        }
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

    /** Actuator names the component after its bean. */
    private static <T> void register(
            String component, Class<T> type, Function<SpringNode, Report> report, DefaultListableBeanFactory beans) {
        String name = component + "HealthIndicator";
        if (!beans.containsBeanDefinition(name)) {
            beans.registerBeanDefinition(name, new RootBeanDefinition(type, () -> {
                SpringNode node = beans.getBean(SpringNode.class);
                return indicator(type, () -> node.hasNode() ? report.apply(node) : withoutNode(node));
            }));
        }
    }

    /** The status UNKNOWN does not change the overall health: the application serves all the same. */
    private static Report withoutNode(SpringNode node) {
        return node.whyNotStarted()
                .map(why -> new Report("UNKNOWN", Map.of("reason", why)))
                .orElseGet(() -> new Report("UP", Map.of()));
    }

    private static Report ofNode(NodeCondition node) {
        Optional<String> reason =
                node.whyNotAlive().or(node::whyNotReady).filter(why -> !why.equals(ApplicationHealth.REFUSES));
        return new Report(
                reason.isEmpty() ? "UP" : node.whyNotAlive().isPresent() ? "DOWN" : "OUT_OF_SERVICE",
                reason.map(text -> Map.of("reason", text)).orElse(Map.of()));
    }

    private static <T> T indicator(Class<T> type, Supplier<Report> report) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "health" -> health(method.getReturnType(), report.get());
                case "equals" -> proxy == arguments[0];
                default -> method.invoke(report, arguments);
            };
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object health(Class<?> health, Report report) throws ReflectiveOperationException {
        Object builder = health.getMethod("status", String.class).invoke(null, report.status());
        builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
        return builder.getClass().getMethod("build").invoke(builder);
    }
}
