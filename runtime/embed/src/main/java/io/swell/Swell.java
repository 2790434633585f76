package io.swell;

import akka.Done;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.PoolRouter;
import akka.pattern.StatusReply;
import akka.routing.Pool;
import akka.routing.RoundRobinPool;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RouterOptions;
import io.swell.handle.StreamStage;
import io.swell.handle.calls.SpawnedHandle;
import io.swell.handle.router.RouterGroups;
import io.swell.handle.router.SpawnedRouter;
import io.swell.handle.router.StagePlan;
import io.swell.node.Libraries;
import io.swell.node.PodDefaults;
import io.swell.node.ProcessParts;
import io.swell.node.Rejoining;
import io.swell.node.WebStarter;
import io.swell.node.health.NodeHealth;
import io.swell.node.libraries.LibraryVersions;
import io.swell.node.management.ManagementEndpoint;
import io.swell.node.membership.ClusterFormation;
import io.swell.node.providers.ProcessPools;
import io.swell.node.remoting.IdleQuarantine;
import io.swell.node.remoting.LateTermination;
import io.swell.node.routers.SwellPool;
import io.swell.node.routers.TypedPool;
import io.swell.node.services.HttpEndpoint;
import io.swell.node.shutdown.Leaving;
import io.swell.node.shutdown.SystemEnd;
import io.swell.node.workers.QueueWorkers;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.factory.ActorProtocol;
import io.swell.server.ServerLoad;
import io.swell.service.ServiceDescription;
import io.swell.service.client.KnownServices;
import io.swell.service.client.ServiceClient;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.running.ServiceFormat;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.RouterEntry;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.removal.RemovedDeployments;
import io.swell.shared.transport.ReplySerializer;
import io.swell.worker.Backlog;
import io.swell.worker.ScaleTarget;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of Swell, started with {@link #node()}. It runs in an actor system that is an Akka Cluster node: one per system, found
 * with {@link #get}. What it does depends on its roles: {@code handle} (its handles report), {@code replica} (it may run replicas), {@code
 * controller} (it may host the controller).
 *
 * <p>If the cluster removes a node whose system Swell has made, the node starts a new system and joins again. This object, and the
 * clients, handles and servers that it has returned, stay valid. But see {@link #system}.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class Swell implements Extension, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Swell.class);

    private static final ExtensionId<Swell> ID = new ExtensionId<>() {
        @Override
        public Swell createExtension(ActorSystem<?> system) {
            LastingNode node = LastingNode.get(system);
            Swell swell = node.keep(Swell.class, () -> new Swell(system));
            if (node.isPaused()) {
                swell.moveTo(system);
            }
            swell.parts.startHttp(swell);
            return swell;
        }
    };

    private final LastingNode node;
    private final Rejoining rejoining;
    private final SwellSettings settings;
    private final ControllerLine line;
    private final RouterGroups routers;
    private final KnownServices services;
    private final Set<DeploymentId> withRawTypes = ConcurrentHashMap.newKeySet();
    private final ScalingOrders orders;

    private volatile ProcessParts parts;
    private volatile boolean ownsSystem;

    private Swell(ActorSystem<?> system) {
        LibraryVersions.require(system.settings().config());
        this.settings = SwellSettings.fromConfig(system.settings().config());
        this.node = LastingNode.get(system);
        this.rejoining = Rejoining.get(system);
        Libraries.requireWorking(system);
        this.parts = startParts(system);
        this.routers = new RouterGroups(node, this::spawnHandle);
        ReplySerializer.onUnreadable(node, routers::countUnreadableReply);
        this.line = new ControllerLine(node, this::controller);
        this.orders = new ScalingOrders(line);
        this.services = parts.services();
        node.ended().thenRun(line::systemEnded);
        IdleQuarantine.warn(system.settings().config());
        LateTermination.warn(system.settings().config());
    }

    private ProcessParts startParts(ActorSystem<?> system) {
        system.registerExtension(ClusterFormation.getInstance());
        RemovedDeployments.get(system).onRemoved(withRawTypes::remove);

        return ProcessParts.start(system, settings, Registrations.get(system).handlers());
    }

    private void moveTo(ActorSystem<?> next) {
        line.systemEnded();
        PayloadFormat.get(next); // moves the format, which existing clients use
        Registrations.get(next).repeatIn(next);
        parts = startParts(next);
    }

    /**
     * Starts a node with an actor system of its own, configured by {@code application.conf} over the defaults of {@code swell
     * node}. The system has the name that the seed nodes have, or {@code swell}.
     */
    public static NodeBuilder node() {
        return node(ConfigFactory.defaultApplication());
    }

    /** The same with this configuration in place of {@code application.conf}. System properties override it. */
    public static NodeBuilder node(Config config) {
        return new NodeBuilder(config);
    }

    /** Starts Swell in this system with handlers created by the program. The first call of {@link #get} starts it without them. */
    public static NodeBuilder node(ActorSystem<?> system) {
        return new NodeBuilder(system);
    }

    /** The same for a classic system. */
    public static NodeBuilder node(akka.actor.ActorSystem system) {
        return node(Adapter.toTyped(system));
    }

    /**
     * Whether a node pool with the provider {@code processes} has started this JVM. It then shares its machine with the same
     * program, so it must open no fixed port.
     */
    public static boolean isPoolProcess() {
        return ProcessPools.isPoolProcess();
    }

    /**
     * Whether Swell has started in this system.
     *
     * @hidden for Swell's parts that Akka creates
     */
    public static boolean runsIn(ActorSystem<?> system) {
        return system.hasExtension(ID);
    }

    /**
     * Starts Swell as {@link NodeBuilder#start} does, but fails as {@link #get} does if the program has yet to call that.
     *
     * @hidden for Swell's parts that Akka creates
     */
    public static void startUnlessRunning(ActorSystem<?> system) {
        if (runsIn(system)) {
            return;
        }
        synchronized (Registrations.get(system).startLock) {
            var _ = runsIn(system) || Registrations.get(system).awaitsStart()
                    ? get(system)
                    : node(system).start();
        }
    }

    /** @throws IllegalStateException if Swell runs in this system */
    static void requireNotStarted(ActorSystem<?> system) {
        if (system.hasExtension(ID)) {
            throw new IllegalStateException(
                    "Swell runs in this system already: start it once, and before Swell.get is called. Only actors can be registered later"
                            + (RouterEntry.allIn(system.settings().config()).isEmpty()
                                    ? ""
                                    : ". So that router = swell does not start it, set swell.start-with-routers = false"));
        }
    }

    /**
     * Swell in this system, started on the first call.
     *
     * @throws IllegalStateException if the system is not a node of an Akka cluster, or if the program has given handlers to
     *     {@link #node} and not called {@link NodeBuilder#start}
     * @throws io.swell.shared.config.InvalidConfiguration if what is under {@code swell} is wrong; names all problems
     */
    public static Swell get(ActorSystem<?> system) {
        if (!system.hasExtension(ID) && Registrations.get(system).awaitsStart()) {
            throw new IllegalStateException(
                    "start() was not called: end Swell.node(system).handler(…) with .start() before Swell.get is called");
        }
        return system.registerExtension(ID);
    }

    /** The same for a classic system. */
    public static Swell get(akka.actor.ActorSystem system) {
        return get(Adapter.toTyped(system));
    }

    /**
     * Creates a handle, through which the program calls a deployment. It exists until it is closed or the node ends; one is
     * enough for a program. A handle that the code of a replica creates ends with the replica.
     *
     * @param deployment its name; it may be deployed later
     */
    public <Req, Res> DeploymentHandle<Req, Res> handle(
            String deployment, Class<Req> requestType, Class<Res> responseType) {
        return handle(deployment, TypeRef.of(requestType), TypeRef.of(responseType));
    }

    /** The same with a generic response: {@code handle("items", Query.class, new TypeRef<Page<Item>>() {})}. */
    public <Req, Res> DeploymentHandle<Req, Res> handle(
            String deployment, Class<Req> requestType, TypeRef<Res> responseType) {
        return handle(deployment, TypeRef.of(requestType), responseType);
    }

    /** The same with generic types. */
    public <Req, Res> DeploymentHandle<Req, Res> handle(
            String deployment, TypeRef<Req> requestType, TypeRef<Res> responseType) {
        WebStarter.refuse("a client of " + deployment);
        DeploymentId id = new DeploymentId(deployment);
        DeploymentHandle<Req, Res> handle = new DeploymentHandle<>(
                id,
                () -> spawnHandle(id),
                node,
                responseType.rawClass(),
                settings.handle().requestTimeout());
        PayloadFormat format = PayloadFormat.get(node.system());
        format.declare(requestType.type());
        format.declare(responseType.type());
        if (responseType.type() instanceof Class<?> raw && raw.getTypeParameters().length > 0) {
            declareTypeArguments(id, raw);
        }
        parts.handlers().noteHandle(id, requestType.type(), responseType.type());
        CurrentReplica.actor().ifPresent(handle::restWith);
        return handle;
    }

    /** A call with a raw type may work as long as its replica is in this process, so the program is told now. */
    private void declareTypeArguments(DeploymentId deployment, Class<?> raw) {
        if (withRawTypes.add(deployment)
                && !parts.handlers()
                        .declareTypes(deployment, handlerClassOf(deployment), PayloadFormat.get(node.system()))) {
            LOG.info(
                    "A handle's response type has no type arguments, so answers from other nodes fail unless Swell.accept names"
                            + " their classes; use a TypeRef. deployment={} type={}",
                    deployment,
                    raw.getName());
        }
    }

    private String handlerClassOf(DeploymentId deployment) {
        return parts.handlerClassOf(deployment);
    }

    /**
     * Creates a client of a service: each call of one of its methods is a call of the deployment. It is thread-safe and lives as
     * long as a {@linkplain #handle handle}. {@link Clients} sets its options and closes it.
     *
     * @param deployment its name; it may be deployed later
     * @throws IllegalArgumentException if the interface cannot be a service, or has types that cannot be sent; names all of them
     */
    public <S> S client(String deployment, Class<S> service) {
        ServiceDescription<S> description = ServiceDescription.of(service);
        ServiceFormat format = new ServiceFormat(description, node.system());
        DeploymentHandle<Object, Object> handle = handle(deployment, Object.class, Object.class);
        services.noteClient(handle, description);
        return service.cast(new ServiceClient(service, format, handle, CallOptions.defaults()).newProxy());
    }

    /** Creates a client that calls a service or a handler with JSON. It lives as long as a {@linkplain #handle handle}. */
    public JsonClient jsonClient(String deployment) {
        DeploymentHandle<Object, Object> handle = handle(deployment, Object.class, Object.class);
        return new JsonClient(new OutsideCalls(handle, node.system(), services, handlerClassOf(handle.deployment())));
    }

    /**
     * The interface of a service, if this process has registered it, has created a client for it, or has the class that its
     * configuration file names as {@code handler}.
     */
    public Optional<ServiceDescription<?>> describe(String deployment) {
        DeploymentId id = new DeploymentId(deployment);
        return services.of(id, handlerClassOf(id));
    }

    /**
     * Accepts objects of these classes in requests and responses from other processes. Needed only for classes that no handle or
     * handler of this process declares: subclasses in a field of type {@code Object}, and the request type of a handler written as a lambda.
     */
    public void accept(Class<?>... messageClasses) {
        for (Class<?> type : messageClasses) {
            PayloadFormat.get(node.system()).codecs().accept(type);
        }
    }

    /**
     * A pool in place of {@code Routers.pool(size, actor)}, with the same meaning and options. Its actors and messages stay in this JVM. Each
     * message waits for the next free actor, and Swell adds actors up to {@code max-replicas}. Swell starts with the first pool, unless it runs.
     * In an actor system without a cluster, as in many tests, this is Akka's pool.
     *
     * @param deployment must be declared under {@code swell.deployments}; any number of pools may share its settings
     * @param size the actors that start with the pool
     */
    public static <M> PoolRouter<M> pool(String deployment, int size, Behavior<M> actor) {
        return new TypedPool<>(
                new DeploymentId(deployment),
                size,
                Objects.requireNonNull(actor, "the behavior must not be null"),
                null);
    }

    /**
     * The same with an order by key: a message begins when the one before it with an equal key has ended, on any free actor. One whose key is
     * null waits for none. Without a cluster, this is Akka's pool with consistent hashing.
     */
    public static <M> PoolRouter<M> pool(
            String deployment, int size, Behavior<M> actor, Function<? super M, ?> orderKey) {
        return new TypedPool<>(
                new DeploymentId(deployment),
                size,
                Objects.requireNonNull(actor, "the behavior must not be null"),
                Objects.requireNonNull(orderKey, "the function must not be null"));
    }

    /** A pool in place of {@code new RoundRobinPool(size).props(actor)}. */
    public static Props pool(String deployment, int size, Props actor) {
        return pool(deployment, new RoundRobinPool(size), actor);
    }

    /** The same in place of {@code replaced.props(actor)}, for a pool with a supervisor strategy or other options. */
    public static Props pool(String deployment, Pool replaced, Props actor) {
        return new SwellPool(new DeploymentId(deployment), replaced, null).props(actor);
    }

    /** The same with an order by key. The function returns null for a message without a key. */
    public static Props pool(String deployment, Pool replaced, Props actor, Function<Object, ?> orderKey) {
        return new SwellPool(
                        new DeploymentId(deployment),
                        replaced,
                        Objects.requireNonNull(orderKey, "the function must not be null"))
                .props(actor);
    }

    /**
     * A handle with the protocol of the deployment's actor, to be spawned in place of {@code Routers.group(key)}. Messages travel as they are,
     * and replies go straight to their {@code replyTo}. A message runs at most once unless the deployment is {@code idempotent}, those that reach the same actor keep their order, and one
     * that is given up goes to the dead letters. The behavior can be spawned any number of times.
     *
     * @param deployment whose actor {@link NodeBuilder#actor} has registered
     */
    public <M> Behavior<M> router(String deployment, Class<M> messageType) {
        return router(deployment, messageType, RouterOptions.defaults());
    }

    /** The same with a timeout, an order by key, or the key of a group router's routees. */
    public <M> Behavior<M> router(String deployment, Class<M> messageType, RouterOptions options) {
        return router(deployment, messageType, options, false);
    }

    private <M> Behavior<M> router(String deployment, Class<M> messageType, RouterOptions options, boolean isClassic) {
        Objects.requireNonNull(options, "the options must not be null");
        DeploymentId checked = declareMessages(deployment, messageType);
        Registrations registrations = Registrations.get(node.system());
        return SpawnedRouter.create(
                routers, checked, options, isClassic, message -> registrations.isStopMessage(checked, message));
    }

    private DeploymentId declareMessages(String deployment, Class<?> messageType) {
        DeploymentId checked = new DeploymentId(deployment);
        WebStarter.refuse("a client of " + deployment);
        ActorProtocol.declare(messageType, PayloadFormat.get(node.system()));
        parts.handlers().noteHandle(checked, messageType, Object.class);
        return checked;
    }

    /**
     * A stage for a stream, in place of {@code ActorFlow.ask}. Its messages travel as a {@linkplain #router router}'s do.
     *
     * @param deployment whose actor {@link NodeBuilder#actor} has registered
     * @param message makes the message for an element and a {@code replyTo}
     */
    @SuppressWarnings("unchecked") // as unchecked as the reply to any ask
    public <I, M, O> StreamStage<I, O> stage(
            String deployment, Class<M> messageType, BiFunction<I, ActorRef<O>, M> message) {
        return stage(deployment, messageType, message, reply -> (O) reply);
    }

    /** The same in place of {@code ActorFlow.askWithStatus}: it emits the value of a success, and an error fails its element. */
    @SuppressWarnings("unchecked") // as above
    public <I, M, O> StreamStage<I, O> stageWithStatus(
            String deployment, Class<M> messageType, BiFunction<I, ActorRef<StatusReply<O>>, M> message) {
        return stage(deployment, messageType, message, reply -> ((StatusReply<O>) reply).getValue());
    }

    private <I, R, O> StreamStage<I, O> stage(
            String deployment,
            Class<?> messageType,
            BiFunction<I, ActorRef<R>, ?> message,
            Function<Object, O> result) {
        Objects.requireNonNull(message, "the function must not be null");
        StagePlan.Target target = new StagePlan.Target(
                routers,
                node,
                declareMessages(deployment, messageType),
                CurrentReplica.actor().orElse(null),
                settings.handle().requestTimeout());
        return new StreamStage<>(new StagePlan<>(
                target,
                (I element, ActorRef<Object> to) -> message.apply(element, to.narrow()),
                result,
                null,
                null,
                null));
    }

    /**
     * A {@linkplain #router router} for classic code, in place of a group's props. A {@code Broadcast} reaches each replica, and a {@code ConsistentHashable} message the one of its key. A {@code
     * PoisonPill}, alone or in a {@code Broadcast}, ends the router after its messages, and leaves the replicas running.
     */
    public Props routerProps(String deployment) {
        return routerProps(deployment, RouterOptions.defaults());
    }

    /** The same with options. */
    public Props routerProps(String deployment, RouterOptions options) {
        return SpawnedRouter.props(classicRouter(deployment, options));
    }

    /**
     * The behavior of those props.
     *
     * @hidden for a pool across nodes
     */
    public Behavior<Object> classicRouter(String deployment, RouterOptions options) {
        return router(deployment, Object.class, options, true);
    }

    /**
     * A handle that an actor spawns as its child. When it stops, its open calls are cancelled and no longer count as load. The behavior
     * can be spawned any number of times.
     *
     * @param deployment its name; it may be deployed later
     */
    public <Req, Res> Behavior<ActorHandle<Req, Res>> handleBehavior(
            String deployment, Class<Req> requestType, Class<Res> responseType) {
        return handleBehavior(deployment, TypeRef.of(requestType), TypeRef.of(responseType));
    }

    /** The same with generic types. */
    public <Req, Res> Behavior<ActorHandle<Req, Res>> handleBehavior(
            String deployment, TypeRef<Req> requestType, TypeRef<Res> responseType) {
        DeploymentId checked = new DeploymentId(deployment);
        return SpawnedHandle.create(() -> handle(checked.name(), requestType, responseType));
    }

    /** In the present actor system, which a rejoin replaces. */
    ActorRef<HandleCommand> spawnHandle(DeploymentId deployment) {
        return parts.spawnHandle(deployment);
    }

    /** Creates the handlers of the deployment's replicas in this process with this factory instead of the configured class. */
    public void registerHandler(String deployment, RequestHandlerFactory factory) {
        parts.handlers().register(new DeploymentId(deployment), factory);
    }

    /**
     * Lets Swell decide the size of something that it does not host. Call it in several processes; the controller uses one at a time.
     *
     * @param deployment declared with {@code hosted = false}; it may be deployed later
     * @param backlog the number of waiting jobs or events; called every second, and may block
     * @throws IllegalArgumentException if the deployment already has a worker or target in this process
     */
    public void scale(String deployment, ScaleTarget target, Callable<? extends Number> backlog) {
        DeploymentId id = new DeploymentId(deployment);
        Registrations.get(node.system())
                .inEachSystem(system -> QueueWorkers.get(system)
                        .target(id, target, () -> Backlog.of(backlog.call().longValue())));
    }

    /**
     * Counts the requests of the program's own web or gRPC server as the load of a deployment, and drains that server before a pool
     * removes this node. Each call with the same name returns the same object.
     *
     * @throws IllegalArgumentException unless the deployment is declared with {@code server = true}
     */
    public ServerLoad server(String deployment) {
        return parts.server(Optional.of(new DeploymentId(deployment)));
    }

    /** The same for a server whose requests are no load, so that it is only drained. */
    public ServerLoad server() {
        return parts.server(Optional.empty());
    }

    /** The state of all deployments and processes; fails if the controller does not send all of it in time. */
    public CompletionStage<ClusterStatus> status(Duration timeout) {
        return line.ask(timeout, controller -> controller.status(Integer.MAX_VALUE));
    }

    /** Whether this node works and is ready, as {@code /alive} and {@code /ready} of its endpoint say. It asks no other node. */
    public NodeCondition condition() {
        return NodeHealth.get(node.system()).forProgram();
    }

    /** The deployments that this node's configuration declares, in order of name. Changes that were applied later are not included. */
    public List<DeploymentConfig> configuredDeployments() {
        return settings.deployments();
    }

    /** The node pools that this node's configuration declares, in order of name. */
    public List<NodePoolConfig> configuredPools() {
        return settings.nodePools();
    }

    /** Scales, pauses and resumes deployments in place of their policies. */
    public ScalingOrders orders() {
        return orders;
    }

    /** Adds, changes and removes deployments while the cluster runs. */
    public Deployments deployments() {
        return new Deployments(line);
    }

    /**
     * Address of this process's HTTP endpoint, if {@code swell.management.enabled} is true; fails if its port is taken.
     */
    public Optional<CompletionStage<URI>> management() {
        return parts.management().map(ManagementEndpoint::url);
    }

    /** Address at which this process serves the deployments that have {@code http = true}, if {@code swell.http.enabled} is true. */
    public Optional<URI> http() {
        return parts.http().map(HttpEndpoint::url);
    }

    /**
     * Sends messages to the controller, on whichever node it runs.
     *
     * @hidden for Swell's other modules; programs have {@link #status}, {@link #orders} and {@link #deployments}
     */
    public ActorRef<ControllerCommand> controller() {
        return parts.controller();
    }

    /**
     * Takes no new requests, waits until running ones have ended and replicas have drained, and tells the controller that this
     * process leaves. A program rarely needs it: the system's coordinated shutdown does the same, and lets callers end first.
     */
    public CompletionStage<Done> leave(Duration limit) {
        return leaving(last -> last.leave(limit));
    }

    /**
     * For a program with a server of its own, on a node of a pool: call this when the program is told to end, and stop the server
     * when it completes. The node's replicas are replaced from now on, and it completes once another node of the pool takes calls.
     * Outside pools it does nothing. The starter for Spring Boot calls it.
     */
    public CompletionStage<Done> beginLeaving() {
        return leaving(Leaving::beginLeaving);
    }

    private CompletionStage<Done> leaving(Function<Leaving, CompletionStage<Done>> step) {
        rejoining.leave();
        CompletableFuture<Done> ended = whenEnded().toCompletableFuture();
        return node.resumed()
                .thenCompose(resumed -> SystemEnd.hasCome(node.system())
                        ? ended
                        : ended.applyToEither(step.apply(parts.leaving()), done -> done));
    }

    /**
     * The actor system in which this node runs, for the program's own actors, streams and timers. Those could not move to a new system. So
     * after this call, <b>the JVM exits</b> if the cluster removes the node. While the node is between two systems, this waits for the next.
     */
    public ActorSystem<?> system() {
        rejoining.forbid("the program has called Swell.system()");
        node.resumed().join();
        return node.system();
    }

    /**
     * The actor system that this node has now, for a look at its settings or its cluster. It ends when the node rejoins, with everything
     * that runs in it, so do not keep it.
     */
    public ActorSystem<?> currentSystem() {
        return node.system();
    }

    /** Completes when this node has ended for good, as after SIGTERM or {@link #close} if its actor system ends with it. */
    public CompletionStage<Done> whenEnded() {
        return node.ended().thenApply(ended -> Done.getInstance());
    }

    void ownSystem() {
        ownsSystem = true;
        parts.leaving().endsSystem();
    }

    /**
     * Ends this node, and waits until its calls have ended and its replicas have drained; so a replica must not call it. The actor
     * system ends too if {@link #node()} has made it, or after {@link NodeBuilder#endSystemWithNode}. The JVM goes on.
     */
    @Override
    public void close() {
        rejoining.leave();
        if (ownsSystem && PodDefaults.isAdvising(node.system().settings().config())) {
            SystemEnd.terminateQuickly(node);
            return;
        }
        node.resumed().join();
        if (node.ended().toCompletableFuture().isDone()) {
            return; // also if a removed system hangs
        }
        ActorSystem<?> system = node.system();
        if (ownsSystem) {
            SystemEnd.terminate(system);
        } else if (!SystemEnd.hasCome(system)) {
            SystemEnd.awaitOr(system, parts.leaving().leave());
        }
    }
}
