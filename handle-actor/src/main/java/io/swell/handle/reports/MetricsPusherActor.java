package io.swell.handle.reports;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.SayGoodbye;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.recording.LoadSample;
import io.swell.shared.recording.LoadSampler;
import io.swell.shared.report.ProcessReports;
import io.swell.shared.timer.SingleTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Reports the load of all handles of its JVM to the {@code ControllerActor}, with one timer and one message.
 *
 * <ol>
 *   <li><b>Register.</b> Each {@code HandleActor} hands in its {@link LoadMeter} once. Counting a call then needs no message.
 *   <li><b>Collect.</b> When a report is due, {@link ProcessReports} adds up the meters by deployment, and keeps what has changed.
 *   <li><b>Push.</b> The report goes to the controller, whose acknowledgement says when the next one is due.
 * </ol>
 *
 * <p>{@link ReadingsRelay} adds the news of workers, servers, canaries and the replica host to the same message.
 *
 * <p>If it died, a successor would not know the meters of existing handles. So it is spawned once per actor system, as
 * a system actor, and does nothing that could throw an exception.
 */
public final class MetricsPusherActor extends AbstractBehavior<PusherCommand> {

    /** Adds a handle. It is removed when it stops; its counts stay. */
    public record RegisterHandle(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> ref)
            implements PusherCommand.Local {}

    /** Adds a meter that counts for as long as the process runs. */
    public record RegisterMeter(HandleId id, LoadMeter meter) implements PusherCommand.Local {}

    /** Makes the next report urgent: the deployment has requests and no replica, or its load has grown much. */
    public record NoteUrgency(DeploymentId deployment) implements PusherCommand.Local {}

    /** Makes a short report due: messages of the deployment wait for further actors. */
    public record NoteWaiting(DeploymentId deployment) implements PusherCommand.Local {}

    /** The process's replica directory has applied this update. If it is the same twice, a later one is missing. */
    public record NoteRouting(Term term, long version) implements PusherCommand.Local {}

    /** Makes a report due at once, since the earlier ones found no controller. */
    public record NoteController() implements PusherCommand.Local {}

    /** Requests the present handles of the process. */
    public record GetHandles(ActorRef<Handles> replyTo) implements PusherCommand.Local {}

    /** Requests those that have a call or stream now. */
    public record GetBusyHandles(ActorRef<Handles> replyTo) implements PusherCommand.Local {}

    /** Answer to {@link GetHandles} and {@link GetBusyHandles}. */
    public record Handles(List<ActorRef<HandleCommand>> refs) {}

    /** Requests the load since the last such request. For one recorder only, since each sample is returned once. */
    public record TakeSample(ActorRef<LoadSample> replyTo) implements PusherCommand.Local {}

    /** The process leaves the cluster: tells the controller and ends. */
    public record Leave(ActorRef<Done> replyTo) implements PusherCommand.Local {}

    private record HandleGone(HandleId handle) implements PusherCommand.Local {}

    private enum Due implements PusherCommand.Local {
        INSTANCE
    }

    private final ProcessId process;
    private final ActorRef<ControllerCommand> controller;
    private final ActorRef<DirectoryCommand> directory;
    private final LongSupplier nanoTime;
    private final SingleTimer timer;
    private long setToNanos;
    private boolean isSet;

    private final Map<HandleId, RegisterHandle> handles = new HashMap<>();
    private final ProcessReports reports;
    private final ReadingsRelay readings;
    private final LoadSampler sampler;
    private final ControllerAbsence absence;

    /**
     * The pusher of a process.
     *
     * @param controller proxy of the singleton; must not buffer, since old reports are worthless
     * @param directory receives the controller's routing updates
     * @param nanoTime the clock of the handles' meters
     * @param timer created when the actor starts, closed when it ends
     */
    public static Behavior<PusherCommand> create(
            ProcessId process,
            MetricsPusherSettings settings,
            ActorRef<ControllerCommand> controller,
            ActorRef<DirectoryCommand> directory,
            LongSupplier nanoTime,
            Supplier<SingleTimer> timer,
            RandomGenerator random) {
        return Behaviors.setup(context -> new MetricsPusherActor(
                context, process, settings, controller, directory, nanoTime, timer.get(), random.nextDouble()));
    }

    private MetricsPusherActor(
            ActorContext<PusherCommand> context,
            ProcessId process,
            MetricsPusherSettings settings,
            ActorRef<ControllerCommand> controller,
            ActorRef<DirectoryCommand> directory,
            LongSupplier nanoTime,
            SingleTimer timer,
            double jitter) {
        super(context);
        this.process = process;
        this.controller = controller;
        this.directory = directory;
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.absence = ControllerAbsence.get(context.getSystem());
        long nowNanos = nanoTime.getAsLong();
        this.reports = new ProcessReports(
                process, settings, nowNanos + (long) (settings.interval().toNanos() * jitter));
        this.sampler = new LoadSampler(nowNanos);
        this.readings = new ReadingsRelay(context, controller, directory);
        arm(nowNanos);
    }

