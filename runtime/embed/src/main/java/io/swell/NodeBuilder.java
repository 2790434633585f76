package io.swell;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.swell.handle.CallInterceptor;
import io.swell.node.GuestNode;
import io.swell.node.Joining;
import io.swell.node.LonePorts;
import io.swell.node.NodeMain;
import io.swell.node.Rejoining;
import io.swell.node.WebStarter;
import io.swell.node.health.NodeHealth;
import io.swell.node.libraries.LibraryVersions;
import io.swell.node.metrics.NodeMetrics;
import io.swell.node.remoting.OwnMessages;
import io.swell.node.shutdown.JvmExit;
import io.swell.node.shutdown.SystemEnd;
import io.swell.node.workers.QueueWorkers;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.RequestInterceptor;
import io.swell.replica.Routee;
import io.swell.replica.host.OwnWork;
import io.swell.replica.inspection.AkkaInternals;
import io.swell.service.ExceptionPolicy;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;
import io.swell.service.running.ServiceFormat;
import io.swell.service.running.ServiceHandlers;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import io.swell.shared.json.JsonMappers;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.trace.Interceptors;
import io.swell.value.ValueModule;
import io.swell.worker.QueueConsumer;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node, with handlers that the program creates:
 *
 * <pre>{@code
 * Swell swell = Swell.node()
 *         .handler("lookup", context -> new Lookup(pool))
 *         .start();
 * }</pre>
 */
public final class NodeBuilder {

    /** Has an exit code in {@code reference.conf}. */
    private record StartFailed() implements CoordinatedShutdown.Reason {}

    private static final Logger LOG = LoggerFactory.getLogger(NodeBuilder.class);

    /** A program may do other work between its first handler and {@link #start}. */
    private static final Duration START_WARNING_DELAY = Duration.ofSeconds(10);

    /** The program's actor system; empty if {@link #start} creates one. */
    private final Optional<ActorSystem<?>> given;

    /** Without the defaults that Swell adds. */
    private final Config programs;

    private final Config config;
    private final Map<DeploymentId, Function<ActorSystem<?>, RequestHandlerFactory>> workers = new LinkedHashMap<>();
    private final Map<DeploymentId, RequestHandlerFactory> handlers = new LinkedHashMap<>();
    private final Map<DeploymentId, RegisteredActor<?>> actors = new LinkedHashMap<>();
    private final Set<DeploymentId> registered = new LinkedHashSet<>();
    private final List<MeterRegistry> registries = new ArrayList<>();
    private final List<CallInterceptor> callInterceptors = new ArrayList<>();
    private final List<RequestInterceptor> requestInterceptors = new ArrayList<>();
    private final List<ValueModule> modules = new ArrayList<>();
    private final List<ExceptionPolicy> exceptionPolicies = new ArrayList<>();
    private final List<Class<?>> checkedServices = new ArrayList<>();
    private final List<Supplier<Optional<String>>> readinessChecks = new ArrayList<>();
    private final List<NodeHealth.ProbeChecks> probeChecks = new ArrayList<>();
    private final List<Consumer<ObjectMapper>> jsonCustomizers = new ArrayList<>();
    private final List<OwnWork.Part> ownWork = new ArrayList<>();
    private boolean endsGivenSystem;
    private volatile boolean startCalled;

    NodeBuilder(ActorSystem<?> system) {
        this.given = Optional.of(system);
        this.config = system.settings().config();
        this.programs = config;
        try {
            LibraryVersions.require(config);
        } catch (IllegalStateException e) {
            endProcess(system);
            throw e;
        }
    }

    NodeBuilder(Config programs) {
        this.given = Optional.empty();
        this.programs = programs;
        this.config = NodeMain.withDefaults(programs);
    }

