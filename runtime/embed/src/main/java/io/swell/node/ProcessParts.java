package io.swell.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import io.swell.Swell;
import io.swell.controller.ControllerSingleton;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.HandleThreads;
import io.swell.handle.directory.ReachabilitySource;
import io.swell.handle.directory.ReplicaDirectoryActor;
import io.swell.handle.handover.BacklogTakers;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.reports.LoadRecorderActor;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.handle.reports.ReadingsRelay;
import io.swell.handle.statistics.CallEvent;
import io.swell.node.checks.DifferingFile;
import io.swell.node.checks.MissingCluster;
import io.swell.node.checks.MissingRoles;
import io.swell.node.checks.OtherToolkitWatch;
import io.swell.node.entities.EntityLog;
import io.swell.node.entities.EntitySurvey;
import io.swell.node.entities.LocalEntities;
import io.swell.node.health.NodeHealth;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.ManagementEndpoint;
import io.swell.node.membership.SurvivingSide;
import io.swell.node.metrics.NodeMetrics;
import io.swell.node.metrics.WorkerMeters;
import io.swell.node.providers.ProcessPools;
import io.swell.node.remoting.LoneAccess;
import io.swell.node.requests.RequestBook;
import io.swell.node.requests.RequestBookActor;
import io.swell.node.requests.ServiceTimesActor;
import io.swell.node.routers.LocalPoolHost;
import io.swell.node.routers.ReplacedPools;
import io.swell.node.servers.Servers;
import io.swell.node.services.HttpEndpoint;
import io.swell.node.shutdown.Leaving;
import io.swell.node.shutdown.LeavingTime;
import io.swell.node.shutdown.ShutdownPhases;
import io.swell.node.workers.QueueWorkers;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.KeyLookups;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.host.ReplicaHostActor;
import io.swell.replica.host.UserDispatchers;
import io.swell.replica.processors.ProcessGauge;
import io.swell.server.ServerLoad;
import io.swell.service.client.KnownServices;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.running.ServiceHandlers;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.ServiceTally;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.pauses.PauseWatch;
import io.swell.shared.probes.NodeProbes;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.removal.RemovedDeployments;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.timer.PreciseTimer;
import io.swell.shared.transport.HostCodecs;
import io.swell.shared.transport.SampleCall;
import java.io.File;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts and connects the actors of one process, once per actor system. Its roles decide which there are. */
@InternalApi
public final class ProcessParts implements HandleRegistry {

    public static final String REPLICA_ROLE = "replica";
    private static final String CLUSTER_PROVIDER = "akka.cluster.ClusterActorRefProvider";

    private final ActorSystem<?> system;
    private final SwellSettings settings;
    private final HandlerFactories handlers;
    private final KnownServices services;
    private final NodeMetrics metrics;
    private final Props handleProps;
    private final ActorRef<ControllerCommand> controller;
    private final ActorRef<DirectoryCommand> directory;
    private final ActorRef<PusherCommand> pusher;
    private final Optional<ActorRef<HostCommand>> host;
    private final Optional<ActorRef<LoadRecorderActor.Command>> recorder;
    private final Optional<ManagementEndpoint> management;
    private final RequestBook requests = new RequestBook(InstantSource.system());
    private final ServiceTally servedForHistory = new ServiceTally();
    private final ServiceTally servedForRecorder = new ServiceTally();
    private final AtomicLong lastHandle = new AtomicLong();
    private volatile Optional<HttpEndpoint> http = Optional.empty();
    private final Leaving leaving;
    private final Servers servers;

