package io.swell.bench.sender;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.SayGoodbye;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.PusherCommand.ReportAcknowledged;
import io.swell.shared.protocol.PusherCommand.SnapshotNeeded;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.report.EmulatedPusher;
import io.swell.shared.report.PendingReadings;
import io.swell.shared.timer.SingleTimer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * An emulated process. It has real meters, and decides like a real process when to report and what; see {@link
 * EmulatedPusher}. This actor stands for the process's metrics pusher and its replica directory.
 */
final class EmulatedProcess extends AbstractBehavior<PusherCommand> {

    /**
     * Starts reports on the process's own schedule. Just before each report, the handles that change get a new request.
     *
     * @param changing share of the handles that change, counted from the first
     */
    record Follow(double changing) implements PusherCommand.Local {}

    /** Adds the meters and the readings of an application. */
    record Run(EmulatedApplication application) implements PusherCommand.Local {}

    /** Ends the reports on the process's own schedule. */
    enum Halt implements PusherCommand.Local {
        INSTANCE
    }

    private enum Due implements PusherCommand.Local {
        INSTANCE
    }

    /**
     * Makes the process report now, regardless of its schedule. Just before, the handles that change get a new request,
     * if they are among those from {@code from} to before {@code to}.
     *
     * @param changing share of the handles that change, counted from the first
     */
    record Report(Way way, double changing, int from, int to, boolean urgent) implements PusherCommand.Local {}

    /** Requests the present load and the last report of the process. */
    record Look(CompletableFuture<Looks> answer) implements PusherCommand.Local {}

    /** Announces the end of the process to the controller, and stops. */
    enum Leave implements PusherCommand.Local {
        INSTANCE
    }

    /**
     * Answer to {@link Look}.
     *
     * @param ongoing requests of all handles
     * @param isAllTold whether the controller has acknowledged the latest load
     * @param last the messages of the last report
     */
    record Looks(long ongoing, int handles, boolean isAllTold, List<? extends WireMessage> last) {}

    /** What all emulated processes of this JVM share. */
    record Surroundings(
            ActorRef<ControllerCommand> controller,
            ActorRef<WireMessage> sink,
            MetricsPusherSettings settings,
            Traffic traffic) {}

    private record Routed(DirectoryCommand update) implements PusherCommand.Local {}

    private static final long LOST_NANOS = 1_000_000_000L;

    private final ProcessId process;
    private final EmulatedHandles handles;
    private final EmulatedPusher pusher;
    private final ActorRef<ControllerCommand> controller;
    private final NaiveReporter naive;
    private final ActorRef<DirectoryCommand> directory;
    private final Traffic traffic;
    private final SingleTimer timer;
    private final RandomGenerator random;
    private final PendingReadings readings = new PendingReadings();

    private Optional<EmulatedApplication> application = Optional.empty();
    private boolean follows;
    private double changing;
    private List<? extends WireMessage> last = List.of();
    private long sentNanos;

    /** Whether new requests are not reported yet, since another report was in flight when theirs was forced. */
    private boolean isUnsent;

    static Behavior<PusherCommand> create(
            ProcessId process,
            EmulatedHandles handles,
            Surroundings surroundings,
            SingleTimer timer,
            RandomGenerator random) {
        return Behaviors.setup(context -> new EmulatedProcess(context, process, handles, surroundings, timer, random));
    }

    private EmulatedProcess(
            ActorContext<PusherCommand> context,
            ProcessId process,
            EmulatedHandles handles,
            Surroundings surroundings,
            SingleTimer timer,
            RandomGenerator random) {
        super(context);
        this.process = process;
        this.handles = handles;
        this.controller = surroundings.controller();
        this.naive = new NaiveReporter(handles, surroundings.sink(), surroundings.traffic());
        this.traffic = surroundings.traffic();
        this.timer = timer;
        this.random = random;
        this.pusher = new EmulatedPusher(process, surroundings.settings(), System.nanoTime());
        this.directory = context.messageAdapter(DirectoryCommand.class, Routed::new);
        handles.registerWith(pusher);
    }