    /**
     * Registers a factory for the handlers of the deployment's replicas in this process; it overrides the configured
     * class.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public NodeBuilder handler(String deployment, RequestHandlerFactory factory) {
        return add(handlers, deployment, factory);
    }

    /**
     * Registers an actor with its own protocol: each of the deployment's replicas in this process spawns one. {@link Swell#router} sends it
     * messages.
     *
     * <p>A builder with only actors may also be started while Swell runs, so each owner can register its own. If an actor is registered again
     * with other arguments, this node's replicas start anew with those before their next message.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param messageType of the messages that callers send
     * @param behavior called for each actor, as in {@code Tax::create}
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public <M> NodeBuilder actor(String deployment, Class<? extends M> messageType, Supplier<Behavior<M>> behavior) {
        Objects.requireNonNull(behavior, "the behavior must not be null");
        return addActor(deployment, messageType, Routee.of(Behaviors.<M>setup(context -> behavior.get())), behavior);
    }

    /** The same with one behavior for all actors. It must create its mutable state in {@code Behaviors.setup}, or they would share it. */
    public <M> NodeBuilder actor(String deployment, Class<? extends M> messageType, Behavior<M> behavior) {
        return addActor(deployment, messageType, Routee.of(behavior), behavior);
    }

    /** The same for a classic actor, which sees the {@code sender()} of each message. */
    public NodeBuilder actor(String deployment, Class<?> messageType, akka.actor.Props props) {
        return addActor(deployment, messageType, Routee.ofClassic(props), props);
    }

    /** The same for an actor that replies later, has a stop message, or also serves group routers. */
    public <M> NodeBuilder actor(String deployment, Class<? extends M> messageType, Routee<M> routee) {
        return addActor(deployment, messageType, routee, routee);
    }

    private <M> NodeBuilder addActor(
            String deployment, Class<? extends M> messageType, Routee<M> routee, Object recipe) {
        Objects.requireNonNull(messageType, "the type of the messages must not be null");
        Objects.requireNonNull(routee, "the routee must not be null");
        return add(actors, deployment, new RegisteredActor<>(messageType, routee, recipe));
    }

    /**
     * Registers a service: the deployment's replicas in this process answer calls of this interface.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica
     * @throws IllegalArgumentException if the deployment already has a factory, or the interface cannot be a service
     */
    public <S> NodeBuilder service(String deployment, Class<S> service, ServiceFactory<? extends S> factory) {
        return handler(deployment, ServiceDescription.of(service).handlers(factory));
    }

    /**
     * Registers a worker: the deployment's replicas take jobs from a queue and are not called.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica, and once if this process reads the backlog
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public NodeBuilder worker(String deployment, QueueWorker.Factory factory) {
        return add(
                workers, deployment, system -> QueueWorkers.get(system).worker(new DeploymentId(deployment), factory));
    }

    /**
     * Registers a worker whose jobs a library takes from the queue and runs on its own threads.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public NodeBuilder consumer(String deployment, QueueConsumer consumer) {
        return add(
                workers,
                deployment,
                system -> QueueWorkers.get(system).consumer(new DeploymentId(deployment), consumer));
    }

    private <F> NodeBuilder add(Map<DeploymentId, F> factories, String deployment, F factory) {
        DeploymentId id = new DeploymentId(deployment);
        if (!registered.add(id)) {
            throw new IllegalArgumentException("a handler for " + deployment + " has already been given");
        }
        factories.put(id, factory);
        return awaitingStart();
    }

    private NodeBuilder awaitingStart() {
        if (registered.size() + callInterceptors.size() + requestInterceptors.size() == 1) {
            given.ifPresent(this::warnLater);
        }
        if (!hasOnlyActors()) {
            given.ifPresent(system -> Registrations.get(system).awaitStart(true));
        }
        return this;
    }

    /** All else must be known when Swell starts. */
    private boolean hasOnlyActors() {
        return !actors.isEmpty()
                && actors.size() == registered.size()
                && !endsGivenSystem
                && Stream.of(
                                registries,
                                callInterceptors,
                                requestInterceptors,
                                modules,
                                exceptionPolicies,
                                checkedServices,
                                readinessChecks,
                                probeChecks,
                                jsonCustomizers,
                                ownWork)
                        .allMatch(List::isEmpty);
    }