    /**
     * Starts the actors for this process's roles. When the system shuts down, the process leaves first.
     *
     * @throws IllegalStateException if the system is not a node of an Akka cluster
     */
    public static ProcessParts start(ActorSystem<?> system, SwellSettings settings, HandlerFactories handlers) {
        requireCluster(system);
        PodAccess.require(system.settings().config(), System.getenv());
        LoneAccess.problem(system.settings().config(), settings).ifPresent(problem -> {
            throw new BadInput(List.of(problem));
        });
        ManagementEndpoint.check(settings.management());
        HttpEndpoint.check(system.settings().config());
        Config config = system.settings().config();
        stateFolder(config).ifPresent(StateFolder::restrict);
        PlatformFile.logIgnored(config, System.getenv());
        LeavingTime time = new LeavingTime(
                ShutdownPhases.timeoutOf(system, CoordinatedShutdown.PhaseServiceRequestsDone()), config);
        ProcessParts parts = new ProcessParts(system, settings, handlers, time);
        KeyLookups.get(system)
                .countWith((deployment, wasLoaded) ->
                        parts.happened(deployment, wasLoaded ? CallEvent.KEY_HIT : CallEvent.KEY_MISS));
        if (!GuestNode.isLightened(config)) {
            SampleCall.runInBackground(system);
        }
        if (!settings.replicaHost().pool().isEmpty()) { // while it waits for its admission
            system.dispatchers().lookup(DispatcherSelector.blocking()).execute(() -> HostCodecs.build(system));
        }
        if (!GuestNode.isLightened(config) && !WebStarter.isPresent()) {
            BacklogTakers.start(system, parts::spawnHandle, NodeHealth.get(system)::isLeaving);
        }
        FirstRuns.get(system).add(parts.metrics::refresh);
        parts.management.ifPresent(endpoint -> settings.deployments().stream()
                .findFirst()
                .ifPresent(any -> FirstRuns.get(system).add(() -> endpoint.answerItself(any.id(), system))));
        LoneNode.hurryStart(system, parts.controller, parts.pusher, parts.host);
        Joining.warnIfOutside(system);
        OtherToolkitWatch.start(system);
        MissingRoles.warn(system);
        DifferingFile.warn(system, settings.deployments(), parts.controller, parts.directory);
        LocalEntities.start(system);
        ControllerClient client = new ControllerClient(
                system, parts.controller, settings.management().controllerTimeout());
        EntityLog.start(system, new EntitySurvey(system, client::pools));
        if (parts.host.isPresent()) {
            time.log(config);
        }
        new ShutdownPhases(system, parts.leaving).addTasks();
        return parts;
    }

    /** Without registered handlers; configured classes are loaded by the class loader of the actor system. */
    public static HandlerFactories handlersOf(ActorSystem<?> system) {
        ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
        return new HandlerFactories(classic.dynamicAccess().classLoader(), (type, instances) -> {
            WebStarter.refuse("a service");
            return ServiceHandlers.ofClass(type, instances);
        });
    }

    private static void requireCluster(ActorSystem<?> system) {
        if (!Adapter.toClassic(system).settings().ProviderClass().equals(CLUSTER_PROVIDER)) {
            throw new IllegalStateException("Swell needs a node of an Akka cluster: "
                    + MissingCluster.cure(system.settings().config())
                    + includeHint(System.getProperty("config.file", "")));
        }
    }

    /** The library for configurations ignores the includes of a file that is named without a folder. */
    private static String includeHint(String file) {
        return file.isEmpty() || new File(file).getParent() != null
                ? ""
                : "; if it has that line, write -Dconfig.file=./" + file + ", since includes need a folder";
    }

