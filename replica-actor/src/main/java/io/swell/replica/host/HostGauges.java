package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.gate.JobGate;
import io.swell.replica.gate.JvmProbe;
import io.swell.replica.heap.HeapGauge;
import io.swell.replica.processors.DispatcherProbe;
import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ServiceThreads;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.pauses.PauseWatch;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.hosts.GateState;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.report.FirstTurnsMeasured;
import io.swell.shared.report.NodeIsStarting;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import scala.concurrent.ExecutionContext;

/**
 * Everything that a host measures: its heap, its CPU use, its pools, the warm-up of its code, and the metrics that its replicas record. It keeps
 * the timers for these, and tells the controller what they find. Runs on the host's thread.
 */
final class HostGauges {

    /** A message of the gauges to themselves, which the host passes to {@link #receive}. */
    sealed interface Message extends HostCommand.Local permits Tick, HostMemory.Measured {}

    private enum Tick implements Message {
        READ_METRICS,
        CHECK_USE,
        CHECK_WARMTH,
        NODE_IS_STARTING
    }

    private static final Duration FIRST_TURNS = Duration.ofMillis(150);

    private final ActorContext<HostCommand> context;
    private final TimerScheduler<HostCommand> timers;
    private final ReplicaHostSettings settings;
    private final ReplicaInventory inventory;
    private final ReplicaInventory ofLocalPools = new ReplicaInventory();
    private final UserDispatchers dispatchers;
    private final DispatcherProbe defaultDispatcher;
    private final ControllerLink link;
    private final HostMetricsBook metrics;
    private final WarmUps warmUps;
    private final Map<DeploymentId, PoolGauge> pools = new HashMap<>();
    private final ActiveDeployments active = new ActiveDeployments();
    private Optional<HostProcessors> processors = Optional.empty();
    private Optional<HostMemory> memory = Optional.empty();
    private Optional<JvmProbe> probe = Optional.empty();
    private Optional<JobGate.Node> node = Optional.empty();
    private final Map<DeploymentId, JobGate> gates = new HashMap<>();
    private boolean isHurried;
    private long hurriedNanos = System.nanoTime() - HostProcessors.INTERVAL.toNanos();

    HostGauges(
            ActorContext<HostCommand> context,
            TimerScheduler<HostCommand> timers,
            ProcessId process,
            ReplicaHostSettings settings,
            ReplicaInventory inventory,
            ControllerLink link,
            UserDispatchers dispatchers) {
        this.context = context;
        this.timers = timers;
        this.settings = settings;
        this.inventory = inventory;
        this.dispatchers = dispatchers;
        dispatchers.whenThreadArrives(active::used);
        this.link = link;
        this.defaultDispatcher = probeOf(context.getSystem());
        this.metrics = new HostMetricsBook(process, inventory, settings.reportInterval());
        this.warmUps = new WarmUps(inventory, settings.maxWarmUp());
    }

