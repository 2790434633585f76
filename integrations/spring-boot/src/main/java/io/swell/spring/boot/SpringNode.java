package io.swell.spring.boot;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.PreparedNode;
import io.swell.Swell;
import io.swell.node.WebStarter;
import io.swell.node.shutdown.SystemEnd;
import io.swell.replica.host.OwnWork;
import io.swell.server.ServerLoad;
import io.swell.shared.config.LongestJob;
import io.swell.shared.config.SwellSettings;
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
import io.swell.spring.servers.ServerLoads;
import io.swell.spring.settings.NodeNeed;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import io.swell.spring.settings.SpringSettings.NodeStart;
import io.swell.spring.values.SpringValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * The node of an application context. It starts when it is created, so that beans can inject clients; its replicas start and drain
 * with the context's lifecycle. Without a {@link NodeNeed}, it starts only if the application asks for it or for a client. A node
 * that only serves is just {@linkplain PreparedNode prepared}, and starts in the background once the servers listen,
 * during a {@link ReadinessDelay}.
 *
 * <p>An idle node's memory is mostly for classes, and its CPU time for reports, gossip and heartbeats to up to nine
 * pods. It needs Akka HTTP from the start, to join its cluster, but loads most of the controller's classes only when it
 * takes over. The two pods that would take over keep a copy of the history, which they could not fetch after a crash.
 */
