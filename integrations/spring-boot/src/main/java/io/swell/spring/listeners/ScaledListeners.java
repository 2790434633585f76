package io.swell.spring.listeners;

import static java.util.Objects.requireNonNull;

import io.swell.NodeBuilder;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.SwellDeployment;
import io.swell.spring.beans.StartRefused;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The application's listener methods with {@link SwellDeployment}. They are found by their annotations before the node starts. Later
 * Spring creates their endpoints, which the adapters take before they reach Spring's registries.
 */
public final class ScaledListeners {

    private final Map<String, ScaledListener> listeners = new TreeMap<>();
    private final Map<String, Supplier<BrokerAdapter>> endpoints = new HashMap<>();
    private final List<Runnable> undos = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** @throws StartRefused if a method cannot be scaled */
    ScaledListeners(ConfigurableListableBeanFactory beans) {
        for (String bean : beans.getBeanDefinitionNames()) {
            annotatedMethods(beans.getType(bean, false))
                    .forEach((method, deployment) -> check(method, () -> {
                        ScaledListener listener =
                                new ScaledListener(ListenerMethod.of(deployment, bean, method, beans));
                        ListenerMethod.require(
                                listeners.putIfAbsent(deployment.value(), listener) == null,
                                "another listener is the deployment " + deployment.value() + " already");
                    }));
        }
        refuseProblems();
    }

    private static Map<Method, SwellDeployment> annotatedMethods(@Nullable Class<?> type) {
        if (type == null || type.getName().startsWith("org.springframework.")) {
            return Map.of();
        }
        try {
            return MethodIntrospector.selectMethods(
                    type, (MethodIntrospector.MetadataLookup<SwellDeployment>) ScaledListeners::annotationOf);
        } catch (IllegalStateException | LinkageError e) {
            return Map.of(); // its methods name classes that are absent, so Spring finds no listener there either
        }
    }

    private static @Nullable SwellDeployment annotationOf(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, Bean.class)
                ? null
                : AnnotatedElementUtils.findMergedAnnotation(method, SwellDeployment.class);
    }

    /** Adds the listeners to the deployment beans; each has the default of its {@code max-ongoing-requests}. */
    public Map<String, Integer> slotsWith(Map<String, Integer> ofBeans) {
        Map<String, Integer> all = new HashMap<>(ofBeans);
        listeners.forEach((deployment, listener) -> check(
                listener.method().method(),
                () -> ListenerMethod.require(
                        all.put(deployment, listener.method().slots()) == null,
                        "a bean is the deployment " + deployment + " already")));
        refuseProblems();
        return all;
    }

    public Set<String> deployments() {
        return listeners.keySet();
    }

    public void addTo(NodeBuilder node) {
        listeners.forEach(node::consumer);
    }

    /** For a configurer to put Spring's registry back, since the application may keep the registrar. */
    void afterRegistration(Runnable undo) {
        undos.add(undo);
    }

    /** Returns whether the endpoint of this bean and method is Swell's, so that Spring must not start it. */
    boolean takes(@Nullable Object bean, @Nullable Method invoked, Supplier<BrokerAdapter> adapter) {
        if (bean == null || invoked == null) {
            return false;
        }
        Method method = AopUtils.getMostSpecificMethod(invoked, AopProxyUtils.ultimateTargetClass(bean));
        SwellDeployment deployment = annotationOf(method);
        if (deployment != null) {
            check(method, () -> {
                ListenerMethod.require(
                        listeners.containsKey(deployment.value()),
                        "its @Bean method must declare the bean's class as its result");
                ListenerMethod.require(
                        endpoints.put(deployment.value(), adapter) == null,
                        "it has several listeners; give each its own method");
            });
        }
        return deployment != null;
    }

    /**
     * Lets replicas consume.
     *
     * @param isTest whether a listener may be missing, as it is if its bean is a mock
     * @throws StartRefused if a listener cannot be scaled
     */
    public void start(List<DeploymentConfig> deployments, boolean isTest) {
        undos.forEach(Runnable::run);
        Map<String, BrokerAdapter> adapters = new HashMap<>();
        String missing =
                "Spring has created no listener for it; its bean must not be lazy, and its library's annotations must be enabled";
        listeners.forEach((deployment, listener) -> check(listener.method().method(), () -> {
            Supplier<BrokerAdapter> endpoint = endpoints.get(deployment);
            if (endpoint != null) {
                adapters.put(deployment, endpoint.get());
            } else {
                ListenerMethod.require(isTest, missing);
                listener.neverStart(missing);
            }
        }));
        refuseProblems();
        for (DeploymentConfig config : deployments) {
            BrokerAdapter adapter = adapters.get(config.id().name());
            if (adapter != null) {
                requireNonNull(listeners.get(config.id().name())).start(adapter, config);
            }
        }
    }

    /** Frees the replicas that still wait for {@link #start}. */
    public void cancelStart() {
        listeners.values().forEach(listener -> listener.neverStart("the application has not started"));
    }

    private void check(Method method, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException e) {
            problems.add("@SwellDeployment cannot scale " + ListenerMethod.nameOf(method) + ": " + e.getMessage());
        }
    }

    private void refuseProblems() {
        if (!problems.isEmpty()) {
            throw new StartRefused(String.join("\n", problems));
        }
    }
}