    private ProcessParts(ActorSystem<?> system, SwellSettings settings, HandlerFactories handlers, LeavingTime time) {
        this.system = system;
        this.settings = settings;
        this.handlers = handlers;
        this.services = LastingNode.get(system).keep(KnownServices.class, () -> new KnownServices(handlers));
        this.metrics = NodeMetrics.get(system);
        metrics.declare(settings.deployments());
        this.handleProps = HandleThreads.register(system);
        UniqueAddress self = Cluster.get(system).selfMember().uniqueAddress();
        ProcessId process = ProcessId.of(self.address().toString(), self.longUid());
        this.servers = LastingNode.get(system)
                .keep(
                        Servers.class,
                        () -> new Servers(system.settings().config(), settings, Servers.BeforeStart.NOTHING));
        servers.attach(system, handlers);
        ProcessPools.connect(system, handlers.registered());
        this.controller = ControllerSingleton.init(system, settings);
        AtomicReference<@Nullable ActorRef<PusherCommand>> laterPusher = new AtomicReference<>();
        this.directory = spawn(
                ReplicaDirectoryActor.create(
                        settings.handle(),
                        ReachabilitySource.of(NodeProbes.get(system)),
                        (term, version) -> noteRouting(laterPusher.get(), term, version)),
                "swell-replica-directory");
        this.pusher = spawn(
                MetricsPusherActor.create(
                        process,
                        settings.metricsPusher(),
                        controller,
                        directory,
                        System::nanoTime,
                        () -> new PreciseTimer(system.name() + "-swell-metrics-pusher"),
                        new SplittableRandom()),
                "swell-metrics-pusher");
        laterPusher.set(pusher); // nothing is routed before the pusher has reported
        UserDispatchers dispatchers =
                new UserDispatchers(system, settings.replicaHost().dispatcher());
        this.host = Cluster.get(system).selfMember().hasRole(REPLICA_ROLE)
                ? Optional.of(spawn(
                        ReplicaHostActor.create(
                                process,
                                settings.replicaHost(),
                                handlers,
                                time.watching(metrics.replicas()),
                                dispatchers),
                        "swell-replica-host"))
                : Optional.empty();
        this.recorder = settings.recorder()
                .file()
                .map(file -> spawn(
                        LoadRecorderActor.create(
                                settings.recorder(),
                                file,
                                process,
                                new LoadRecorderActor.Sources(pusher, directory, servedForRecorder),
                                System::currentTimeMillis),
                        "swell-load-recorder",
                        DispatcherSelector.blocking()));
        Map<ActorRef<?>, String> needed =
                new HashMap<>(Map.of(directory, "replica directory", pusher, "metrics pusher"));
        host.ifPresent(ref -> needed.put(ref, "replica host"));
        host.ifPresent(ref -> ref.tell(new ReplicaHostActor.Measure(
                new ProcessGauge(), stateFolder(system.settings().config()))));
        NodeHealth.get(system).needs(system, needed);
        ReplacedPools.connect(
                system,
                new LocalPoolHost(
                        LastingNode.get(system),
                        host,
                        dispatchers,
                        this::spawnHandleOfPool,
                        handlers,
                        settings.deployments().stream()
                                .collect(Collectors.toMap(it -> it.id().name(), it -> it))));
        this.leaving =
                new Leaving(system, settings, time, new Leaving.Parts(controller, pusher, host, recorder, this::http));
        RequestBookActor.start(system, requests);
        RemovedDeployments.get(system).onRemoved(requests::forget);
        RemovedDeployments.get(system).onRemoved(services::forget);
        ServiceTimesActor.start(system, servedForHistory);
        servers.connect(new Servers.Links(system, process, pusher, directory, this));
        QueueWorkers.get(system)
                .connect(
                        pusher,
                        (worker, nanos) -> slotUsed(worker, nanos, 1),
                        (worker, jobs) -> NodeMetrics.get(system).bind(new WorkerMeters(worker, jobs)));
        this.management = settings.management().enabled()
                ? Optional.of(ManagementEndpoint.start(system, settings, controller, this::outsideCalls))
                : Optional.empty();
    }

    private static Optional<Path> stateFolder(Config config) {
        return ClusterSettings.fromConfig(config)
                .stateFile(config.getInt("akka.remote.artery.canonical.port"))
                .map(Path::getParent);
    }

    public ActorRef<ControllerCommand> controller() {
        return controller;
    }

    /** The HTTP endpoint; empty if it is not enabled. */
    public Optional<ManagementEndpoint> management() {
        return management;
    }

    /** Starts HTTP for callers if it is enabled. It comes last, since it calls through {@code swell}. */
    public void startHttp(Swell swell) {
        http = HttpEndpoint.start(new HttpEndpoint.Node(system, settings, swell, directory, this::outsideCalls));
    }

    public Optional<HttpEndpoint> http() {
        return http;
    }

    /** The load of the program's server; without a deployment it is only drained. */
    public ServerLoad server(Optional<DeploymentId> deployment) {
        return deployment.map(servers::of).orElseGet(servers::withoutDeployment);
    }