final class SpringNode
        implements SmartLifecycle, DisposableBean, ServerLoads, ApplicationListener<ApplicationContextEvent> {

    private record Started(Swell swell, DeploymentStates states) {}

    private static final Logger LOG = LoggerFactory.getLogger(SpringNode.class);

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
    private final NodeBuilder node;
    private final Optional<PreparedNode> prepared;
    private final NodeStart when;
    private final ReadinessDelay readiness = new ReadinessDelay();
    private final List<String> deploymentNames;
    private volatile @Nullable Started started;
    private volatile Optional<NodeAvailability> availability = Optional.empty();
    private volatile Optional<String> whyNotStarted = Optional.empty();
    private volatile CompletableFuture<?> backgroundStart = CompletableFuture.completedFuture(null);
    private volatile boolean isRunning;
    private volatile boolean hasEnded;

    /** @param system the application's own; empty if Swell makes one */
    SpringNode(
            ConfigurableApplicationContext context,
            NodeSettings settings,
            DeploymentBeans deployments,
            InstanceEvents events,
            Optional<ActorSystem<?>> system) {
        this.beans = (DefaultListableBeanFactory) context.getBeanFactory();
        this.instances = new ReplicaInstances(beans, deployments.all(), events, broken);
        this.listeners = beans.getBean(ScaledListeners.class);
        this.ownWork = beans.getBean(ApplicationWork.class);
        this.deploymentNames = Stream.concat(
                        deployments.all().stream().map(DeploymentBean::deployment), listeners.deployments().stream())
                .toList();

        List<String> refusals = new ArrayList<>();
        try {
            if (WebStarter.isPresent()) {
                refuseAllButServers(settings.get(), deployments.calledServices(), system.isPresent());
            }
            SpringSettings own = SpringSettings.of(settings.get());
            this.interceptors = new ApplicationInterceptors(context, own, deployments.all(), instances);
            this.checks = new StartChecks(
                    beans,
                    settings,
                    own,
                    deployments.all().stream()
                            .filter(bean -> !instances.isMocked(bean))
                            .toList());
            refusals.addAll(checks.beforeNode());
            this.node = system.map(given -> ProgramSystem.node(given, settings))
                    .orElseGet(() -> Swell.node(settings.given()));
            deployments.all().forEach(deployment -> deployment.addTo(node, instances));
            if (settings.isInPool()) {
                listeners.requireStoppable();
            }
            listeners.addTo(node);
            node.beforeRemoval(
                    ownWork::awaited,
                    () -> ownWork.finish(
                            settings.get().getDuration(LongestJob.KEY), () -> limitsMethods(settings.get())),
                    ownWork::resume);
            deployments.calledServices().forEach(node::checkService);
            if (!WebStarter.isPresent()) {
                SpringValues.addTo(node, beans, deployments);
                ApplicationJson.addTo(node, beans, own);
            }
            node.interceptCalls(interceptors).interceptRequests(interceptors).readiness(this::whyNotReady);
            if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, MeterRegistry.class, true, false).length
                    > 0) {
                node.metrics(meters);
            }
            beans.getBeanProvider(NodeCustomizer.class)
                    .orderedStream()
                    .forEach(customizer -> customizer.customize(node));
            this.hasPools = settings.hasPools();
            boolean isNeeded = system.isPresent()
                    || !deploymentNames.isEmpty()
                    || !deployments.calledServices().isEmpty()
                    || NodeNeed.exists(context, settings.get());
            this.when = own.startNode();
            this.prepared = isNeeded && when != NodeStart.FIRST ? node.prepare() : Optional.empty();
            // The node's start names what else must change, but a refused application must not launch nodes.
            if (isNeeded && prepared.isEmpty() && (refusals.isEmpty() || !hasPools)) {
                startNode();
            }
        } catch (RuntimeException e) {
            instances.contextStarted(false);
            refusals.add(String.valueOf(e.getMessage()));
            throw new StartRefused(String.join("\n", refusals), e);
        }
        if (!refusals.isEmpty()) {
            stop();
            throw new StartRefused(String.join("\n", refusals));
        }
    }

    private void refuseAllButServers(Config config, List<Class<?>> called, boolean hasOwnSystem) {
        called.forEach(service -> WebStarter.refuse("a client of " + service.getName()));
        Stream.concat(
                        deploymentNames.stream(),
                        SwellSettings.fromConfig(config).deployments().stream()
                                .filter(each -> !each.isServer())
                                .map(each -> each.id().name()))
                .forEach(name -> WebStarter.refuse("the deployment " + name + " is no server, and"));
        if (config.getBoolean("swell.http.enabled")) {
            WebStarter.refuse("swell.http.enabled");
        }
        if (hasOwnSystem) {
            WebStarter.refuse("an actor system as a bean");
        }
    }

    private Started startNode() {
        return startNode(() -> prepared.map(PreparedNode::start).orElseGet(node::start));
    }

    private synchronized Started startNode(Supplier<Swell> start) {
        Started present = started;
        if (present == null) {
            requireNotEnded();
            whyNotStarted.ifPresent(why -> {
                throw new IllegalStateException(why);
            });
            long beganNanos = System.nanoTime();
            Swell swell = start.get();
            readiness.nodeStarted(swell, System.nanoTime() - beganNanos);
            present = new Started(swell, new DeploymentStates(swell, deploymentNames));
            started = present;
            if (isRunning) {
                if (prepared.isEmpty()) {
                    findBeans();
                }
                connect(swell);
            }
        }
        return present;
    }

    private void startInBackground(PreparedNode waiting) {
        backgroundStart = CompletableFuture.runAsync(
                        () -> startNode(waiting::startLight), task -> new Thread(task, "swell-start").start())
                .exceptionally(failure -> {
                    whyNotStarted = Optional.of("the node could not start: " + failure.getCause());
                    LOG.error(
                            "Swell's node could not start, so the application serves without it until its next start. With"
                                    + " swell.spring.start-node = first, this would stop the application.",
                            failure.getCause());
                    readiness.end();
                    return null;
                });
    }

    /** Empty unless the start in the background has failed. */
    Optional<String> whyNotStarted() {
        return whyNotStarted;
    }

    @Override
    public ServerLoad loadOf(Optional<String> deployment) {
        return prepared.map(early -> deployment.map(early::server).orElseGet(early::server))
                .orElseGet(() -> deployment.map(swell()::server).orElseGet(swell()::server));
    }

    boolean hasNode() {
        return started != null;
    }

    /** When a removal is called off, the listeners must not stay stopped for a method that never ends. */
    private boolean limitsMethods(Config config) {
        return LongestJob.written(config).isPresent()
                || !OwnWork.get(swell().currentSystem()).isFinishing();
    }

    /** Starts the node, if there is none yet. */
    Swell swell() {
        return startNode().swell();
    }

    DeploymentStates states() {
        return startNode().states();
    }

    private Optional<String> whyNotReady() {
        Started present = started;
        if (!isRunning) {
            return Optional.of("the application is starting");
        }
        return present == null ? Optional.empty() : broken.whyNotReady(present.states()::isRunning);
    }

    @Override
    public void start() {
        requireNotEnded();
        prepared.filter(PreparedNode::needsStartBeforeReady).ifPresent(waiting -> startNode(waiting::startLight));
        if (hasNode() || prepared.isPresent()) {
            findBeans();
        }
        if (hasNode()) {
            connect(swell());
        }
        listeners.start(
                hasNode() ? swell().configuredDeployments() : List.of(),
                checks.node().outsideTest().isPresent(),
                hasPools);
        isRunning = true;
        instances.contextStarted(true);
    }

    private void requireNotEnded() {
        if (hasEnded) {
            throw new IllegalStateException(
                    "a node of Swell that has stopped cannot start again; create a new context");
        }
    }

    /** Needs all singletons of the application. A start in the background must not do it: that could deadlock with a lazy bean that injects Swell. */
    private void findBeans() {
        beans.getBeanProvider(MeterRegistry.class).forEach(meters::add);
        availability = Optional.ofNullable(
                beans.getBeanProvider(NodeAvailability.class).getIfAvailable());
        interceptors.findAll();
    }

    private void connect(Swell swell) {
        availability.ifPresent(states -> states.follow(swell));
        checks.afterSingletons(swell, broken);
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event instanceof ContextRefreshedEvent && isOwn(event)) {
            prepared.filter(this::isToStart).ifPresent(this::startInBackground);
            if (delaysReadiness()) {
                ((ConfigurableApplicationContext) event.getApplicationContext()).addApplicationListener(readiness);
            }
        } else if (event instanceof ContextClosedEvent && isOwn(event)) {
            beginClosing();
        }
    }

    private boolean isToStart(PreparedNode waiting) {
        return waiting.needsStart()
                || when == NodeStart.IN_BACKGROUND
                || (when == NodeStart.AUTO && !WebStarter.isPresent());
    }

    /** A node that has started first may still have to join. A test gets no requests to protect. */
    private boolean delaysReadiness() {
        return when == NodeStart.AUTO
                && checks.node().outsideTest().isEmpty()
                && prepared.map(this::isToStart).orElse(hasNode() && WebStarter.isPresent());
    }

    private boolean isOwn(ApplicationContextEvent event) {
        return beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory());
    }

    /** Comes before the web server stops, which on a node of a pool must go on until callers have another node. */
    private void beginClosing() {
        readiness.end();
        backgroundStart.join();
        listeners.close();
        if (hasNode() && !SystemEnd.hasCome(swell().currentSystem())) {
            SystemEnd.awaitOr(swell().currentSystem(), swell().beginLeaving());
        }
    }

    /** Blocks, so that {@code spring.lifecycle.timeout-per-shutdown-phase} does not cut the replicas' time short. */
    @Override
    public void stop() {
        backgroundStart.join(); // an actor system cannot be stopped while it starts
        hasEnded = true;
        instances.contextStarted(false);
        listeners.cancelStart();
        ownWork.startHasEnded();
        if (hasNode()) {
            swell().close();
        }
        prepared.ifPresent(PreparedNode::close);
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

    /** The tests of Spring 7 would stop the node while they use another context. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
