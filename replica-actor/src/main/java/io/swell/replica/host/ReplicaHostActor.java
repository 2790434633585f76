package io.swell.replica.host;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.processors.ProcessGauge;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.TermRefused;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.CheckHandlers;
import io.swell.shared.protocol.HostCommand.CountRequests;
import io.swell.shared.protocol.HostCommand.DrainReplica;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.ReconfigureReplica;
import io.swell.shared.protocol.HostCommand.ReportReceived;
import io.swell.shared.protocol.HostCommand.SealHost;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.HostCommand.StopReplica;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.removal.RemovedDeployments;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.ThreadContext;
import io.swell.shared.transport.ServiceKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs the replicas of a JVM. It carries out the orders of the controller with the highest term, which may be repeated,
 * and reports its replicas: first all, then changes, until they are acknowledged. Replicas that failed or ended are
 * listed until the controller orders their removal. When the host ends, its replicas end too.
 */
public final class ReplicaHostActor extends AbstractBehavior<HostCommand> {

    /**
     * The process is about to end. The host accepts no new replicas and waits until the controller has replaced its
     * replicas on other hosts, drained and stopped them. It drains and stops the remaining ones itself after {@code
     * replacement-timeout}, or sooner if the limit requires it or the controller does not answer.
     *
     * @param replyTo receives an answer when the last replica has ended, or the limit has passed
     */
    public record Leave(Duration limit, ActorRef<Done> replyTo) implements HostCommand.Local {}

    /**
     * Follows {@link Leave} if the JVM outlives this actor system. The host interrupts and stops all replicas, so that they release their
     * resources while the system still runs.
     */
    public record Abort(ActorRef<Done> replyTo) implements HostCommand.Local {}

    /**
     * Published on the event stream when the node begins to drain for its removal, and when that is called off.
     *
     * @param staysReady whether the node takes calls
     */
    public record Sealed(boolean staysReady) {}

    /** So many long calls have entered at this node and are still open. Its pool does not remove it while there is one. */
    public record CallsInTransit(int count) implements HostCommand.Local {}

    /**
     * From now on the host measures its processors and its heap, reports their use, and protects the processors.
     *
     * @param stateFolder where it notes its replicas, for the process that follows a crash
     */
    public record Measure(ProcessGauge process, Optional<Path> stateFolder) implements HostCommand.Local {}

    /** Time for interrupted code to clean up. */
    private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(5);

    /** For a load balancer to notice a failing readiness probe, and for the last calls that it sent to count as long. */
    public static final Duration UNTIL_CALLS_STOP = Duration.ofSeconds(15);

    /** A report has all handlers, so those that are registered within this time share one. */
    private static final Duration GATHER_HANDLERS = Duration.ofMillis(100);

    private enum Tick implements HostCommand.Local {
        COUNT_REQUESTS,
        HANDLER_WAS_REGISTERED,
        REPORT_HANDLERS,
        CALLS_HAVE_STOPPED,
        LEASE_HAS_ENDED,
        CONTROLLER_IS_SILENT,
        REPLACEMENT_TIME_PASSED,
        LIMIT_PASSED
    }

    /**
     * The time of a replica that should have drained or ended is over.
     *
     * @param wasInterrupted whether its code was interrupted
     */
    private record Overdue(HostedEntry entry, boolean wasInterrupted) implements HostCommand.Local {}

    private record Removed(DeploymentId deployment) implements HostCommand.Local {}

    private final TimerScheduler<HostCommand> timers;
    private final ProcessId process;
    private final ReplicaHostSettings settings;
    private final HandlerFactories factories;
    private final ReplicaListener listener;
    private final ReplicaLog log;
    private final ControllerLink link = new ControllerLink();
    private final ReplicaInventory inventory = new ReplicaInventory();
    private final Departure departure = new Departure();
    private final PoolMember member;
    private final FormerHosts formerHosts;
    private final HostReports reports;
    private final RemovedDeployments removals;
    private final HostGauges gauges;
    private final LocalPoolReplicas localPools;
    private final FailedStarts failedStarts = new FailedStarts();
    private final Set<DeploymentId> warnedOfBlocking = new HashSet<>();
    private final Set<DeploymentId> warnedOfStops = new HashSet<>();
    private final Map<DeploymentId, Set<String>> warnedOfValues = new HashMap<>();
    private ReplicaJournal journal;
    private long spawned;
    private CompletableFuture<Done> checks = CompletableFuture.completedFuture(Done.getInstance());