    public Leaving leaving() {
        return leaving;
    }

    public HandlerFactories handlers() {
        return handlers;
    }

    public KnownServices services() {
        return services;
    }

    /** The class that this process's configuration names; empty for none. */
    public String handlerClassOf(DeploymentId deployment) {
        return settings.deployments().stream()
                .filter(it -> it.id().equals(deployment))
                .findAny()
                .map(DeploymentConfig::handler)
                .orElse("");
    }

    /** A new client with a handle of its own, which ends with this system. */
    public OutsideCalls outsideCalls(DeploymentId deployment) {
        DeploymentHandle<Object, Object> handle = new DeploymentHandle<>(
                deployment,
                () -> spawnHandle(deployment),
                system,
                Object.class,
                settings.handle().requestTimeout());
        CurrentReplica.actor().ifPresent(handle::restWith);
        return new OutsideCalls(handle, system, services, handlerClassOf(deployment));
    }

    public ActorRef<HandleCommand> spawnHandle(DeploymentId deployment) {
        return spawnHandle(
                deployment,
                id -> HandleActor.create(
                        id, settings.handle(), directory, this, System::nanoTime, new SplittableRandom()));
    }

    private ActorRef<HandleCommand> spawnHandleOfPool(DeploymentId deployment) {
        return spawnHandle(deployment, id -> HandleActor.createForPool(id, settings.handle(), directory, this));
    }

    private ActorRef<HandleCommand> spawnHandle(
            DeploymentId deployment, Function<HandleId, Behavior<HandleCommand>> handle) {
        HandleId id = new HandleId(deployment, lastHandle.incrementAndGet());
        return spawn(handle.apply(id), "swell-handle-" + deployment + "-" + id.number(), handleProps);
    }

    @Override
    public void register(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> actor) {
        pusher.tell(new MetricsPusherActor.RegisterHandle(handle, meter, actor));
    }

    @Override
    public void urgent(DeploymentId deployment) {
        pusher.tell(new MetricsPusherActor.NoteUrgency(deployment));
    }

    @Override
    public boolean mayRun(DeploymentId deployment) {
        return host.isPresent() && handlers.registered(deployment).isPresent();
    }

    @Override
    public boolean isOnSurvivingSide() {
        return SurvivingSide.isHere(system);
    }

    @Override
    public void needs(RouterNeeds needs) {
        pusher.tell(new ReadingsRelay.NoteNeeds(needs));
    }

    @Override
    public void heldUp(HoldUp news) {
        pusher.tell(new ReadingsRelay.NoteHoldUp(news));
    }

    @Override
    public void waitsForActors(DeploymentId deployment) {
        pusher.tell(new MetricsPusherActor.NoteWaiting(deployment));
    }

    /** Calls in JSON are taken to have come through a port. */
    @Override
    public long waitedAtPort(Object request, long nowNanos) {
        return request instanceof JsonCall || request instanceof JsonMethodCall
                ? PauseWatch.pauses(nowNanos).likelyWaitOfArrival(nowNanos)
                : 0;
    }

    @Override
    public boolean judge(DeploymentId deployment, RouteTimes.Ended request, long lateAfterNanos) {
        return requests.judge(deployment, request, lateAfterNanos);
    }

    @Override
    public void answered(AnsweredRequest request) {
        metrics.answered(request);
        requests.answered(request);
    }

    @Override
    public void slotUsed(DeploymentId deployment, long nanos, int count) {
        servedForHistory.count(deployment, nanos, count);
        if (recorder.isPresent()) {
            servedForRecorder.count(deployment, nanos, count);
        }
    }

    @Override
    public void happened(DeploymentId deployment, CallEvent event) {
        metrics.happened(deployment, event);
        requests.happened(deployment, event);
    }

    private static void noteRouting(@Nullable ActorRef<PusherCommand> pusher, Term term, long version) {
        if (pusher != null) {
            pusher.tell(new MetricsPusherActor.NoteRouting(term, version));
        }
    }

    private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return spawn(behavior, name, DefaultThreads.props());
    }

    private <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
        return system.systemActorOf(behavior, name, props);
    }
}