    /** From now on heap and CPU use are measured too. */
    void measure(ProcessGauge process) {
        Optional<HeapGauge> heap = HeapGauge.ofThisJvm();
        probe = Optional.of(new JvmProbe(context.getSystem(), heap));
        JobGate.Node shared = new JobGate.Node(probe.get(), settings.processorGuard());
        node = Optional.of(shared);
        memory = heap.map(gauge -> new HostMemory(context, gauge, dispatchers, shared));
        ServiceThreads services = ServiceThreads.get(context.getSystem());
        processors = Optional.of(new HostProcessors(process, active::used, dispatchers, services, settings));
        timers.startTimerWithFixedDelay(Tick.CHECK_USE, HostProcessors.INTERVAL);
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        NodeIsStarting.class,
                        context.messageAdapter(NodeIsStarting.class, _ -> Tick.NODE_IS_STARTING)));
    }

    /** The controller adds many actors only once it knows whether they compute, so their first turns are measured ahead of time. */
    void measureSoon() {
        long nowNanos = System.nanoTime();
        if (processors.isPresent() && nowNanos - hurriedNanos > HostProcessors.INTERVAL.toNanos()) {
            hurriedNanos = nowNanos;
            isHurried = true;
            timers.startTimerWithFixedDelay(Tick.CHECK_USE, Tick.CHECK_USE, FIRST_TURNS, HostProcessors.INTERVAL);
        }
    }

    /** Measures the requests and threads of a new replica. Returns the dispatcher that it must run on. */
    String follow(StartReplica order, RequestGauge replica) {
        String dispatcher = follow(order.replica().deployment(), order.spec(), replica);
        setJobsPerCore(order.replica().deployment(), order.jobsPerCore());
        Optional.ofNullable(gates.get(order.replica().deployment()))
                .ifPresent(gate -> gate.setMemoryDeclared(order.spec().declaresMemory()));
        return dispatcher;
    }

    /** The same for a replica of a local pool, which must be in {@link #ofLocalPools}. What its deployment's gate learns outlasts the pool. */
    String follow(DeploymentId deployment, ReplicaSpec spec, RequestGauge replica) {
        node.ifPresent(shared -> {
            JobGate gate = gates.computeIfAbsent(deployment, first -> new JobGate(shared));
            gate.setLongestJob(spec.gracefulShutdownTimeout());
            replica.admitThrough(gate);
        });
        replica.whenUsed(() -> active.used(deployment));
        return dispatchers.of(deployment, 1 + replicasOf(deployment).size());
    }

    ReplicaInventory ofLocalPools() {
        return ofLocalPools;
    }

    private List<HostedEntry> replicasOf(DeploymentId deployment) {
        return ofLocalPools.has(deployment) ? ofLocalPools.of(deployment) : inventory.of(deployment);
    }

    void setJobsPerCore(DeploymentId deployment, int most) {
        Optional.ofNullable(gates.get(deployment)).ifPresent(gate -> gate.setJobsPerCore(most));
    }

    /** The deployment's last replica here has ended. */
    void release(DeploymentId deployment) {
        gates.remove(deployment);
        dispatchers.release(deployment);
        ServiceThreads.get(context.getSystem()).release(deployment);
    }

    void forget(DeploymentId removed) {
        warmUps.forget(removed);
        processors.ifPresent(it -> it.forget(removed));
    }

    /** To be called before the replica's code runs. Returns the warm-up that must count its calls. */
    WarmUp starts(StartReplica order, boolean isServer) {
        if (!isServer) { // what its requests allocate meanwhile would cause a full collection
            memory.ifPresent(it -> it.starts(order.replica(), order.spec().version()));
        }
        WarmUp warmUp = warmUps.of(order);
        if (!warmUp.isOver() && !timers.isTimerActive(Tick.CHECK_WARMTH)) {
            timers.startTimerWithFixedDelay(Tick.CHECK_WARMTH, WarmUps.INTERVAL);
        }
        return warmUp;
    }

    /** @param phase empty if the replica has ended */
    void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
        memory.ifPresent(it -> it.changed(replica, phase));
    }

    void records(ReplicaNews.Records news) {
        if (metrics.begin(news)) {
            timers.startTimerWithFixedDelay(Tick.READ_METRICS, settings.reportInterval());
        }
    }

    /** A new controller needs the measurements before its first decision, so they do not wait for a report. */
    void tellEverything() {
        link.controller().ifPresent(controller -> metrics.everything().forEach(controller::tell));
    }

    Optional<HostHeap> heapToReport() {
        return memory.map(HostMemory::toReport);
    }

    /** @param reports is told what has changed, of the things that the host's reports carry */
    void receive(Message message, HostReports reports) {
        if (message == Tick.CHECK_USE) {
            checkUse(reports);
        } else if (message instanceof HostMemory.Measured measured) {
            memory.orElseThrow().take(measured);
            reports.changed();
        } else if (message == Tick.NODE_IS_STARTING) {
            processors.orElseThrow().makeRoomForAdmission();
        } else if (message == Tick.CHECK_WARMTH) {
            checkWarmth(reports);
        } else if (message == Tick.READ_METRICS && link.controller().isPresent()) {
            tell(metrics.news());
        }
    }

    private void checkUse(HostReports reports) {
        Map<DeploymentId, List<HostedEntry>> hosted = active.next(this::replicasOf);
        HostUse use = processors
                .orElseThrow()
                .check(hosted, cpu -> context.getSystem().eventStream().tell(new EventStream.Publish<>(cpu)))
                .withCollectedHeap(memory.map(HostMemory::fill).orElse(0.0))
                .withPauses(PauseWatch.share(), PauseWatch.longestMillis())
                .withMemory(ProcessGauge.MEMORY_MIB);
        int cores = (int) Math.ceil(use.processors());
        probe.orElseThrow().setCores(cores);
        reports.offer(settings.resourcesWith(cores));
        Map<DeploymentId, JobGate> gatesInUse = gatesOf(hosted.keySet());
        use = withThreads(withGates(use, gatesInUse), hosted);
        context.getSystem().eventStream().tell(new EventStream.Publish<>(use)); // for a recording
        tell(metrics.used(use));
        if (isHurried) {
            isHurried = false;
            context.getSystem().eventStream().tell(new EventStream.Publish<>(new FirstTurnsMeasured()));
        }
        readPools(hosted, use.cpu() / use.processors());
        if (memory.filter(it -> it.check(gatesInUse)).isPresent()) {
            reports.changed();
        }
    }

    /** The dispatcher is probed only while routers' actors are busy. Tasks also wait for a CPU that is used up. */
    private HostUse withThreads(HostUse use, Map<DeploymentId, List<HostedEntry>> hosted) {
        Predicate<HostUse.Share> isOfRouters = share -> hosted.getOrDefault(share.deployment(), List.of()).stream()
                .anyMatch(entry -> entry.gauge().isOfRouters());
        if (use.usedUp() || use.deployments().stream().noneMatch(isOfRouters) || !defaultDispatcher.isFull()) {
            return use;
        }
        return use.withDeployments(use.deployments().stream()
                .map(share -> isOfRouters.test(share) ? share.lackingThreads() : share)
                .toList());
    }

    private static DispatcherProbe probeOf(ActorSystem<?> system) {
        return new DispatcherProbe(
                DefaultThreads.context(system),
                task -> system.scheduler()
                        .scheduleOnce(Duration.ofMillis(1), task, ExecutionContext.parasitic$.MODULE$),
                System::nanoTime);
    }

    private Map<DeploymentId, JobGate> gatesOf(Set<DeploymentId> deployments) {
        return deployments.stream().filter(gates::containsKey).collect(Collectors.toMap(it -> it, gates::get));
    }

    private static HostUse withGates(HostUse use, Map<DeploymentId, JobGate> inUse) {
        Map<DeploymentId, GateState> states = new HashMap<>();
        inUse.forEach((deployment, gate) -> states.put(deployment, gate.read()));
        return use.withDeployments(use.deployments().stream()
                .map(share -> Optional.ofNullable(states.get(share.deployment()))
                        .map(share::withGate)
                        .orElse(share))
                .toList());
    }

    private void readPools(Map<DeploymentId, List<HostedEntry>> hosted, double cpu) {
        long nowNanos = System.nanoTime();
        pools.keySet().retainAll(hosted.keySet());
        hosted.forEach((deployment, entries) -> {
            PoolGauge gauge = pools.computeIfAbsent(deployment, first -> new PoolGauge(nowNanos));
            entries.forEach(entry -> entry.gauge().waits().reportHoldsTo(gauge));
            gauge.everySecond(deployment, cpu, nowNanos)
                    .ifPresent(context.getSystem().classicSystem().eventStream()::publish);
            if (gauge.hasPools()) { // their sizes are reported while they are idle too
                active.used(deployment);
            }
        });
    }

    private void checkWarmth(HostReports reports) {
        warmUps.check().forEach(reports::changed);
        if (!warmUps.areUnderWay()) {
            timers.cancel(Tick.CHECK_WARMTH);
        }
    }

    /** The JVM's pusher adds them to its next report. */
    private void tell(List<HostMetrics> messages) {
        messages.forEach(message -> context.getSystem().eventStream().tell(new EventStream.Publish<>(message)));
    }
}
