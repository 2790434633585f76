package io.swell.node.servers;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.SubscribeHandle;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.node.health.NodeHealth;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.host.OwnWork;
import io.swell.replica.processors.ApplicationCpu;
import io.swell.replica.processors.ControlGroup;
import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ProcessorGuard;
import io.swell.server.ServerLoad;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.LongestJob;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.Unexplained;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.threads.DefaultThreads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the program's servers to the actors of its process, in each actor system that it has. They also work before the first. Thread-safe. */
public final class Servers {

    /** The parts of the process that a server reports to. */
    public record Links(
            ActorSystem<?> system,
            ProcessId process,
            ActorRef<PusherCommand> pusher,
            ActorRef<DirectoryCommand> directory,
            HandleRegistry registry) {}

    /** What the servers use until Swell has started. */
    public record BeforeStart(Consumer<AnsweredRequest> answered, BooleanSupplier isReady) {
        public static final BeforeStart NOTHING = new BeforeStart(request -> {}, () -> false);
    }

    /** Handles are numbered from 1 upwards. */
    private static final long METER_NUMBER = Long.MAX_VALUE;

    private static final int READINGS_PER_IDLE_REPORT = 5;
    private static final String CPU_KEY = "swell.replica-host.resources.cpu";

    private final SwellSettings settings;
    private final Duration longestJob;
    private final Optional<Duration> forStreams;
    private final double declaredCpu;
    private final BeforeStart beforeStart;
    private final Map<DeploymentId, AtomicReference<@Nullable RequestGauge>> replicas = new HashMap<>();
    private final Map<String, CountedServer> servers = new HashMap<>();
    private final List<Consumer<Links>> connections = new ArrayList<>();
    private final List<Consumer<LastingNode>> awaitingNode = new ArrayList<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private @Nullable LastingNode attached;
    private Consumer<DeploymentId> offer = server -> {};
    private volatile @Nullable Links current;

    public Servers(Config config, SwellSettings settings, BeforeStart beforeStart) {
        this.settings = settings;
        this.longestJob = config.getDuration(LongestJob.KEY);
        this.forStreams = LongestJob.written(config);
        this.declaredCpu = config.hasPath(CPU_KEY) && config.getString(CPU_KEY).equals("auto")
                ? Double.POSITIVE_INFINITY
                : settings.replicaHost().resources().amounts().getOrDefault("cpu", Double.POSITIVE_INFINITY);
        this.beforeStart = beforeStart;
        settings.deployments().stream()
                .filter(DeploymentConfig::isServer)
                .forEach(server -> replicas.put(server.id(), new AtomicReference<>()));
    }

    /**
     * Registers the replicas of all servers that the configuration declares, and offers each once the program has connected it. A pool has
     * started its node in order to serve, so that offers them at once, and the wait counts as a part of the replica's start.
     */
    public synchronized void attach(ActorSystem<?> system, HandlerFactories handlers) {
        if (attached == null) {
            LastingNode node = LastingNode.get(system);
            attached = node;
            replicas.forEach((id, gauge) ->
                    handlers.registerServer(id, replica -> new ServerReplica(() -> has(id), gauge)));
            offer = handlers::offer;
            replicas.keySet().stream()
                    .filter(id -> has(id) || !settings.replicaHost().pool().isEmpty())
                    .forEach(offer);
            node.ended().thenRun(this::end);
            awaitingNode.forEach(step -> step.accept(node));
        }
    }

    private synchronized void withNode(Consumer<LastingNode> step) {
        if (attached == null) {
            awaitingNode.add(step);
        } else {
            step.accept(attached);
        }
    }

    /** Ends the threads that watch the servers, and lifts their limits. */
    public void end() {
        ended.complete(null);
    }

    /** Swell has started in an actor system. */
    public synchronized void connect(Links links) {
        current = links;
        connections.forEach(connection -> connection.accept(links));
    }

    private synchronized void inEachSystem(Consumer<Links> connection) {
        connections.add(connection);
        Links links = current;
        if (links != null
                && CoordinatedShutdown.get(links.system()).getShutdownReason().isEmpty()) {
            connection.accept(links);
        }
    }

