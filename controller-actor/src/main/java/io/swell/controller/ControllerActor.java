package io.swell.controller;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.ReceiveBuilder;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.typed.Cluster;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.cycle.cluster.ClusterWatch.ProcessJoined;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.CycleTimer;
import io.swell.controller.cycle.cluster.HealthLog;
import io.swell.controller.cycle.cluster.HistoryWriter;
import io.swell.controller.cycle.cluster.MessageCases;
import io.swell.controller.cycle.cluster.NodeOrders;
import io.swell.controller.cycle.cluster.RoutePublisher;
import io.swell.controller.cycle.cluster.ShortageLog;
import io.swell.controller.cycle.cluster.SlotAdviceLog;
import io.swell.controller.cycle.intake.HostIntake;
import io.swell.controller.cycle.intake.Membership;
import io.swell.controller.cycle.intake.ReportAnswers;
import io.swell.controller.cycle.intake.SilenceWatch;
import io.swell.controller.cycle.workers.BacklogOffers;
import io.swell.controller.deploy.ControllerRecall;
import io.swell.controller.deploy.CrashFindings;
import io.swell.controller.deploy.Deployer;
import io.swell.controller.deploy.OperatorRequests;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.pace.TickSchedule;
import io.swell.controller.saved.ControllerData;
import io.swell.controller.saved.Recall;
import io.swell.controller.saved.SavedTexts;
import io.swell.controller.saved.TermAcquisition;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.RouterEntry;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.TermRefused;
import io.swell.shared.protocol.Term;
import io.swell.shared.timer.PreciseTimer;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.ServiceKeys;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The cluster singleton that scales all deployments.
 *
 * <ol>
 *   <li><b>Report.</b> The {@code MetricsPusherActor} of each JVM sends the load of all its handles in one message, and each host reports
 *       its replicas. The controller adds them up and acknowledges them.
 *   <li><b>Cycle.</b> Once the waiting reports are read, {@link ControlLoop} decides targets, has replicas and nodes started or drained, and
 *       publishes changed routes. Many reports thus share one cycle.
 *   <li><b>Tick.</b> A timer causes a cycle when something is due without a report, such as the end of a delay.
 * </ol>
 *
 * <p>No call passes through it. {@link OperatorRequests} takes operators' questions and commands.
 *
 * <p>Only targets, applied configurations, orders for pools and states of policies are saved, as {@link SavedTexts}. If the
 * controller dies, its successor takes a higher term, receives the full state of every host and process, adopts the
 * saved targets or the running replicas, whichever is more, and does not downscale before it has watched all load for a
 * look-back period. Orders and updates that were under way are either visible by then or repeated. A controller that
 * learns of a higher term than its own takes a new one: the first controller of a cluster may have died before its term
 * reached a majority.
 */
public final class ControllerActor extends AbstractBehavior<ControllerCommand> {

    /** What stays the same from one term to the next. */
    record Setup(SwellSettings settings, LongSupplier nanoTime, LongSupplier wallMillis, RandomGenerator random) {}

    private final Setup setup;
    private final Term term;
    private final ControllerState state;
    private final ReportAnswers answers;
    private final Membership membership;
    private final HostIntake hostIntake;
    private final ReadingsIntake readings;
    private final SilenceWatch silence;
    private final Deployer deployer;
    private final BacklogOffers backlogs;
    private final NodeOrders nodes;
    private final ControlLoop loop;
    private final SavedTexts saved;
    private final OperatorRequests operators;
    private final CrashFindings crashes;
    private final HistoryWriter history;
    private final SlotAdviceLog slotAdvice;
    private final ShortageLog shortages;
    private final HealthLog health;
    private final CycleTimer timer;

    /**
     * A controller that takes a term, reads the saved targets, and then decides.
     *
     * @param nanoTime monotonic
     * @param random for the jitter of retries
     */
    public static Behavior<ControllerCommand> create(
            SwellSettings settings, LongSupplier nanoTime, RandomGenerator random) {
        return create(settings, nanoTime, System::currentTimeMillis, random);
    }

    /** The same with a clock for the time of day, in milliseconds since 1970. */
    public static Behavior<ControllerCommand> create(
            SwellSettings settings, LongSupplier nanoTime, LongSupplier wallMillis, RandomGenerator random) {
        return create(Term.NONE, new Setup(settings, nanoTime, wallMillis, random));
    }

    private static Behavior<ControllerCommand> create(Term heard, Setup setup) {
        return TermAcquisition.then(
                heard,
                term -> Behaviors.setup(context -> {
                    SavedTexts saved = new SavedTexts(context.getSystem(), term);
                    return ControllerRecall.then(
                            context,
                            saved,
                            setup.settings(),
                            !heard.equals(Term.NONE),
                            deployments -> Behaviors.withTimers(
                                    timers -> new ControllerActor(context, timers, deployments, saved, setup)));
                }));
    }