    @Override
    public Receive<PusherCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Follow.class, this::onFollow)
                .onMessage(Run.class, this::onRun)
                .onMessage(Halt.class, halt -> onHalt())
                .onMessage(Due.class, due -> onDue())
                .onMessage(Report.class, this::onReport)
                .onMessage(ReportAcknowledged.class, this::onReportAcknowledged)
                .onMessage(SnapshotNeeded.class, this::onSnapshotNeeded)
                .onMessage(Routed.class, this::onRouted)
                .onMessage(Look.class, this::onLook)
                .onMessage(Leave.class, leave -> onLeave())
                .build();
    }

    private Behavior<PusherCommand> onFollow(Follow message) {
        follows = true;
        changing = message.changing();
        long nowNanos = System.nanoTime();
        pusher.begin(nowNanos, random.nextDouble());
        arm(nowNanos);
        return this;
    }

    private Behavior<PusherCommand> onRun(Run run) {
        application = Optional.of(run.application());
        run.application().registerWith(pusher);
        return this;
    }

    private Behavior<PusherCommand> onHalt() {
        follows = false;
        timer.cancel();
        return this;
    }

    private Behavior<PusherCommand> onDue() {
        long nowNanos = System.nanoTime();
        if (!follows) {
            return this;
        }
        if (pusher.waitNanos(nowNanos) > 0) {
            arm(nowNanos);
            return this;
        }
        if (pusher.isInFlight()) {
            traffic.lost.increment();
        }
        handles.advance(0, handles.share(changing), nowNanos);
        push(false, nowNanos);
        arm(nowNanos);
        return this;
    }

    private void arm(long nowNanos) {
        ActorRef<PusherCommand> self = getContext().getSelf();
        timer.set(pusher.waitNanos(nowNanos), () -> self.tell(Due.INSTANCE));
    }

    private Behavior<PusherCommand> onReport(Report report) {
        long nowNanos = System.nanoTime();
        handles.advance(report.from(), Math.min(report.to(), handles.share(report.changing())), nowNanos);
        if (report.way() == Way.SWELL) {
            pushForced(report.urgent(), nowNanos);
        } else {
            last = naive.report(report.way(), report.from(), report.to(), nowNanos);
        }
        return this;
    }

    private void pushForced(boolean urgent, long nowNanos) {
        if (pusher.isInFlight()) {
            if (nowNanos - sentNanos < LOST_NANOS) {
                traffic.coalesced.increment();
                isUnsent = true;
                return;
            }
            traffic.lost.increment();
        }
        push(urgent, nowNanos);
    }

    private void push(boolean urgent, long nowNanos) {
        sentNanos = nowNanos;
        isUnsent = false;
        application.ifPresent(it -> it.advance(readings, nowNanos));
        List<MetricsReport> parts = pusher.collect(urgent, nowNanos);
        List<PushMetrics> messages = parts.stream()
                .map(part -> new PushMetrics(
                        part,
                        getContext().getSelf(),
                        directory,
                        part.part() == 0 ? readings.collect(part, controller::tell, nowNanos) : Readings.NONE))
                .toList();
        messages.forEach(controller::tell);
        traffic.messages.add(messages.size());
        parts.forEach(part -> traffic.entries.add(part.load().rows()));
        last = messages;
    }

    private Behavior<PusherCommand> onReportAcknowledged(ReportAcknowledged ack) {
        if (readings.acknowledged(ack)) {
            pusher.want();
        }
        application.ifPresent(it -> ack.backlogs().ifPresent(it::obey));
        if (!pusher.acknowledge(ack.term(), ack.sequence(), readings.limit(ack.nextInterval()))) {
            return this;
        }
        traffic.acknowledged.increment();
        traffic.ageNanos.recordValue(System.nanoTime() - sentNanos);
        if (follows && pusher.waitNanos(System.nanoTime()) == 0) {
            traffic.coalesced.increment(); // the next report was due while this one was in flight
        }
        return onDue();
    }

    private Behavior<PusherCommand> onSnapshotNeeded(SnapshotNeeded needed) {
        if (!pusher.startOver(needed.term(), needed.sequence(), needed.nextInterval())) {
            return this;
        }
        traffic.snapshotsAsked.increment();
        if (!follows) {
            push(true, System.nanoTime());
        }
        return onDue();
    }

    private Behavior<PusherCommand> onRouted(Routed routed) {
        if (routed.update() instanceof RoutingUpdate update) {
            traffic.routingUpdates.increment();
            pusher.routed(update.term(), update.version());
        }
        return this;
    }

    private Behavior<PusherCommand> onLook(Look look) {
        long ongoing = handles.ongoing()
                + application.map(EmulatedApplication::ongoing).orElse(0L);
        int count =
                handles.count() + application.map(EmulatedApplication::handles).orElse(0);
        look.answer().complete(new Looks(ongoing, count, !isUnsent && !pusher.isInFlight(), last));
        return this;
    }

    private Behavior<PusherCommand> onLeave() {
        timer.close();
        controller.tell(new SayGoodbye(process));
        return Behaviors.stopped();
    }
}
