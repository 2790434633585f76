package io.swell.node.workers;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.handle.reports.MetricsPusherActor;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.threads.DefaultThreads;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import io.swell.worker.QueueConsumer.Fetched;
import io.swell.worker.QueueWorker;
import io.swell.worker.ScaleTarget;
import io.swell.worker.running.DeliveredJobs;
import io.swell.worker.running.JobMeter;
import io.swell.worker.running.WorkerReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;

/** The workers and scale targets of one process. Thread-safe. */
public final class QueueWorkers implements Extension {

    private static final ExtensionId<QueueWorkers> ID = new ExtensionId<>() {
        @Override
        public QueueWorkers createExtension(ActorSystem<?> system) {
            return new QueueWorkers(system);
        }
    };

    /** Handles are numbered from 1 upwards. */
    private static final long METER_NUMBER = Long.MAX_VALUE;

    private record Links(
            ActorRef<PusherCommand> pusher,
            ObjLongConsumer<DeploymentId> served,
            BiConsumer<DeploymentId, JobMeter> registered) {}

    private final ActorSystem<?> system;
    /** Workers are registered before Swell starts, since replicas may be ordered as soon as it runs. */
    private final CompletionStage<Links> connected = new CompletableFuture<>();

    /** The started replicas of each deployment that is registered. */
    private final Map<DeploymentId, Set<WorkerReplica>> replicas = new HashMap<>();

    private final List<ActorRef<BacklogCommand>> readers = new CopyOnWriteArrayList<>();
    private boolean isLeaving;

    private QueueWorkers(ActorSystem<?> system) {
        this.system = system;
    }

    public static QueueWorkers get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /**
     * Swell has started in this process.
     *
     * @param served receives the nanoseconds that each job took
     * @param registered receives the meter of each worker
     */
    public void connect(
            ActorRef<PusherCommand> pusher,
            ObjLongConsumer<DeploymentId> served,
            BiConsumer<DeploymentId, JobMeter> registered) {

        connected.toCompletableFuture().complete(new Links(pusher, served, registered));
    }

    /** Registers a worker, and returns the factory for its replicas. */
    public RequestHandlerFactory worker(DeploymentId deployment, QueueWorker.Factory factory) {
        JobMeter meter = register(deployment, new WorkerBacklog(deployment, factory, system), Optional.empty());
        return new RequestHandlerFactory() {
            @Override
            public RequestHandler<?, ?> create(ReplicaContext replica) throws Exception {
                return new WorkerHandler(
                        requireNonNull(factory.create(replica), "null was created instead of a worker"),
                        meter,
                        jobs -> track(deployment, jobs));
            }

            @Override
            public void close(RequestHandler<?, ?> handler) throws Exception {
                factory.close(((WorkerHandler) handler).worker());
            }
        };
    }

    /** Registers a consumer, and returns the factory for its replicas. */
    public RequestHandlerFactory consumer(DeploymentId deployment, QueueConsumer consumer) {
        BacklogSource backlog = new BacklogSource() {
            @Override
            public CompletionStage<Backlog> read(String handlerConfig) throws Exception {
                return completedFuture(consumer.backlog());
            }

            @Override
            public void close() {
                consumer.closeBacklog();
            }

            @Override
            public Fetched fetched() {
                return consumer.fetched();
            }

            @Override
            public Optional<ListenerState> listener() {
                return Optional.of(
                        new ListenerState(consumer.isStopped(), BacklogActor.shortened(consumer.needsReplica())));
            }
        };
        JobMeter meter = register(deployment, backlog, Optional.empty());
        return replica -> new ConsumerHandler(site -> {
            DeliveredJobs jobs = new DeliveredJobs(consumer, site, meter);
            track(deployment, jobs);
            return jobs;
        });
    }

    /** Registers a scale target. */
    public void target(DeploymentId deployment, ScaleTarget target, Callable<Backlog> backlog) {
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        register(
                deployment,
                config -> completedFuture(backlog.call()),
                Optional.of(new TargetResizer(target, blocking, System::nanoTime)));
    }

    private synchronized JobMeter register(
            DeploymentId deployment, BacklogSource source, Optional<TargetResizer> target) {
        Set<WorkerReplica> started = ConcurrentHashMap.newKeySet();
        if (replicas.putIfAbsent(deployment, started) != null) {
            throw new IllegalArgumentException(deployment + " already has a worker or scale target in this process");
        }
        LoadMeter load = new LoadMeter(System.nanoTime());
        JobMeter meter = new JobMeter(
                load,
                () -> connected.thenAccept(
                        links -> links.pusher().tell(new MetricsPusherActor.NoteUrgency(deployment))),
                nanos -> connected.thenAccept(links -> links.served().accept(deployment, nanos)));
        connected.thenAccept(links -> {
            links.pusher().tell(new MetricsPusherActor.RegisterMeter(new HandleId(deployment, METER_NUMBER), load));
            if (target.isEmpty()) {
                links.registered().accept(deployment, meter);
            }
            BacklogActor.Setup setup =
                    new BacklogActor.Setup(deployment, source, target, meter, () -> health(started), links.pusher());
            readers.add(system.systemActorOf(
                    BacklogActor.create(setup), "swell-backlog-" + deployment, DefaultThreads.props()));
        });
        return meter;
    }

    private static WorkerHealth health(Set<WorkerReplica> replicas) {
        return replicas.stream().map(WorkerReplica::health).reduce(WorkerHealth.NONE, WorkerHealth::plus);
    }

    private synchronized void track(DeploymentId deployment, WorkerReplica jobs) {
        Set<WorkerReplica> started = requireNonNull(replicas.get(deployment));
        started.add(jobs);
        jobs.stopped().thenRun(() -> started.remove(jobs));
        if (isLeaving) {
            jobs.leave();
        }
    }

    public synchronized boolean isEmpty() {
        return replicas.isEmpty();
    }

    /** The process ends: its workers take no more jobs, and other processes read the backlogs. */
    public synchronized void leave() {
        if (!isLeaving) {
            isLeaving = true;
            readers.forEach(reader -> reader.tell(BacklogActor.Signal.LEAVE));
            replicas.values().forEach(started -> started.forEach(WorkerReplica::leave));
        }
    }
}