    /** Registers itself as {@link ServiceKeys#REPLICA_HOST}. Fails at once if its dispatcher is not configured. */
    public static Behavior<HostCommand> create(
            ProcessId process,
            ReplicaHostSettings settings,
            HandlerFactories factories,
            ReplicaListener listener,
            UserDispatchers dispatchers) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new ReplicaHostActor(context, timers, process, settings, factories, listener, dispatchers)));
    }

    private ReplicaHostActor(
            ActorContext<HostCommand> context,
            TimerScheduler<HostCommand> timers,
            ProcessId process,
            ReplicaHostSettings settings,
            HandlerFactories factories,
            ReplicaListener listener,
            UserDispatchers dispatchers) {
        super(context);
        this.timers = timers;
        this.process = process;
        this.settings = settings;
        this.factories = factories;
        this.listener = listener;
        this.log = new ReplicaLog(process.toString());
        this.member = new PoolMember(settings, inventory, OwnWork.get(context.getSystem()));
        this.formerHosts = FormerHosts.of(context.getSystem());
        this.journal = new ReplicaJournal(Optional.empty(), process);
        this.reports =
                new HostReports(process, settings, inventory, departure, this::node, link, timers, context.getSelf());
        this.removals = RemovedDeployments.get(context.getSystem());
        this.gauges = new HostGauges(context, timers, process, settings, inventory, link, dispatchers);
        this.localPools = new LocalPoolReplicas(context, timers, gauges, reports, listener);
        context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(settings.dispatcher()));
        ActorRef<HostCommand> self = context.getSelf();
        removals.onRemoved(deployment -> self.tell(new Removed(deployment)));
        factories.onOffer(() -> self.tell(Tick.HANDLER_WAS_REGISTERED));
        reports.offer(factories.offered());
        context.spawn(LateRequests.create(context.getSelf().path()), "late-requests");
        context.getSystem().receptionist().tell(Receptionist.register(ServiceKeys.REPLICA_HOST, context.getSelf()));
        if (member.hasPool()) {
            timers.startTimerWithFixedDelay(Tick.COUNT_REQUESTS, settings.reportInterval());
        }
        if (member.isDraining()) {
            timers.startSingleTimer(Tick.LEASE_HAS_ENDED, SealHost.LEASE);
        }
        log.hosting(settings.dispatcher());
    }

    private HostNode node() {
        return member.toReport()
                .with(gauges.heapToReport(), journal.previous())
                .withRejoinedFrom(formerHosts.before(process));
    }

    @Override
    public Receive<HostCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(IntroduceController.class, order -> accepts(order.term(), order), this::onIntroduce)
                .onMessage(StartReplica.class, order -> accepts(order.term(), order), this::onStart)
                .onMessage(DrainReplica.class, order -> accepts(order.term(), order), this::onDrain)
                .onMessage(StopReplica.class, order -> accepts(order.term(), order), this::onStop)
                .onMessage(ReconfigureReplica.class, order -> accepts(order.term(), order), this::onReconfigure)
                .onMessage(SealHost.class, order -> accepts(order.term(), order), this::onSeal)
                .onMessage(CountRequests.class, order -> accepts(order.term(), order), this::onCount)
                .onMessage(HostCommand.SetSlots.class, order -> accepts(order.term(), order), this::onSetSlots)
                .onMessage(
                        HostCommand.SetJobsPerCore.class, order -> accepts(order.term(), order), this::onSetJobsPerCore)
                .onMessage(CheckHandlers.class, order -> accepts(order.term(), order), this::onCheck)
                .onMessage(ReportReceived.class, order -> accepts(order.term(), order), this::onReportReceived)
                .onMessage(LocalPoolReplicas.Message.class, message -> {
                    localPools.receive(message);
                    return this;
                })
                .onMessage(ReplicaNews.class, news -> localPools.has(news.replica()), news -> {
                    localPools.receive(news);
                    return this;
                })
                .onMessage(ReplicaNews.Started.class, this::onStarted)
                .onMessage(ReplicaNews.Configured.class, this::onConfigured)
                .onMessage(ReplicaNews.Failed.class, this::onFailed)
                .onMessage(ReplicaNews.Drained.class, this::onDrained)
                .onMessage(ReplicaNews.NeedsReplacing.class, this::onNeedsReplacing)
                .onMessage(ReplicaNews.Condition.class, this::onCondition)
                .onMessage(ReplicaNews.Blocked.class, this::onBlocked)
                .onMessage(ReplicaNews.InCycle.class, this::onInCycle)
                .onMessage(ReplicaNews.OnlyLocal.class, this::onOnlyLocal)
                .onMessage(ReplicaNews.StartsAnew.class, this::onStartsAnew)
                .onMessage(ReplicaNews.Waits.class, this::onWaits)
                .onMessage(ReplicaNews.Findings.class, this::onFindings)
                .onMessage(ReplicaNews.Records.class, this::onRecords)
                .onMessage(Measure.class, this::onMeasure)
                .onMessage(HostGauges.Message.class, this::onGauges)
                .onMessage(CallsInTransit.class, this::onCallsInTransit)
                .onMessageEquals(Tick.CALLS_HAVE_STOPPED, this::onCallsHaveStopped)
                .onMessageEquals(Tick.LEASE_HAS_ENDED, () -> setDraining(false))
                .onMessage(Leave.class, this::onLeave)
                .onMessage(Abort.class, this::onAbort)
                .onMessage(Overdue.class, this::onOverdue)
                .onMessage(Removed.class, removed -> onRemoved(removed.deployment()))
                .onMessage(HostReports.Due.class, due -> onReportDue())
                .onMessageEquals(Tick.COUNT_REQUESTS, this::onCountDue)
                .onMessageEquals(Tick.HANDLER_WAS_REGISTERED, this::onHandlerRegistered)
                .onMessageEquals(Tick.REPORT_HANDLERS, this::onHandlersDue)
                .onMessageEquals(Tick.CONTROLLER_IS_SILENT, () -> departure.hasAnswer() ? this : drainByItself())
                .onMessageEquals(Tick.REPLACEMENT_TIME_PASSED, this::drainByItself)
                .onMessageEquals(Tick.LIMIT_PASSED, this::onLimitPassed)
                .onMessage(HostCommand.class, refused -> this)
                .onSignal(ChildFailed.class, this::onReplicaThrew)
                .onSignal(Terminated.class, this::onReplicaEnded)
                .onSignal(PostStop.class, stopped -> onStopped())
                .build();
    }

    private boolean accepts(Term term, HostCommand order) {
        boolean accepted = link.accepts(term);
        if (!accepted) {
            log.lowerTermRefused(order, link.highest(), link.refused());
            if (order instanceof IntroduceController introduction) {
                introduction.controller().tell(new TermRefused(link.highest()));
            }
        }
        return accepted;
    }

    private Behavior<HostCommand> onIntroduce(IntroduceController order) {
        log.controllerIntroduced(order.term());
        link.introduce(order.controller());
        reports.tellEverything(order.term());
        gauges.tellEverything();
        return this;
    }

    private Behavior<HostCommand> onStart(StartReplica order) {
        ReplicaId replica = order.replica();
        boolean leaves = departure.hasBegun() || member.isSealed();
        if (leaves || inventory.wasStopped(replica)) {
            log.startIgnored(replica, leaves ? "the node leaves" : "it was stopped before");
        } else if (inventory.find(replica).isEmpty()) {
            listener.starts(replica, order.spec().gracefulShutdownTimeout());
            formerHosts.startsReplica(process);
            removals.used(replica.deployment());
            journal.starts(replica, order.spec().version());
            WarmUp warmUp = gauges.starts(order, factories.isServer(replica.deployment()));
            RequestGauge gauge = new RequestGauge(order.spec().gracefulShutdownTimeout(), System::nanoTime, nanos -> {
                warmUp.served(nanos);
                listener.served(replica.deployment(), nanos);
            });
            gauge.expect(1_000 * order.usualCallMicros());
            inventory.of(replica.deployment()).stream()
                    .filter(sibling ->
                            sibling.spec().version().equals(order.spec().version()))
                    .findAny()
                    .ifPresent(sibling -> {
                        gauge.learnWith(sibling.gauge());
                        if (sibling.gauge().ongoing() > 0) {
                            gauges.measureSoon();
                        }
                    });
            gauge.setMeasuredSlots(order.measuredSlots());
            if (order.measuredSlots() > 0) { // the host reports one number for all
                inventory.setMeasuredSlots(replica.deployment(), order.measuredSlots());
            }
            // The order may have the context of any caller, which the replica's timers would keep.
            ActorRef<ReplicaCommand> ref = ThreadContext.NONE.get(() -> spawn(order, gauge));
            inventory.add(new HostedEntry(replica, order.spec(), ref, gauge, warmUp));
        }
        return reportChange(replica);
    }

    private ActorRef<ReplicaCommand> spawn(StartReplica order, RequestGauge gauge) {
        ReplicaId replica = order.replica();
        ActorRef<ReplicaCommand> ref = getContext()
                .spawn(
                        ReplicaActor.create(
                                replica, order.spec(), factories, getContext().getSelf(), gauge, failedStarts),
                        LateRequests.nameOf(replica, ++spawned), // unique even if the first one is still ending
                        ReplicaActor.props(gauges.follow(order, gauge)));
        getContext().watch(ref);
        return ref;
    }

    private Behavior<HostCommand> onReconfigure(ReconfigureReplica order) {
        inventory.find(order.replica()).filter(HostedEntry::isRunning).ifPresent(entry -> {
            entry.reconfigures(order.handlerConfig());
            entry.ref().tell(new ReplicaActor.Reconfigure(order.version(), order.handlerConfig()));
        });
        return this;
    }

    private Behavior<HostCommand> onConfigured(ReplicaNews.Configured news) {
        inventory.find(news.replica()).ifPresent(entry -> entry.configured(news.version(), news.isReconfigurable()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onDrain(DrainReplica order) {
        inventory.find(order.replica()).ifPresent(entry -> {
            entry.setDrainTerms(order.reason(), !order.awaitsCalls());
            boolean hasTime = order.withoutDeadline() || entry.awaitsCalls();
            if (!hasTime || departure.hasBegun()) {
                drain(entry);
            } else if (inventory.drainWithoutDeadline(entry)) {
                if (!order.awaitsCalls()) {
                    entry.ref().tell(ReplicaActor.Order.LIMIT_WAIT_FOR_ACTOR);
                }
                entry.ref()
                        .tell(
                                order.withoutDeadline()
                                        ? ReplicaActor.Order.DRAIN_WITHOUT_DEADLINE
                                        : ReplicaActor.Order.DRAIN_AWAITING_CALLS);
            }
        });
        return reportChange(order.replica());
    }

    private Behavior<HostCommand> onSeal(SealHost order) {
        member.setSealed(!order.reopens());
        timers.startSingleTimer(Tick.LEASE_HAS_ENDED, SealHost.LEASE);
        reports.changed();
        return setDraining(!order.staysReady());
    }

    /** When the lease ends, the host stays sealed: only a controller knows that the provider will not end the node. */
    private Behavior<HostCommand> setDraining(boolean drains) {
        if (!departure.hasBegun() && member.setDraining(drains)) {
            getContext()
                    .getLog()
                    .info(
                            member.isDraining()
                                    ? "This node has no replicas and takes no more; its pool removes it. pool={}"
                                    : "This node serves again, since it is needed or its removal does not go on. pool={}",
                            settings.pool());
            timers.startSingleTimer(Tick.CALLS_HAVE_STOPPED, UNTIL_CALLS_STOP);
            getContext().getSystem().eventStream().tell(new EventStream.Publish<>(new Sealed(!member.isDraining())));
            reports.changed();
        }
        return this;
    }

    private Behavior<HostCommand> onCallsHaveStopped() {
        member.callsHaveStopped();
        return onCountDue();
    }

    private Behavior<HostCommand> onCallsInTransit(CallsInTransit calls) {
        member.inTransit(calls.count());
        return onCountDue();
    }

    private Behavior<HostCommand> onCountDue() {
        if (member.hasNews()) {
            reports.changed();
        }
        return this;
    }

    private void drain(HostedEntry entry) {
        if (entry.drain()) {
            entry.ref().tell(ReplicaActor.Order.DRAIN);
            awaitEnd(entry);
        }
    }

    /** A replica ends in time by itself, unless its code blocks. */
    private void awaitEnd(HostedEntry entry) {
        Duration time = entry.gracefulShutdownTimeout().plus(settings.reportInterval());
        timers.startSingleTimer(entry.ref(), new Overdue(entry, false), time);
    }

    private Behavior<HostCommand> onOverdue(Overdue overdue) {
        HostedEntry entry = overdue.entry();
        if (!entry.isLiving() || (entry.isDrained() && !entry.isStopping())) {
            return this;
        }
        if (overdue.wasInterrupted()) {
            log.lost(entry.replica());
            entry.ended();
            forget(entry);
            reportChange(entry.replica());
            return answerIfLeft();
        }
        entry.interrupt();
        timers.startSingleTimer(entry.ref(), new Overdue(entry, entry.isStopping()), AFTER_INTERRUPT);
        return this;
    }

    private Behavior<HostCommand> onStop(StopReplica order) {
        inventory.rememberStopped(order.replica());
        inventory.find(order.replica()).ifPresent(this::stop);
        return reportChange(order.replica());
    }

    private void stop(HostedEntry entry) {
        if (!entry.isLiving()) {
            forget(entry);
        } else if (entry.stop()) {
            entry.ref().tell(ReplicaActor.Order.STOP);
            awaitEnd(entry);
        }
    }

    private void forget(HostedEntry entry) {
        inventory.forget(entry);
        DeploymentId deployment = entry.replica().deployment();
        if (!inventory.has(deployment)) {
            gauges.release(deployment);
            removals.unused(deployment);
        }
    }

    /** While replicas still drain it is too early; the message comes again after the last one. */
    private Behavior<HostCommand> onRemoved(DeploymentId deployment) {
        if (!inventory.has(deployment)) {
            gauges.forget(deployment);
            failedStarts.forget(deployment);
            warnedOfBlocking.remove(deployment);
            warnedOfStops.remove(deployment);
            warnedOfValues.remove(deployment);
        }
        return this;
    }

    private Behavior<HostCommand> onSetSlots(HostCommand.SetSlots order) {
        inventory.setMeasuredSlots(order.deployment(), order.slots());
        return this;
    }

    private Behavior<HostCommand> onSetJobsPerCore(HostCommand.SetJobsPerCore order) {
        gauges.setJobsPerCore(order.deployment(), order.jobsPerCore());
        return this;
    }

    private Behavior<HostCommand> onCount(CountRequests order) {
        inventory.of(order.deployment()).forEach(entry -> reportChange(entry.replica()));
        return this;
    }

    /**
     * Runs on a thread for blocking code, since loading a class may run its initializer. Questions are answered one
     * after the other: the controller repeats them, and code that blocks takes only one thread.
     */
    private Behavior<HostCommand> onCheck(CheckHandlers order) {
        Executor blocking = getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        link.controller()
                .ifPresent(controller -> checks = checks.handleAsync(
                        (previous, failure) -> {
                            controller.tell(new HandlersChecked(process, factories.problemsOf(order.handlers())));
                            return Done.getInstance();
                        },
                        blocking));
        return this;
    }

    private Behavior<HostCommand> onHandlerRegistered() {
        if (!timers.isTimerActive(Tick.REPORT_HANDLERS)) {
            timers.startSingleTimer(Tick.REPORT_HANDLERS, GATHER_HANDLERS);
        }
        return this;
    }

    private Behavior<HostCommand> onHandlersDue() {
        reports.offer(factories.offered());
        return this;
    }

    private Behavior<HostCommand> onReportReceived(ReportReceived order) {
        reports.heard(order.sequence());
        journal.previousIsReported();
        departure.controllerAnswered();
        return this;
    }

    private Behavior<HostCommand> onStarted(ReplicaNews.Started news) {
        boolean changed =
                inventory.find(news.replica()).filter(HostedEntry::started).isPresent();
        return changed ? reportChange(news.replica()) : this;
    }

    private Behavior<HostCommand> onFailed(ReplicaNews.Failed news) {
        boolean changed = inventory
                .find(news.replica())
                .filter(entry -> entry.failed(news.detail()))
                .isPresent();
        return changed ? reportChange(news.replica()) : this;
    }

    private Behavior<HostCommand> onDrained(ReplicaNews.Drained news) {
        inventory.find(news.replica()).filter(HostedEntry::drained).ifPresent(entry -> {
            if (departure.drainsByItself()) {
                stop(entry);
            }
            reportChange(entry.replica());
        });
        return this;
    }

    private Behavior<HostCommand> onNeedsReplacing(ReplicaNews.NeedsReplacing news) {
        // A request that hangs would keep the node for ever. An actor may only have a long job.
        inventory
                .find(news.replica())
                .filter(entry -> entry.drainsWithoutDeadline()
                        && !entry.hasActorWithoutDeadline()
                        && !news.why().isEmpty())
                .ifPresent(this::drain);
        boolean changed = inventory
                .find(news.replica())
                .filter(entry -> entry.needsReplacing(news.why()))
                .isPresent();
        return changed ? reportChange(news.replica()) : this;
    }

    private Behavior<HostCommand> onCondition(ReplicaNews.Condition news) {
        inventory.find(news.replica()).ifPresent(entry -> entry.setSickness(news.sickness()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onBlocked(ReplicaNews.Blocked news) {
        DeploymentId deployment = news.replica().deployment();
        if (warnedOfBlocking.add(deployment)) {
            log.handlerBlocks(deployment, news.handler(), news.perCall());
        }
        inventory.find(news.replica()).ifPresent(entry -> entry.blocked(news.perCall()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onInCycle(ReplicaNews.InCycle news) {
        inventory.find(news.replica()).ifPresent(entry -> entry.inCycle(news.cycle()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onOnlyLocal(ReplicaNews.OnlyLocal news) {
        DeploymentId deployment = news.replica().deployment();
        if (warnedOfValues.computeIfAbsent(deployment, first -> new HashSet<>()).add(news.method())) {
            log.worksOnlyLocally(deployment, news.finding());
        }
        inventory.find(news.replica()).ifPresent(entry -> entry.onlyLocal(news.finding()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onStartsAnew(ReplicaNews.StartsAnew news) {
        DeploymentId deployment = news.replica().deployment();
        if (inventory.has(deployment) && !departure.hasBegun() && warnedOfStops.add(deployment)) {
            log.actorStartsAnew(deployment);
        }
        return this;
    }

    private Behavior<HostCommand> onWaits(ReplicaNews.Waits news) {
        inventory
                .find(news.replica())
                .filter(entry -> entry.waits(news.why()))
                .ifPresent(entry -> log.drainWaits(entry.replica(), entry.whyStopped(), news.why()));
        return reportChange(news.replica());
    }

    private Behavior<HostCommand> onFindings(ReplicaNews.Findings news) {
        inventory.find(news.replica()).ifPresent(entry -> {
            entry.setFindings(news.findings());
            reports.changed(news.replica());
        });
        return this;
    }

    private Behavior<HostCommand> onRecords(ReplicaNews.Records news) {
        gauges.records(news);
        return this;
    }

    private Behavior<HostCommand> onReplicaThrew(ChildFailed ended) {
        return onReplicaEnded(ended.getRef(), "the replica failed: " + Failures.rootCause(ended.getCause()));
    }

    private Behavior<HostCommand> onReplicaEnded(Terminated ended) {
        return onReplicaEnded(ended.getRef(), "the replica ended by itself");
    }

    private Behavior<HostCommand> onReplicaEnded(ActorRef<Void> ref, String detail) {
        inventory.find(ref).ifPresent(entry -> {
            entry.ended();
            timers.cancel(entry.ref());
            if (entry.isStopping()) {
                forget(entry);
            } else if (entry.failed(detail)) {
                log.replicaEndedUnasked(entry.replica(), detail);
            }
            reportChange(entry.replica());
        });
        return answerIfLeft();
    }

    private Behavior<HostCommand> onMeasure(Measure order) {
        journal = new ReplicaJournal(order.stateFolder(), process);
        gauges.measure(order.process());
        return this;
    }

    private Behavior<HostCommand> onGauges(HostGauges.Message message) {
        gauges.receive(message, reports);
        return this;
    }

    private Behavior<HostCommand> onStopped() {
        factories.onOffer(() -> {});
        journal.close();
        return this;
    }

    private Behavior<HostCommand> onLeave(Leave order) {
        if (departure.begin(order.replyTo())) {
            log.leaving(order.limit(), inventory.living());
            journal.close(); // a kill after SIGTERM is no crash

            Duration patience = Departure.patience(settings, order.limit(), inventory.longestDrain());
            timers.startSingleTimer(Tick.CONTROLLER_IS_SILENT, Departure.silence(settings));
            timers.startSingleTimer(Tick.REPLACEMENT_TIME_PASSED, patience);
            timers.startSingleTimer(Tick.LIMIT_PASSED, order.limit());
            // The actors of a pool would end with their node too, whatever their timers.
            inventory.all().stream()
                    .filter(HostedEntry::isLiving)
                    .forEach(entry -> entry.ref().tell(ReplicaActor.Order.END_WAIT_FOR_ACTOR));
            inventory.all().stream().filter(HostedEntry::drainsWithoutDeadline).forEach(this::drain);
            reports.leaves();
        }
        return answerIfLeft();
    }

    private Behavior<HostCommand> onAbort(Abort order) {
        departure.begin(order.replyTo());
        timers.cancel(Tick.LIMIT_PASSED);
        for (HostedEntry entry : List.copyOf(inventory.all())) {
            if (!entry.isStopping()) {
                entry.interrupt();
            }
            stop(entry);
        }
        return answerIfLeft();
    }

    private Behavior<HostCommand> drainByItself() {
        log.drainsByItself(inventory.living(), departure.hasAnswer());
        departure.drainByItself();
        for (HostedEntry entry : List.copyOf(inventory.all())) {
            drain(entry);
            if (entry.isDrained()) {
                stop(entry);
            }
            reportChange(entry.replica());
        }
        return this;
    }

    private Behavior<HostCommand> answerIfLeft() {
        return departure.hasBegun() && !inventory.hasLiving() ? onLimitPassed() : this;
    }

    private Behavior<HostCommand> onLimitPassed() {
        timers.cancel(Tick.CONTROLLER_IS_SILENT);
        timers.cancel(Tick.REPLACEMENT_TIME_PASSED);
        timers.cancel(Tick.LIMIT_PASSED);
        if (departure.end()) {
            log.left(inventory.living());
        }
        return this;
    }

    private Behavior<HostCommand> reportChange(ReplicaId replica) {
        reports.changed(replica);
        Optional<HostedEntry> entry = inventory.find(replica).filter(HostedEntry::isLiving);
        listener.changed(replica, entry.map(HostedEntry::phase));
        gauges.changed(replica, entry.map(HostedEntry::phase));
        entry.ifPresentOrElse(it -> journal.changed(replica, it.phase(), it.version()), () -> journal.ended(replica));
        return this;
    }

    private Behavior<HostCommand> onReportDue() {
        reports.send();
        return this;
    }
}
