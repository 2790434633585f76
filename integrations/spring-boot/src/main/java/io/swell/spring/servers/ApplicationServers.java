package io.swell.spring.servers;

import com.typesafe.config.Config;
import io.swell.server.ServerLoad;
import io.swell.spring.settings.NodeNeed;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Gives each {@link Adapter} its {@link ServerLoad}. A server with a deployment is counted and drained, any other server on a node of a
 * pool is only drained, and all others are left alone. The node is asked for late, since Spring creates filters before other beans.
 */
final class ApplicationServers implements ApplicationListener<ApplicationEvent>, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationServers.class);

    private final SpringSettings.Servers settings;
    private final ConfigurableListableBeanFactory beans;
    private final Optional<Supplier<ServerLoad>> web;
    private final Optional<Supplier<ServerLoad>> grpc;
    private final boolean hasDeployments;
    private final Set<Adapter> failed = new HashSet<>();
    private volatile @Nullable ScheduledExecutorService timer;
    private volatile boolean hasStarted;

    ApplicationServers(NodeSettings node, Supplier<ServerLoads> loads, ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        Config config = node.get();
        this.settings = SpringSettings.serversOf(config);
        this.hasDeployments = !config.getObject("swell.deployments").isEmpty();
        boolean isInPool = !config.getString("swell.replica-host.pool").isEmpty();
        this.web = loadOf(settings.web(), isInPool, loads);
        this.grpc = loadOf(settings.grpc(), isInPool, loads);
    }

    private static Optional<Supplier<ServerLoad>> loadOf(
            Optional<String> deployment, boolean isInPool, Supplier<ServerLoads> loads) {
        return deployment.isEmpty() && !isInPool
                ? Optional.empty()
                : Optional.of(SingletonSupplier.of(() -> loads.get().loadOf(deployment)));
    }

    SpringSettings.Servers settings() {
        return settings;
    }

    Optional<Supplier<ServerLoad>> web() {
        return web;
    }

    Optional<Supplier<ServerLoad>> grpc() {
        return grpc;
    }

    /** That of the servers which have a deployment. */
    Optional<Supplier<ServerLoad>> counted() {
        return settings.web().isPresent()
                ? web
                : grpc.filter(_ -> settings.grpc().isPresent());
    }

    /** Services, listeners or workers, whose calls and jobs may use a connection pool. */
    boolean hasDeployments() {
        return hasDeployments;
    }

    /** The node may start before the servers listen, and before the application's runners have warmed it up. */
    Optional<String> whyNotReady() {
        return hasStarted || settings.deployment().isEmpty()
                ? Optional.empty()
                : Optional.of("the application is starting");
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event instanceof AvailabilityChangeEvent<?> change
                && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            hasStarted = true;
        } else if (event instanceof ContextRefreshedEvent refreshed
                && beans.equals(refreshed.getApplicationContext().getAutowireCapableBeanFactory())
                && (web.isPresent() || grpc.isPresent() || (hasDeployments && beans.containsBean("swellHikariPools")))
                && NodeNeed.exists(
                        refreshed.getApplicationContext(),
                        beans.getBean(NodeSettings.class).get())) {
            begin();
        }
    }

    private void begin() {
        var unusedLoad = counted().map(Supplier::get); // an idle node reports too
        List<Adapter> adapters = beans.getBeanProvider(Adapter.class).stream().toList();
        beans.getBeanProvider(SharedPorts.class)
                .ifAvailable(ports -> adapters.forEach(adapter -> adapter.listening(ports)));
        if (settings.grpc().isPresent() && !beans.containsBean("swellGrpcCalls")) {
            LOG.warn(
                    "The application has no Spring gRPC, so its calls count only if you add a SwellInterceptor to its server.");
        }
        CustomizableThreadFactory threads = new CustomizableThreadFactory("swell-servers-");
        threads.setDaemon(true);
        ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(threads);
        adapters.forEach(this::run);
        var _ = started.scheduleWithFixedDelay(() -> adapters.forEach(this::run), 1, 1, TimeUnit.SECONDS);
        timer = started;
    }

    private void run(Adapter adapter) {
        try {
            adapter.everySecond();
        } catch (RuntimeException | LinkageError e) {
            if (failed.add(adapter)) {
                LOG.warn(
                        "Swell cannot look into a server, executor or connection pool. It leaves that alone, and may miss its waits. Logged once.",
                        e);
            }
        }
    }

    @Override
    public void destroy() {
        ScheduledExecutorService running = timer;
        if (running != null) {
            running.shutdownNow();
        }
    }
}