    private ControllerActor(
            ActorContext<ControllerCommand> context,
            TimerScheduler<ControllerCommand> timers,
            AppliedDeployments deployments,
            SavedTexts saved,
            Setup setup) {
        super(context);
        this.term = saved.term();
        this.setup = setup;
        SwellSettings settings = setup.settings();
        LongSupplier wallMillis = setup.wallMillis();
        long nowMicros = nowMicros();
        long wallOffsetMicros = wallMillis.getAsLong() * 1_000 - nowMicros;
        this.state = ControllerState.of(
                term,
                new DeployedSpecs(deployments.deployed(), settings.budgets(), deployments.statuses()),
                settings,
                ActorRefResolver.get(context.getSystem()),
                setup.nanoTime(),
                nowMicros,
                wallOffsetMicros,
                setup.random());
        this.hostIntake = new HostIntake(state);
        Duration reportExpiry = settings.controller().reportExpiry();
        this.silence = new SilenceWatch(state, reportExpiry, context.getLog());
        RoutePublisher routes = new RoutePublisher(state, context.getLog());
        this.deployer = new Deployer(state, saved, routes, wallMillis, context.getLog());
        this.backlogs = new BacklogOffers(state, (id, target) -> deployer.grant(id, target, nowMicros()));
        this.membership = new Membership(
                state, backlogs, context.getSelf(), settings.replicaHost().reportInterval(), nowMicros);
        this.answers = new ReportAnswers(state, backlogs, context.getLog());
        this.nodes = new NodeOrders(context, state, settings.nodePools(), saved, nowMicros);
        this.loop = new ControlLoop(
                state,
                deployer,
                saved,
                nodes,
                routes,
                PayloadChannel.get(context.getSystem()),
                wallMillis,
                context.getLog());
        state.pace().setInterval(deployments.reportInterval(), nowMicros);
        this.saved = saved;
        this.operators = new OperatorRequests(
                context, reportExpiry, wallMillis, state, deployments, saved, deployer, this::runCycle);
        this.readings = new ReadingsIntake(state, backlogs, hostIntake, operators);
        this.crashes = new CrashFindings(
                state.fleet().quarantine(), deployments, saved, deployer, wallOffsetMicros, context.getLog());
        this.history = new HistoryWriter(context.getSystem(), state, wallOffsetMicros, nowMicros);
        this.slotAdvice = new SlotAdviceLog(state, context.getLog());
        this.shortages = new ShortageLog(state.fleet(), context.getLog(), nowMicros);
        this.health = new HealthLog(state.status()::degradation, context.getLog());
        this.timer = new CycleTimer(
                context.getSelf(),
                timers,
                new PreciseTimer(context.getSystem().name() + "-swell-controller"),
                new TickSchedule(settings.controller().controlLoopInterval(), nowMicros));
        begin(deployments, nowMicros);
    }

    private void begin(AppliedDeployments deployments, long nowMicros) {
        ActorContext<ControllerCommand> context = getContext();
        for (RouterEntry pool : RouterEntry.allIn(context.getSystem().settings().config())) {
            state.fleet().replacesPool(new DeploymentId(pool.deployment()), pool.path(), !pool.isClusterAware());
        }
        state.fleet()
                .runsController(ClusterWatch.processOf(
                        Cluster.get(context.getSystem()).selfMember().uniqueAddress()));
        for (ProcessJoined present : ClusterWatch.begin(context)) {
            membership.joined(present, false);
        }
        Recall.watch(context, deployments.deployed());

        deployer.deployAll(nowMicros);
        operators.resumeTrials();
        crashes.restore(nowMicros);
        arm(nowMicros);
        LocalController.get(context.getSystem()).begins(context.getSelf());
        context.getSystem()
                .receptionist()
                .tell(Receptionist.register(
                        ServiceKeys.FIND_REMOVED, context.getSelf().narrow()));
        context.getLog().info("This controller decides from now on. term={} holder={}", term.number(), term.holder());
    }

    /** Cases are tried in order, so the frequent reports come first. */
    @Override
    public Receive<ControllerCommand> createReceive() {
        ReceiveBuilder<ControllerCommand> receive = newReceiveBuilder()
                // reports
                .onMessage(PushMetrics.class, this::onPushMetrics)
                .onMessage(HostReport.class, this::onHostReport)
                .onMessage(HostMetrics.class, this::onHostMetrics)
                .onMessage(NodeOrders.Answered.class, this::onProviderAnswered)
                // cycles and ticks
                .onMessage(CycleTimer.RoundOver.class, over -> onRoundOver())
                .onMessage(CycleTimer.Settle.class, this::onSettle)
                .onMessage(CycleTimer.Tick.class, tick -> onTick())
                // signs of another controller
                .onMessage(
                        TermAcquisition.Heard.class,
                        latest -> latest.outranks(term) ? takeAnotherTerm(latest.term()) : this)
                .onMessage(
                        TermRefused.class,
                        refusal -> term.isBefore(refusal.highest()) ? takeAnotherTerm(refusal.highest()) : this)
                .onMessage(Recall.Changed.class, this::onSavedChanged);
        MessageCases cases = new MessageCases(receive, this::nowMicros, () -> timer.soon(nowMicros()));
        membership.addTo(cases);
        operators.addTo(cases);
        return receive.onAnyMessage(irrelevant -> this) // such as other cluster events, and late answers from its start
                .onSignal(PostStop.class, stopped -> stop())
                .onSignal(PreRestart.class, failed -> end())
                .build();
    }