    private synchronized boolean has(DeploymentId deployment) {
        return servers.containsKey(deployment.name());
    }

    /** A server that is drained, but is no load. */
    public synchronized ServerLoad withoutDeployment() {
        return servers.computeIfAbsent("", first -> {
            CountedServer server = drained(null);
            watch("swell-server", server, () -> false);
            return server;
        });
    }

    /**
     * A server whose requests are the load of this deployment.
     *
     * @throws IllegalArgumentException if the deployment is no server
     */
    public synchronized ServerLoad of(DeploymentId deployment) {
        AtomicReference<@Nullable RequestGauge> replica = replicas.get(deployment);
        if (replica == null) {
            throw new IllegalArgumentException("swell.deployments." + deployment
                    + " must be declared with server = true, since a server counts its requests for it");
        }
        return servers.computeIfAbsent(deployment.name(), first -> {
            CountedServer server =
                    drained(new CountedServer.Reporting(deployment, new CurrentRegistry(), replica::get));
            if (settings.replicaHost().resources().amounts().containsKey(ResourceAmounts.SERVER)) {
                // Not a controller's pod, whose rollout must wait for the cluster.
                withNode(node -> NodeHealth.get(node.system()).servesAlone());
            }
            offer.accept(deployment);
            followFile(deployment, server);
            inEachSystem(links -> register(deployment, server, links));
            Reports reports = new Reports(deployment, server, replica);
            inEachSystem(
                    links -> ControllerAbsence.get(links.system()).firstAnswer().thenRun(reports::controllerCounts));
            watch("swell-server-" + deployment, server, reports::send);
            return server;
        });
    }

    private CountedServer drained(CountedServer.@Nullable Reporting reporting) {
        CountedServer server = new CountedServer(
                reporting,
                (shared, own) -> withNode(node -> {
                    SharedPort port = new SharedPort(node, shared, own);
                    inEachSystem(links -> port.startIn(links.system()));
                }));
        withNode(node -> {
            OwnWork work = OwnWork.get(node.system());
            NodeHealth health = NodeHealth.get(node.system());
            work.add(new OwnWork.Part(
                    server::awaited,
                    () -> server.drain(forStreams, health::isSealed, work::isFinishing),
                    server::resume));
        });
        return server;
    }

    /** This node's file counts until the controller has sent the settings, which an operator may have changed. */
    private void followFile(DeploymentId deployment, CountedServer server) {
        settings.deployments().stream()
                .filter(config -> config.id().equals(deployment))
                .forEach(config -> server.follow(new RoutingLimits(
                        ServerDeployments.limitOf(config),
                        config.maxQueuedRequests(),
                        config.autoscaling().sloWait())));
    }

    private static void register(DeploymentId deployment, CountedServer server, Links links) {
        ActorSystem<?> system = links.system();
        links.pusher()
                .tell(new MetricsPusherActor.RegisterMeter(
                        new HandleId(deployment, METER_NUMBER),
                        server.requests().renewMeter()));
        ActorRef<Object> follower = system.systemActorOf(
                Behaviors.receiveMessage(message -> {
                    if (message instanceof RoutesChanged changed
                            && changed.routes().replicas().isOfDeployment()) {
                        server.follow(changed.routes().replicas().limits());
                    } else if (message instanceof ApplicationCpu cpu) {
                        server.sampler().take(cpu);
                    }
                    return Behaviors.same();
                }),
                "swell-server-" + deployment,
                DefaultThreads.props());
        links.directory().tell(new SubscribeHandle(deployment, follower.narrow()));
        system.eventStream().tell(new EventStream.Subscribe<>(ApplicationCpu.class, follower.narrow()));
    }

    private void watch(String threadName, CountedServer server, BooleanSupplier report) {
        ServerStall stall =
                new ServerStall(longestJob, () -> Deadlocks.among(server.waits().threads()));
        withNode(node -> NodeHealth.get(node.system()).addServerConditions(stall::whyNotAlive, stall::whyNotReady));
        Thread thread =
                new Thread(new ServerWatch(server, stall, settings.handle().requestTimeout(), report), threadName);
        thread.setDaemon(true);
        thread.start();
        var _ = ended.thenRun(thread::interrupt);
    }