    private void warnLater(ActorSystem<?> system) {
        system.scheduler().scheduleOnce(START_WARNING_DELAY, this::warnIfNotStarted, DefaultThreads.context(system));
    }

    /** A process that only runs replicas never calls {@link Swell#get}, which would report it. */
    private void warnIfNotStarted() {
        if (!startCalled) {
            LOG.warn(
                    "start() was not called, so this node runs no replicas: end Swell.node(system).handler(…) with .start()");
        }
    }

    /** Adds an interceptor for all calls that this process makes. Interceptors run in the order in which they were added. */
    public NodeBuilder interceptCalls(CallInterceptor interceptor) {
        callInterceptors.add(Objects.requireNonNull(interceptor, "an interceptor must not be null"));
        return awaitingStart();
    }

    /** Adds an interceptor for all requests that replicas in this process run. Interceptors run in the order in which they were added. */
    public NodeBuilder interceptRequests(RequestInterceptor interceptor) {
        requestInterceptors.add(Objects.requireNonNull(interceptor, "an interceptor must not be null"));
        return awaitingStart();
    }

    /**
     * Registers the metrics of this process, which docs/reference/metrics.md lists, in a registry of the program. They are removed when the
     * node ends.
     */
    public NodeBuilder metrics(MeterRegistry registry) {
        registries.add(registry);
        return this;
    }

    /** Says how types are sent that Swell cannot send by their fields. Callers and replicas need the same modules. */
    public NodeBuilder values(ValueModule module) {
        modules.add(module);
        return this;
    }

    /** Lets a framework's exceptions count as answers of all services on this node, each with an HTTP status. */
    public NodeBuilder exceptions(ExceptionPolicy policy) {
        exceptionPolicies.add(Objects.requireNonNull(policy, "a policy must not be null"));
        return this;
    }

    /** Makes {@link #start} check an interface as it checks those of its services, such as one for which the program needs a client later. */
    public NodeBuilder checkService(Class<?> service) {
        checkedServices.add(service);
        return this;
    }

    /**
     * Adds a condition to this node's readiness, which probes and {@link Swell#condition} report.
     *
     * @param whyNotReady returns the reason, or empty if the node is ready; called on any thread, and must not block
     */
    public NodeBuilder readiness(Supplier<Optional<String>> whyNotReady) {
        readinessChecks.add(Objects.requireNonNull(whyNotReady, "a condition must not be null"));
        return this;
    }

    /**
     * Adds checks that take time, such as a query, to the probes {@code /alive} and {@code /ready}. They run for each probe that the node
     * itself would pass, and not for {@link Swell#condition}. Neither may block.
     *
     * @param whyNotAlive completes with the reason for a restart, or empty
     * @param whyNotReady completes with the reason to get no calls, or empty
     */
    public NodeBuilder onProbes(
            Supplier<? extends CompletionStage<Optional<String>>> whyNotAlive,
            Supplier<? extends CompletionStage<Optional<String>>> whyNotReady) {
        probeChecks.add(new NodeHealth.ProbeChecks(
                Objects.requireNonNull(whyNotAlive, "a check must not be null"),
                Objects.requireNonNull(whyNotReady, "a check must not be null")));
        return this;
    }

    /**
     * Makes a pool wait for work that the program does outside of replicas, before it removes this node. If the node is told to stop,
     * the work has as long as the jobs of replicas. Does nothing outside pools.
     *
     * @param name what {@code explain --nodes} says that the node waits for
     * @param finish stops taking new work, and blocks until the rest has ended; called once, on a thread of its own
     */
    public NodeBuilder beforeRemoval(String name, AutoCloseable finish) {
        return beforeRemoval(() -> name, finish);
    }

    /** The same with a name that follows the work's progress. It is read on any thread, and must not block. */
    public NodeBuilder beforeRemoval(Supplier<String> name, AutoCloseable finish) {
        ownWork.add(new OwnWork.Part(name, Objects.requireNonNull(finish, "finish must not be null")));
        return this;
    }