    @Override
    public Receive<PusherCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(RegisterHandle.class, this::onRegisterHandle)
                .onMessage(RegisterMeter.class, added -> pushIfDue(reports.register(added.id(), added.meter())))
                .onMessage(HandleGone.class, this::onHandleGone)
                .onMessage(NoteUrgency.class, this::onNoteUrgency)
                .onMessage(NoteWaiting.class, note -> pushIfDue(reports.noteWaiting(note.deployment())))
                .onMessage(NoteRouting.class, this::onNoteRouting)
                .onMessage(ReadingsRelay.Reading.class, this::onReading)
                .onMessage(Due.class, due -> onDue())
                .onMessage(PusherCommand.ReportAcknowledged.class, this::onReportAcknowledged)
                .onMessage(PusherCommand.SnapshotNeeded.class, this::onSnapshotNeeded)
                .onMessage(GetHandles.class, get -> tellHandles(get.replyTo(), handle -> true))
                .onMessage(
                        GetBusyHandles.class,
                        get -> tellHandles(
                                get.replyTo(), handle -> handle.meter().ongoing() > 0))
                .onMessage(TakeSample.class, this::onTakeSample)
                .onMessage(NoteController.class, note -> onNoteController())
                .onMessage(Leave.class, this::onLeave)
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private Behavior<PusherCommand> onRegisterHandle(RegisterHandle message) {
        getContext().watchWith(message.ref(), new HandleGone(message.handle()));
        handles.put(message.handle(), message);
        return pushIfDue(reports.register(message.handle(), message.meter()));
    }

    private Behavior<PusherCommand> onHandleGone(HandleGone message) {
        handles.remove(message.handle());
        reports.remove(message.handle(), nanoTime.getAsLong());
        return this;
    }

    private Behavior<PusherCommand> onNoteUrgency(NoteUrgency message) {
        return pushIfDue(reports.noteUrgency(message.deployment(), nanoTime.getAsLong()));
    }

    private Behavior<PusherCommand> onNoteRouting(NoteRouting message) {
        return pushIfDue(reports.noteRouting(message.term(), message.version()));
    }

    private Behavior<PusherCommand> onNoteController() {
        reports.controllerHasBegun(nanoTime.getAsLong());
        return pushIfDue();
    }

    private Behavior<PusherCommand> onReading(ReadingsRelay.Reading reading) {
        return pushIfDue(readings.note(reading, nanoTime.getAsLong()) && reports.hurry());
    }

    private Behavior<PusherCommand> onDue() {
        isSet = false;
        return pushIfDue();
    }

    private Behavior<PusherCommand> pushIfDue(boolean mayBeDue) {
        return mayBeDue ? pushIfDue() : this;
    }

    private Behavior<PusherCommand> pushIfDue() {
        long nowNanos = nanoTime.getAsLong();
        if (reports.dueNanos() - nowNanos <= 0) {
            absence.reportSent();
            push(nowNanos);
        }
        arm(nowNanos);
        return this;
    }

    private void push(long nowNanos) {
        for (MetricsReport part : reports.collect(nowNanos)) {
            controller.tell(new PushMetrics(part, getContext().getSelf(), directory, readings.collect(part, nowNanos)));
        }
    }

    private void arm(long nowNanos) {
        long dueNanos = reports.dueNanos();
        if (!isSet || dueNanos != setToNanos) {
            isSet = true;
            setToNanos = dueNanos;
            ActorRef<PusherCommand> self = getContext().getSelf();
            timer.set(Math.max(0, dueNanos - nowNanos), () -> self.tell(Due.INSTANCE));
        }
    }

    private Behavior<PusherCommand> onReportAcknowledged(PusherCommand.ReportAcknowledged message) {
        absence.reportAnswered();
        if (readings.acknowledged(message)) {
            reports.hurry();
        }
        return pushIfDue(
                reports.acknowledged(message.term(), message.sequence(), readings.limit(message.nextInterval())));
    }

    private Behavior<PusherCommand> onSnapshotNeeded(PusherCommand.SnapshotNeeded message) {
        absence.reportAnswered();
        return pushIfDue(reports.snapshotNeeded(message.term(), message.sequence(), message.nextInterval()));
    }

    private Behavior<PusherCommand> tellHandles(ActorRef<Handles> replyTo, Predicate<RegisterHandle> which) {
        replyTo.tell(new Handles(
                handles.values().stream().filter(which).map(RegisterHandle::ref).toList()));
        return this;
    }

    private Behavior<PusherCommand> onTakeSample(TakeSample message) {
        message.replyTo().tell(sampler.sample(reports.meters(), nanoTime.getAsLong()));
        return this;
    }

    private Behavior<PusherCommand> onLeave(Leave message) {
        push(nanoTime.getAsLong()); // its failures would else be lost
        controller.tell(new SayGoodbye(process));
        message.replyTo().tell(Done.getInstance());
        return Behaviors.stopped();
    }

    private Behavior<PusherCommand> onPostStop() {
        timer.close();
        return this;
    }
}
