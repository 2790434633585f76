package io.swell.spring.boot;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.spring.settings.NodeSettings;
import java.util.Collection;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The node of an application context. It starts when it is created, so that beans can inject clients; its replicas start and drain
 * with the context's lifecycle.
 */
final class SpringNode implements SmartLifecycle, DisposableBean {

    /**
     * Higher phases stop first. Message listeners and the web server, which may still call, are within 2,048 of the default;
     * executors and connections, which replicas may still use, are at half of it or lower.
     */
    private static final int PHASE = DEFAULT_PHASE - 4_096;

    private final ConfigurableListableBeanFactory beans;
    private final ReplicaInstances instances;

    /** Gets the application's registries at the start. Asking for them earlier is a cycle if a meter's bean has a client. */
    private final CompositeMeterRegistry meters = new CompositeMeterRegistry();

    private final Swell swell;
    private volatile boolean isRunning;
    private volatile boolean hasEnded;

    /** @param system the application's own; empty if Swell makes one */
    SpringNode(
            ConfigurableListableBeanFactory beans,
            NodeSettings settings,
            Collection<DeploymentBean> deployments,
            Optional<ActorSystem<?>> system) {
        this.beans = beans;
        this.instances = new ReplicaInstances(beans);
        try {
            NodeBuilder node =
                    system.map(own -> ProgramSystem.node(own, settings)).orElseGet(() -> Swell.node(settings.given()));
            deployments.forEach(deployment -> deployment.addTo(node, instances));
            if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, MeterRegistry.class, true, false).length
                    > 0) {
                node.metrics(meters);
            }
            this.swell = node.start();
        } catch (RuntimeException e) {
            instances.contextStarted(false);
            throw new StartRefused(String.valueOf(e.getMessage()), e);
        }
    }

    Swell swell() {
        return swell;
    }

    @Override
    public void start() {
        if (hasEnded) {
            throw new IllegalStateException(
                    "a node of Swell that has stopped cannot start again; create a new context");
        }
        beans.getBeanProvider(MeterRegistry.class).forEach(meters::add);
        beans.getBeanProvider(NodeAvailability.class).ifAvailable(availability -> availability.follow(swell));
        instances.contextStarted(true);
        isRunning = true;
    }

    /** Blocks, so that {@code spring.lifecycle.timeout-per-shutdown-phase} does not cut the replicas' time short. */
    @Override
    public void stop() {
        hasEnded = true;
        instances.contextStarted(false);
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