    /**
     * The same for work that can begin again if the removal is called off. Without {@code resume}, or if it throws, such a node serves
     * without that work until its pool has replaced it.
     *
     * @param resume called after {@code finish} has returned, which may then be called again
     */
    public NodeBuilder beforeRemoval(Supplier<String> name, AutoCloseable finish, Runnable resume) {
        ownWork.add(new OwnWork.Part(
                name,
                Objects.requireNonNull(finish, "finish must not be null"),
                Objects.requireNonNull(resume, "resume must not be null")));
        return this;
    }

    /**
     * Changes the Jackson mapper for calls in JSON, such as those over HTTP: its modules, mix-ins, naming strategy or features. Replicas
     * convert the JSON, so all nodes that have the service need it. Values between nodes are not affected.
     *
     * @param customizer runs after Swell's defaults and earlier customizers, for each of up to two mappers, on any thread
     */
    public NodeBuilder json(Consumer<ObjectMapper> customizer) {
        jsonCustomizers.add(customizer);
        return this;
    }

    /** Lets the program's actor system end as one that Swell has made: with {@link Swell#close}, or if {@link #start} fails. */
    public NodeBuilder endSystemWithNode() {
        endsGivenSystem = true;
        return this;
    }

    /**
     * Starts Swell. A node on a loopback address that has no seed nodes forms a cluster of its own, if Swell makes its actor system
     * or the configuration includes {@code swell-node.conf}; others join by {@code akka.cluster.seed-nodes}, by discovery, or when
     * the program joins them to a cluster.
     *
     * <p>If this fails, an actor system that Swell has made ends. With the program's own, the process ends with exit code 1, if
     * {@code akka.coordinated-shutdown.exit-jvm} or {@code swell.cluster.exit-jvm} says so, as with {@code swell-node.conf}.
     *
     * @throws InvalidConfiguration if what is under {@code swell} is wrong, a handler has no deployment there, or the seed nodes
     *     have the name of another actor system
     * @throws IllegalArgumentException if a service has types that cannot be sent; names all of them
     * @throws IllegalStateException if Swell runs already and this builder has more than actors, the system is not a node of an Akka cluster, or its
     *     libraries cannot write Swell's messages
     */
    public Swell start() {
        startCalled = true;
        if (given.isEmpty()) {
            requireDeployments();
            return startInOwnSystem(createSystem(config));
        }
        ActorSystem<?> system = given.get();
        synchronized (Registrations.get(system).startLock) {
            if (hasOnlyActors() && Swell.runsIn(system)) {
                return addActorsTo(system);
            }
            Swell.requireNotStarted(system);
            Registrations.get(system).awaitStart(false);
            return endsGivenSystem ? startInOwnSystem(system) : startInProgramsSystem(system);
        }
    }

    private Swell addActorsTo(ActorSystem<?> system) {
        requireDeployments(Swell.get(system).configuredDeployments());
        actors.values().forEach(actor -> actor.declareProtocol(PayloadFormat.get(system)));
        actors.forEach(Registrations.get(system)::addActor);
        return startSwell(system);
    }

    /**
     * Checks the settings as {@link #start} does, and lets the program's servers work before the node starts. Call it last.
     *
     * @return empty if the node must {@link #start} first: it has other deployments than servers, services to check, pools, the HTTP
     *     port, the program's actor system, or settings that only Akka can check, which are all but addresses and roles
     */
    public Optional<PreparedNode> prepare() {
        if (given.isPresent() || !registered.isEmpty() || !checkedServices.isEmpty()) {
            return Optional.empty();
        }
        SwellSettings settings = SwellSettings.fromConfig(config);
        if (!GuestNode.onlyServes(config, settings) || !GuestNode.isCheckable(programs, config)) {
            return Optional.empty();
        }
        NodeMain.check(Joining.systemName(config), LonePorts.choose(config));
        return Optional.of(new PreparedNode(this, config, settings, registries));
    }

    boolean isProgramReady() {
        return readinessChecks.stream().allMatch(whyNot -> whyNot.get().isEmpty());
    }

    static ActorSystem<Void> createSystem(Config config) {
        return Rejoining.createSystem(Joining.systemName(config), LonePorts.choose(config), NodeBuilder::startSwell);
    }

