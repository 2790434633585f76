package io.swell.spring.beans;

import static java.util.Objects.requireNonNull;

import io.swell.replica.ReplicaContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.support.BeanDefinitionValueResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** Creates and destroys the instances of deployment beans, with all that Spring does for a singleton. Thread-safe. */
public final class ReplicaInstances {

    /** Learns whether instances can be created in this process. */
    public interface Observer {
        void created(DeploymentBean bean);

        void failed(DeploymentBean bean, Throwable cause);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaInstances.class);

    private final DefaultListableBeanFactory beans;
    private final InstanceEvents events;
    private final Observer observer;

    /** The names of the beans whose clients a test has replaced. */
    private final Set<String> mocked;

    /** Whether the context has started. Until then, singletons such as a database's migration may still be at work. */
    private final CompletableFuture<Boolean> hasStarted = new CompletableFuture<>();

    /** For each instance, the steps that undo its creation, in the order in which they were added. */
    private final Map<Object, List<Runnable>> living = Collections.synchronizedMap(new IdentityHashMap<>());

    private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();

    /** Call it before the node starts, when no real client can exist. */
    public ReplicaInstances(
            DefaultListableBeanFactory beans,
            Collection<DeploymentBean> deployments,
            InstanceEvents events,
            Observer observer) {
        this.beans = beans;
        this.events = events;
        this.observer = observer;
        this.mocked = deployments.stream()
                .filter(bean -> bean.service().isPresent())
                .map(DeploymentBean::name)
                .filter(beans::containsSingleton)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a test has replaced the bean. Its replicas then use the mock too, and the real class is never created. */
    public boolean isMocked(DeploymentBean bean) {
        return mocked.contains(bean.name());
    }

    /** Lets replicas start, or fail if the context could not start. Only the first call counts. */
    public void contextStarted(boolean hasSucceeded) {
        hasStarted.complete(hasSucceeded);
    }

    /** Whether the context is still creating its singletons, so that replicas in this process wait. */
    public boolean isWaiting() {
        return !hasStarted.isDone();
    }

    /** The class of the deployment's instances, once one exists. A {@code @Bean} method may declare only their interface. */
    public Optional<Class<?>> classOf(String deployment) {
        return Optional.ofNullable(classes.get(deployment));
    }

    /** Waits until the context has started. */
    Object create(DeploymentBean bean, ReplicaContext replica) {
        if (!hasStarted.join()) {
            throw new IllegalStateException("the application has failed to start");
        } else if (isMocked(bean)) {
            return beans.getBean(bean.name());
        }
        List<Runnable> undo = new ArrayList<>();
        try {
            Object instance = ReplicaScope.within(replica, undo, () -> instantiate(bean));
            classes.put(bean.deployment(), AopProxyUtils.ultimateTargetClass(instance));
            start(bean, instance, undo);
            living.put(instance, undo);
            observer.created(bean);
            return instance;
        } catch (RuntimeException | Error e) {
            runBackwards(undo);
            observer.failed(bean, e);
            throw e;
        }
    }

    /** An inner bean is the public way to create a bean from a definition that the context does not offer to others. */
    private Object instantiate(DeploymentBean bean) {
        if (bean.source() == bean.type()) {
            // Notes the methods with @Lookup in the definition, which must happen before it is copied.
            beans.getBeanPostProcessors().stream()
                    .filter(AutowiredAnnotationBeanPostProcessor.class::isInstance)
                    .map(AutowiredAnnotationBeanPostProcessor.class::cast)
                    .forEach(processor -> processor.determineCandidateConstructors(bean.type(), bean.template()));
        }
        BeanDefinition template = beans.getMergedBeanDefinition(bean.template());
        try {
            return requireNonNull(
                    new BeanDefinitionValueResolver(beans, "swellNode", template)
                            .resolveValueIfNecessary("a replica", new BeanDefinitionHolder(template, bean.template())),
                    "the @Bean method returned null");
        } catch (BeanCreationException e) {
            throw e.getCause() instanceof RuntimeException ofBean ? ofBean : e;
        }
    }

    private void start(DeploymentBean bean, Object instance, List<Runnable> undo) {
        undo.add(() -> cancelSchedules(instance, bean));
        if (instance instanceof SmartInitializingSingleton initializing) {
            initializing.afterSingletonsInstantiated();
        }
        if (instance instanceof Lifecycle lifecycle) {
            undo.add(() -> stop(lifecycle));
        }
        if (instance instanceof SmartLifecycle smart && smart.isAutoStartup() && !smart.isRunning()) {
            smart.start();
        }
        events.subscribe(bean, instance, undo);
    }

    private static void stop(Lifecycle lifecycle) {
        if (lifecycle.isRunning()) {
            lifecycle.stop();
        }
    }

    /** Spring keeps the tasks under the proxy, and its callback for destruction names the object behind that. */
    private void cancelSchedules(Object instance, DeploymentBean bean) {
        beans.getBeanPostProcessors().stream()
                .filter(ScheduledAnnotationBeanPostProcessor.class::isInstance)
                .map(ScheduledAnnotationBeanPostProcessor.class::cast)
                .forEach(scheduler -> Stream.iterate(instance, Objects::nonNull, AopProxyUtils::getSingletonTarget)
                        .forEach(layer -> scheduler.postProcessBeforeDestruction(layer, bean.template())));
    }

    void destroy(Object instance) {
        List<Runnable> undo = living.remove(instance);
        if (undo != null) {
            runBackwards(undo);
        }
    }

    /** For instances whose replicas had not stopped when the node's time was over. */
    public void destroyRest() {
        List.of(living.keySet().toArray()).forEach(this::destroy);
    }

    private static void runBackwards(List<Runnable> steps) {
        for (int i = steps.size() - 1; i >= 0; i--) {
            try {
                steps.get(i).run();
            } catch (RuntimeException e) {
                LOG.warn("A replica's instance failed to stop; it is destroyed anyway.", e);
            }
        }
    }
}
