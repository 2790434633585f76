package io.swell.spring.listeners;

import static io.swell.spring.listeners.AnnotatedListener.require;

import io.swell.NodeBuilder;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.SwellDeployment;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.StartRefused;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * The application's listeners with {@link SwellDeployment}. They are found by their annotations before the node starts. Later Spring
 * creates their endpoints, for which the adapters give its registries a container that consumes nothing itself.
 */
public final class ScaledListeners {

    private final ConfigurableListableBeanFactory beans;
    private final Map<String, ScaledListener> listeners = new TreeMap<>();
    private final Map<String, BrokerAdapter> adapters = new HashMap<>();
    private final List<Runnable> undos = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** @throws StartRefused if a listener cannot be scaled */
    ScaledListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        for (String bean : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getType(bean, false);
            if (type != null) {
                findIn(bean, ClassUtils.getUserClass(type));
            }
        }
        refuseProblems();
    }

    /** For a listener on a class, the annotation may be on that class, on its {@code @Bean} method, or on its handlers. */
    private void findIn(String bean, Class<?> type) {
        boolean isListener = DeploymentBean.isListener(type);
        Set<SwellDeployment> ofClass = new LinkedHashSet<>();
        annotatedMethods(type).forEach((method, deployment) -> {
            if (isListener && AnnotatedListener.isHandler(method)) {
                ofClass.add(deployment);
            } else {
                add(deployment, bean, method);
            }
        });
        if (isListener) {
            Optional.ofNullable(beans.findAnnotationOnBean(bean, SwellDeployment.class, false))
                    .ifPresent(ofClass::add);
        }
        if (ofClass.size() > 1) {
            refuse(type.getSimpleName(), "its handlers share one listener, so they need the same @SwellDeployment");
        } else {
            ofClass.forEach(deployment -> add(deployment, bean, type));
        }
    }

    private void add(SwellDeployment deployment, String bean, AnnotatedElement source) {
        check(AnnotatedListener.nameOf(source), () -> {
            ScaledListener other = listeners.putIfAbsent(
                    deployment.value(), new ScaledListener(AnnotatedListener.of(deployment, bean, source, beans)));
            if (other != null) {
                throw new IllegalArgumentException("another listener is the deployment " + deployment.value()
                        + " already, in the bean " + other.annotated().bean()
                        + (source instanceof Class
                                ? "; on a class the annotation declares a bean, so move it to the @Bean method if there is one"
                                : ""));
            }
        });
    }

    private static Map<Method, SwellDeployment> annotatedMethods(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(
                    type, (MethodIntrospector.MetadataLookup<SwellDeployment>) ScaledListeners::annotationOf);
        } catch (IllegalStateException | LinkageError _) {
            return Map.of(); // its methods name classes that are absent, so Spring finds no listener there either
        }
    }

    private static @Nullable SwellDeployment annotationOf(Method method) {
        SwellDeployment found = AnnotatedElementUtils.findMergedAnnotation(method, SwellDeployment.class);
        return found == null || AnnotatedElementUtils.hasAnnotation(method, Bean.class) ? null : found;
    }

    /** A pool would remove a node while a plain listener of such a library runs a job. */
    public void requireStoppable() {
        for (Library library : Library.values()) {
            if (library.isPresent(beans.getBeanClassLoader())) {
                SpringField.missingIn(library, beans.getBeanClassLoader()).stream()
                        .filter(SpringField.FOR_STOPPING::contains)
                        .forEach(field -> problems.add("This version of " + library + " lacks the field " + field
                                + ", so a node of a pool cannot wait for its listeners' jobs; use a version that"
                                + " docs/reference/builds.md lists"));
            }
        }
        refuseProblems();
    }

    /** Adds the listeners to the deployment beans; each has the default of its {@code max-ongoing-requests}. */
    public Map<String, Integer> slotsWith(Map<String, Integer> ofBeans) {
        Map<String, Integer> all = new HashMap<>(ofBeans);
        listeners.forEach((deployment, listener) -> {
            if (all.put(deployment, listener.annotated().slots()) != null) {
                refuse(listener.annotated().name(), "a bean is the deployment " + deployment + " already");
            }
        });
        refuseProblems();
        return all;
    }

    public Set<String> deployments() {
        return listeners.keySet();
    }

    public void addTo(NodeBuilder node) {
        listeners.forEach(node::consumer);
    }

    boolean uses(Library library) {
        return listeners.values().stream().anyMatch(each -> each.annotated().library() == library);
    }

    /** For a configurer to put Spring's registry back, since the application may keep the registrar. */
    void afterRegistration(Runnable undo) {
        undos.add(undo);
    }

    /**
     * The listener that an endpoint belongs to; empty if it is a plain one.
     *
     * @param invoked null for a listener on a class
     */
    Optional<ScaledListener> of(@Nullable Object bean, @Nullable Method invoked) {
        if (bean == null) {
            return Optional.empty();
        }
        Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
        Method method = invoked == null ? null : AopUtils.getMostSpecificMethod(invoked, type);
        Optional<ScaledListener> found;
        boolean isAnnotated;
        if (method == null || AnnotatedListener.isHandler(method)) {
            found = listeners.values().stream()
                    .filter(each -> each.annotated().isOfClass()
                            && isSame(beans.getSingleton(each.annotated().bean()), bean))
                    .findAny();
            isAnnotated = AnnotatedElementUtils.hasAnnotation(type, SwellDeployment.class)
                    || annotatedMethods(type).keySet().stream().anyMatch(AnnotatedListener::isHandler);
        } else {
            Optional<SwellDeployment> deployment = Optional.ofNullable(annotationOf(method));
            found = deployment.map(it -> listeners.get(it.value()));
            isAnnotated = deployment.isPresent();
        }
        if (found.isEmpty() && isAnnotated) {
            refuse(
                    AnnotatedListener.nameOf(method == null ? type : method),
                    "its @Bean method must declare the bean's class as its result");
        }
        return found;
    }

    /** A bean may get a further proxy after its listener was found. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(@Nullable Object singleton, Object bean) {
        return singleton != null && (singleton == bean || isSame(AopProxyUtils.getSingletonTarget(singleton), bean));
    }

    /** Returns the container for Spring's registry; empty if the listener is refused, which {@link #start} then reports. */
    Optional<SmartLifecycle> adopt(ScaledListener listener, Function<ReplicaContainers, BrokerAdapter> creator) {
        try {
            BrokerAdapter adapter = creator.apply(listener.containers());
            require(
                    adapters.putIfAbsent(listener.annotated().deployment(), adapter) == null,
                    "it has several listeners; give each its own method");
            return Optional.of(adapter.registered());
        } catch (IllegalArgumentException e) {
            refuse(listener.annotated().name(), e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Lets replicas consume.
     *
     * @param isTest whether a listener may be missing, as it is if its bean is a mock
     * @param hasPools whether nodes may be launched for replicas
     * @throws StartRefused if a listener cannot be scaled
     */
    public void start(List<DeploymentConfig> deployments, boolean isTest, boolean hasPools) {
        undos.forEach(Runnable::run);
        refuseProblems();
        String missing =
                "Spring has created no listener for it; its bean must not be lazy, and its library's annotations must be enabled";
        listeners.forEach((deployment, listener) -> {
            if (!adapters.containsKey(deployment)) {
                check(listener.annotated().name(), () -> require(isTest, missing));
                listener.neverStart(missing);
            }
        });
        refuseProblems();
        for (DeploymentConfig config : deployments) {
            BrokerAdapter adapter = adapters.get(config.id().name());
            ScaledListener listener = listeners.get(config.id().name());
            if (adapter != null && listener != null) {
                listener.start(adapter, config, hasPools);
            }
        }
    }

    /** The context closes. From now on the node waits for running jobs, and Spring's registries need not. */
    public void close() {
        listeners.values().forEach(listener -> listener.containers().close());
    }

    /** Frees the replicas that still wait for {@link #start}. */
    public void cancelStart() {
        listeners.values().forEach(listener -> listener.neverStart("the application has not started"));
    }

    private void check(String name, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException e) {
            refuse(name, e.getMessage());
        }
    }

    private void refuse(String name, @Nullable String why) {
        problems.add("@SwellDeployment cannot scale " + name + ": " + why);
    }

    private void refuseProblems() {
        if (!problems.isEmpty()) {
            throw new StartRefused(String.join("\n", problems));
        }
    }
}