    Swell startInOwnSystem(ActorSystem<?> system) {
        try {
            Swell swell = startIn(system);
            swell.ownSystem();
            return swell;
        } catch (RuntimeException | LinkageError e) {
            SystemEnd.terminate(system);
            throw e;
        }
    }

    private Swell startInProgramsSystem(ActorSystem<?> system) {
        try {
            return startIn(system);
        } catch (RuntimeException e) {
            endProcess(system);
            throw e;
        }
    }

    private Swell startIn(ActorSystem<?> system) {
        AkkaInternals.warnIfMissing();
        OwnMessages.exemptFromVerification(system);
        if (given.isPresent()) {
            Joining.requireSeedsNamed(system.name(), config);
            requireDeployments();
        }
        if (!WebStarter.isPresent()) {
            prepareValues(system);
        }
        ownWork.forEach(OwnWork.get(system)::add);
        readinessChecks.forEach(NodeHealth.get(system)::addCondition);
        probeChecks.forEach(NodeHealth.get(system)::addProbeChecks);
        Interceptors.get(system).set(ExceptionPolicy.class, exceptionPolicies);
        Interceptors.get(system).set(CallInterceptor.class, callInterceptors);
        Interceptors.get(system).set(RequestInterceptor.class, requestInterceptors);
        NodeHealth.get(system).hasProgram();
        // Before Swell starts, since replicas may be ordered as soon as it runs.
        Registrations registrations = Registrations.get(system);
        handlers.forEach(registrations.handlers()::register);
        actors.forEach(registrations.handlers()::register);
        workers.forEach((deployment, factory) ->
                registrations.inEachSystem(each -> registrations.handlers().register(deployment, factory.apply(each))));
        registerMetrics(system);
        return startSwell(system);
    }

    private void prepareValues(ActorSystem<?> system) {
        modules.forEach(PayloadFormat.get(system)::register);
        actors.values().forEach(actor -> actor.declareProtocol(PayloadFormat.get(system)));
        jsonCustomizers.forEach(JsonMappers.get(system)::customize);
        List<Class<?>> services = new ArrayList<>(checkedServices);
        for (RequestHandlerFactory factory : handlers.values()) {
            if (factory instanceof ServiceHandlers<?> service) {
                services.add(service.description().type());
            }
        }
        ServiceFormat.requireServices(services, system);
    }

    private static Swell startSwell(ActorSystem<?> system) {
        Swell swell = Swell.get(system);
        Joining.loopbackNode(system);
        return swell;
    }

    /**
     * Ends the actor system if the process ends with it, as with {@code swell-node.conf}. Otherwise the node would stay in the
     * cluster with Swell's roles, but without Swell, and no supervisor would restart it.
     */
    private void endProcess(ActorSystem<?> system) {
        if (JvmExit.isOn(config)) {
            CoordinatedShutdown.get(system).run(new StartFailed(), Optional.empty()); // Pekko 2 has no runAll
        }
    }

    private void registerMetrics(ActorSystem<?> system) {
        if (!registries.isEmpty()) {
            NodeMetrics metrics = NodeMetrics.get(system);
            registries.forEach(metrics::add);
            metrics.refreshRegularly();
        }
    }

    private void requireDeployments() {
        requireDeployments(SwellSettings.fromConfig(config).deployments());
    }

    private void requireDeployments(List<DeploymentConfig> configured) {
        Set<String> declared = configured.stream().map(it -> it.id().name()).collect(Collectors.toSet());
        List<ConfigProblem> missing = registered.stream()
                .filter(id -> !declared.contains(id.name()))
                .map(id -> new ConfigProblem(
                        "swell.deployments." + id,
                        "must be declared, since this program has a handler for it"
                                + NearestKey.near(id.name(), declared)
                                        .map(nearest -> " (nearest: " + nearest + ")")
                                        .orElse(""),
                        "",
                        ""))
                .toList();
        if (!missing.isEmpty()) {
            throw new InvalidConfiguration(missing);
        }
    }
}
