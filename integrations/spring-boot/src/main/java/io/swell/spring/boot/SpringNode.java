package io.swell.spring.boot;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.spring.NodeCustomizer;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.DeploymentBeans;
import io.swell.spring.beans.InstanceEvents;
import io.swell.spring.beans.ReplicaInstances;
import io.swell.spring.beans.StartRefused;
import io.swell.spring.calls.ApplicationInterceptors;
import io.swell.spring.checks.BrokenBeans;
import io.swell.spring.checks.StartChecks;
import io.swell.spring.json.ApplicationJson;
import io.swell.spring.listeners.ApplicationWork;
import io.swell.spring.listeners.ScaledListeners;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import io.swell.spring.values.SpringValues;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * The node of an application context. It starts when it is created, so that beans can inject clients; its replicas start and drain
 * with the context's lifecycle.
 */
final class SpringNode implements SmartLifecycle, DisposableBean, ApplicationListener<ContextClosedEvent> {

    /**
     * Higher phases stop first. Message listeners and the web server, which may still call, are within 2,048 of the default;
     * executors and connections, which replicas may still use, are at half of it or lower.
     */
    private static final int PHASE = DEFAULT_PHASE - 4_096;

    private final DefaultListableBeanFactory beans;
    private final BrokenBeans broken = new BrokenBeans(System::nanoTime);
    private final ReplicaInstances instances;
    private final ApplicationInterceptors interceptors;
    private final StartChecks checks;
    private final ScaledListeners listeners;
    private final ApplicationWork ownWork;

    /** Gets the application's registries at the start. Asking for them earlier is a cycle if a meter's bean has a client. */
    private final CompositeMeterRegistry meters = new CompositeMeterRegistry();

    private final boolean hasPools;
    private final Swell swell;
    private final DeploymentStates states;
    private volatile boolean isRunning;
    private volatile boolean hasEnded;

    /** @param system the application's own; empty if Swell makes one */
    SpringNode(
            DefaultListableBeanFactory beans,
            NodeSettings settings,
            DeploymentBeans deployments,
            InstanceEvents events,
            Optional<ActorSystem<?>> system) {
        this.beans = beans;
        this.instances = new ReplicaInstances(beans, deployments.all(), events, broken);
        this.listeners = beans.getBean(ScaledListeners.class);
        this.ownWork = beans.getBean(ApplicationWork.class);
        try {
            SpringSettings own = SpringSettings.of(settings.get());
            this.interceptors = new ApplicationInterceptors(beans, own, deployments.all(), instances::isWaiting);
            this.checks = new StartChecks(
                    beans,
                    settings,
                    own,
                    deployments.all().stream()
                            .filter(bean -> !instances.isMocked(bean))
                            .toList());
            checks.beforeNode(deployments.calledServices());
            NodeBuilder node = system.map(given -> ProgramSystem.node(given, settings))
                    .orElseGet(() -> Swell.node(settings.given()));
            deployments.all().forEach(deployment -> deployment.addTo(node, instances));
            listeners.addTo(node);
            node.beforeRemoval(
                    ownWork::awaited, () -> ownWork.finish(settings.get().getDuration("swell.longest-job")));
            deployments.calledServices().forEach(node::checkService);
            SpringValues.addTo(node, beans, own, deployments);
            ApplicationJson.addTo(node, beans, own);
            node.interceptCalls(interceptors).interceptRequests(interceptors).readiness(this::whyNotReady);
            if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, MeterRegistry.class, true, false).length
                    > 0) {
                node.metrics(meters);
            }
            beans.getBeanProvider(NodeCustomizer.class)
                    .orderedStream()
                    .forEach(customizer -> customizer.customize(node));
            this.swell = node.start();
            this.hasPools = !settings.get().getObject("swell.node-pools").isEmpty();
        } catch (RuntimeException e) {
            instances.contextStarted(false);
            throw new StartRefused(String.valueOf(e.getMessage()), e);
        }
        this.states = new DeploymentStates(
                swell,
                Stream.concat(
                                deployments.all().stream().map(DeploymentBean::deployment),
                                listeners.deployments().stream())
                        .toList());
    }

    Swell swell() {
        return swell;
    }

    DeploymentStates states() {
        return states;
    }

    private Optional<String> whyNotReady() {
        return isRunning ? broken.whyNotReady(states::isRunning) : Optional.of("the application is starting");
    }

    @Override
    public void start() {
        if (hasEnded) {
            throw new IllegalStateException(
                    "a node of Swell that has stopped cannot start again; create a new context");
        }
        beans.getBeanProvider(MeterRegistry.class).forEach(meters::add);
        beans.getBeanProvider(NodeAvailability.class).ifAvailable(availability -> availability.follow(swell));
        interceptors.findAll();
        checks.afterSingletons(swell, broken);
        listeners.start(
                swell.configuredDeployments(), checks.node().outsideTest().isPresent(), hasPools);
        isRunning = true;
        instances.contextStarted(true);
    }

    /** Comes before the web server stops, which on a node of a pool must go on until callers have another node. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        boolean isOwnContext = beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory());
        if (!isOwnContext) {
            return;
        }
        listeners.close();
        if (!swell.system().getWhenTerminated().toCompletableFuture().isDone()) {
            swell.beginLeaving().toCompletableFuture().join();
        }
    }

    /** Blocks, so that {@code spring.lifecycle.timeout-per-shutdown-phase} does not cut the replicas' time short. */
    @Override
    public void stop() {
        hasEnded = true;
        instances.contextStarted(false);
        listeners.cancelStart();
        ownWork.startHasEnded();
        swell.close();
        instances.destroyRest();
        isRunning = false;
    }

    /** A context that fails to start destroys its beans without stopping them. */
    @Override
    public void destroy() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    /** Overrides a method of Spring 7, whose tests would stop the node while they use another context. */
    public boolean isPauseable() {
        return false;
    }
}