    /** Tells the controller how full this node is. */
    private final class Reports {
        private final DeploymentId deployment;
        private final CountedServer server;
        private final AtomicReference<@Nullable RequestGauge> replica;
        private final NodeCpu cpu =
                new NodeCpu(ControlGroup.ofProcess(), declaredCpu, NodeCpu::inBackground, System.nanoTime());
        private final AtomicBoolean isCounted = new AtomicBoolean();
        private final AtomicReference<@Nullable EarlyRequests> early = new AtomicReference<>();
        private final ProcessGauge process = new ProcessGauge();
        private long processReadNanos = System.nanoTime();
        private int idleReadings;
        private double startSeconds;

        Reports(DeploymentId deployment, CountedServer server, AtomicReference<@Nullable RequestGauge> replica) {
            this.deployment = deployment;
            this.server = server;
            this.replica = replica;
        }

        /** A controller counts only what comes after the first report. Any thread may call this. */
        void controllerCounts() {
            if (!isCounted.getAndSet(true)) {
                early.set(server.requests().soFar());
            }
        }

        /** Returns whether the node has load. */
        boolean send() {
            Links links = current;
            if (startSeconds == 0 && isReady(links)) {
                startSeconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
            }
            if (links == null) {
                readProcess();
            }
            Optional<Unexplained> unexplained = server.judgeRequests(deployment);
            NodeCpu.Size size = cpu.read(
                    links == null ? null : PlatformCpu.get(links.system()).source(), System.nanoTime());
            ServerGauge.Reading now = server.sampler().read(size.processors());
            boolean hasLoad = now.utilization() + now.running() + now.queued() > 0;
            if (links == null) {
                return hasLoad;
            }
            unexplained.ifPresent(links.system().classicSystem().eventStream()::publish);
            server.pools()
                    .everySecond(
                            deployment, now.cpu() / server.sampler().processors(size.processors()), System.nanoTime())
                    .map(reading -> reading.withRoutes(server.takeBusiestRoutes()))
                    .ifPresent(links.system().classicSystem().eventStream()::publish);
            idleReadings = hasLoad ? 0 : idleReadings + 1;
            if (hasLoad || idleReadings % READINGS_PER_IDLE_REPORT == 1) {
                ServerUse use = ServerUse.of(deployment, links.process(), replica.get() != null, now)
                        .startedIn(startSeconds)
                        .withUnknownSize(size.isUnknown())
                        .withEarly(Optional.ofNullable(early.getAndSet(null)).filter(it -> it.arrived() > 0));
                links.system().classicSystem().eventStream().publish(use); // for the pusher, and for a recording
            }
            return hasLoad;
        }

        /** In place of the replica host. Where threads have no measured waits, they are estimated only in a busy process. */
        private void readProcess() {
            long nowNanos = System.nanoTime();
            ProcessGauge.Reading whole = process.read((nowNanos - processReadNanos) / 1e9);
            processReadNanos = nowNanos;
            server.sampler().take(new ApplicationCpu(whole.processors(), 0, ProcessorGuard.isBusy(whole)));
        }

        private boolean isReady(@Nullable Links links) {
            try {
                return links == null
                        ? beforeStart.isReady().getAsBoolean()
                        : NodeHealth.get(links.system()).whyNotReady().isEmpty();
            } catch (RuntimeException _) {
                return false; // a condition of the program has failed, which the probe reports
            }
        }
    }

    private final class CurrentRegistry implements HandleRegistry {

        @Override
        public void register(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> actor) {
            Objects.requireNonNull(current).registry().register(handle, meter, actor);
        }

        @Override
        public void urgent(DeploymentId deployment) {
            Links links = current;
            if (links != null) {
                links.registry().urgent(deployment);
            }
        }

        @Override
        public void answered(AnsweredRequest request) {
            Links links = current;
            if (links == null) {
                beforeStart.answered().accept(request);
            } else {
                links.registry().answered(request);
            }
        }

        @Override
        public void slotUsed(DeploymentId deployment, long nanos, int count) {
            Links links = current;
            if (links != null) {
                links.registry().slotUsed(deployment, nanos, count);
            }
        }
    }
}