    private Behavior<ControllerCommand> onPushMetrics(PushMetrics message) {
        if (term.isBefore(message.report().routingTerm())) {
            return takeAnotherTerm(message.report().routingTerm());
        }
        long nowMicros = nowMicros();
        Receipt receipt = loop.take(message, nowMicros);
        if (receipt instanceof Receipt.Held || receipt instanceof Receipt.Partial) {
            readings.take(message.report().process(), message.readings(), nowMicros);
        }
        if (answers.add(message, receipt, nowMicros)) {
            timer.withTheRound();
        } else {
            timer.soon(nowMicros);
        }
        return this;
    }

    private Behavior<ControllerCommand> onHostReport(HostReport part) {
        boolean isNew = state.hosts().host(part.process()) == null;
        boolean isWhole = hostIntake.take(part, nowMicros());
        if (isNew && isWhole) {
            operators.askNewHost(part.process());
        }
        return isWhole ? cycleSoon() : this;
    }

    private Behavior<ControllerCommand> onHostMetrics(HostMetrics message) {
        return hostIntake.take(message) ? cycleSoon() : this;
    }

    private Behavior<ControllerCommand> onProviderAnswered(NodeOrders.Answered answered) {
        nodes.take(answered, nowMicros());
        return cycleSoon();
    }

    private Behavior<ControllerCommand> onRoundOver() {
        answers.roundIsOver();
        return cycleSoon();
    }

    private Behavior<ControllerCommand> cycleSoon() {
        timer.soon(nowMicros());
        return this;
    }

    private Behavior<ControllerCommand> onSettle(CycleTimer.Settle message) {
        timer.settling();
        long nowMicros = nowMicros();
        silence.waited(nowMicros - message.sentMicros(), nowMicros);
        runCycle(nowMicros);
        return this;
    }

    private void runCycle(long nowMicros) {
        answers.send();
        timer.taken();
        backlogs.check(nowMicros);
        if (loop.settle(nowMicros)) {
            timer.soon(nowMicros);
        }
        operators.saveProgress();
        crashes.settle(nowMicros);
        history.write(nowMicros);
        slotAdvice.write(nowMicros);
        // Replicas that fit nowhere are no fault while the cluster stops.
        if (!nodes.isLastAndEnds()) {
            shortages.write(nowMicros);
            health.write(state.specs()::inOrder, nowMicros);
        }
        arm(nowMicros);
    }

    private Behavior<ControllerCommand> onTick() {
        long nowMicros = nowMicros();
        silence.check(timer.ticked(nowMicros), nowMicros);
        membership.introduceAgain(nowMicros);
        runCycle(nowMicros);
        return this;
    }

    /** Sets the timer for the next time at which something is due. */
    private void arm(long nowMicros) {
        long dueMicros = Math.min(loop.dueMicros(), backlogs.dueMicros());
        if (!timer.isArmed()) {
            dueMicros = Math.min(dueMicros, silence.dueMicros());
        }
        timer.arm(dueMicros, nowMicros);
    }

    /**
     * Takes a new term, since the present one is lower than one that another process knows, and reads again what was
     * saved.
     */
    private Behavior<ControllerCommand> takeAnotherTerm(Term heard) {
        getContext()
                .getLog()
                .warn("Another process knows a higher term; taking a new one. term={} heard={}", term, heard);
        return beginAgain(heard);
    }

    private Behavior<ControllerCommand> onSavedChanged(Recall.Changed changed) {
        List<String> newer = changed.kind() == Kind.TARGET
                ? deployer.readNew(changed.entries(), nowMicros())
                : saved.readNew(changed.kind(), changed.entries());
        if (newer.isEmpty()) {
            return this;
        }
        getContext()
                .getLog()
                .info(
                        "Another node has newer {} than this controller; reading the saved state again. entries={} first={}",
                        changed.kind().inWords(),
                        newer.size(),
                        ControllerRecall.firstTen(newer));
        return beginAgain(term);
    }

    /** @param heard the highest known term */
    private Behavior<ControllerCommand> beginAgain(Term heard) {
        end();
        return create(heard, setup);
    }

    private Behavior<ControllerCommand> stop() {
        end();
        ControllerData.get(getContext().getSystem()).awaitOwnWrites();
        return this;
    }

    private Behavior<ControllerCommand> end() {
        try {
            nodes.save();
        } finally {
            LocalController.get(getContext().getSystem()).ends();
        }
        timer.close();
        return this;
    }

    private long nowMicros() {
        return setup.nanoTime().getAsLong() / 1_000;
    }
}
