package io.swell.handle.reports;

import akka.actor.typed.ActorRef;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.handle.directory.CanaryWatched;
import io.swell.shared.load.EdgeMeter;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.BacklogChanges;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.Term;
import io.swell.shared.report.FirstTurnsMeasured;
import io.swell.shared.report.PendingReadings;
import io.swell.shared.trace.NestedCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets a JVM's workers, servers, canaries, edges and replica host share the pusher's report. It gathers their {@link Readings}, and passes on what
 * an acknowledgement has for them. Workers send a {@link NoteOffer}, edges have a meter, and the others publish on the event stream.
 *
 * <p>It runs on the pusher's thread. Methods that return a {@code boolean} say whether the next report is urgent.
 */
public final class ReadingsRelay {

    /** A message to the pusher that is meant for its relay. */
    sealed interface Reading extends PusherCommand.Local {}

    /** The present state of a worker or scale target. To be repeated every second; {@code reader} gets the controller's commands. */
    public record NoteOffer(BacklogOffer offer, ActorRef<BacklogCommand> reader) implements Reading {}

    /** News of the handle of routers. */
    public record NoteHoldUp(HoldUp news) implements Reading {}

    /** The same for what its routers need. */
    public record NoteNeeds(RouterNeeds needs) implements Reading {}

    private record ServerRead(ServerUse use) implements Reading {}

    private record UnexplainedRead(Unexplained found) implements Reading {}

    private record ErrorsRead(ErrorCounts counts) implements Reading {}

    private record PoolsRead(PoolReading reading) implements Reading {}

    private record HostRead(HostMetrics part) implements Reading {}

    private record Awaited(FirstTurnsMeasured news) implements Reading {}

    private record CanaryRead(CanaryReading reading) implements Reading {}

    private final ActorRef<ControllerCommand> controller;
    private final ActorRef<DirectoryCommand> directory;
    private final ActorRef<BacklogCommand> noReader;
    private final Map<String, ActorRef<BacklogCommand>> readers = new HashMap<>();
    private final EdgeMeter edges;
    private final PendingReadings pending = new PendingReadings();

    ReadingsRelay(
            ActorContext<PusherCommand> context,
            ActorRef<ControllerCommand> controller,
            ActorRef<DirectoryCommand> directory) {
        this.controller = controller;
        this.directory = directory;
        this.edges = NestedCalls.of(context.getSystem()).edges();
        this.noReader = context.getSystem().ignoreRef();
        ActorRef<EventStream.Command> events = context.getSystem().eventStream();
        events.tell(
                new EventStream.Subscribe<>(ServerUse.class, context.messageAdapter(ServerUse.class, ServerRead::new)));
        events.tell(new EventStream.Subscribe<>(
                HostMetrics.class, context.messageAdapter(HostMetrics.class, HostRead::new)));
        events.tell(new EventStream.Subscribe<>(
                CanaryReading.class, context.messageAdapter(CanaryReading.class, CanaryRead::new)));
        events.tell(new EventStream.Subscribe<>(
                Unexplained.class, context.messageAdapter(Unexplained.class, UnexplainedRead::new)));
        events.tell(new EventStream.Subscribe<>(
                PoolReading.class, context.messageAdapter(PoolReading.class, PoolsRead::new)));
        events.tell(new EventStream.Subscribe<>(
                ErrorCounts.class, context.messageAdapter(ErrorCounts.class, ErrorsRead::new)));
        events.tell(new EventStream.Subscribe<>(
                FirstTurnsMeasured.class, context.messageAdapter(FirstTurnsMeasured.class, Awaited::new)));
    }

    boolean note(Reading reading, long nowNanos) {
        return switch (reading) {
            case NoteOffer worker -> {
                readers.put(worker.offer().deployment().name(), worker.reader());
                yield pending.note(worker.offer(), nowNanos);
            }
            case ServerRead server -> pending.note(server.use(), nowNanos);
            case HostRead host -> pending.note(host.part());
            case Awaited _ -> true;
            case PoolsRead pools -> {
                pending.note(pools.reading(), nowNanos);
                yield false;
            }
            case NoteHoldUp held -> {
                pending.note(held.news());
                yield false;
            }
            case NoteNeeds noted -> pending.note(noted.needs());
            case ErrorsRead errors -> {
                pending.note(errors.counts());
                yield false;
            }
            case UnexplainedRead slow -> {
                pending.note(slow.found(), nowNanos);
                yield false;
            }
            case CanaryRead canary -> pending.note(canary.reading(), nowNanos);
        };
    }

    /** The readings that go with this part of a report. */
    Readings collect(MetricsReport part, long nowNanos) {
        if (part.part() > 0) {
            return Readings.NONE;
        }
        edges.take(nowNanos).forEach(pending::note);
        return pending.collect(part, controller::tell, nowNanos);
    }

    boolean acknowledged(PusherCommand.ReportAcknowledged ack) {
        for (CanaryReading canary : pending.canariesIn(ack)) {
            directory.tell(new CanaryWatched(canary.counts().deployment()));
        }
        ack.backlogs().ifPresent(changes -> tellReaders(changes, ack.term()));
        return pending.acknowledged(ack);
    }

    /** The time until the next report, given the time that the controller asks for. */
    Duration limit(Duration interval) {
        return pending.limit(interval);
    }

    private void tellReaders(BacklogChanges changes, Term term) {
        changes.read().forEach((name, command) -> reader(name).tell(command));
        changes.begun().forEach((name, jobs) -> reader(name).tell(new BacklogCommand.JobsBegun(term, jobs)));
        changes.standBy()
                .forEach(name -> reader(name).tell(new BacklogCommand.StandBy(term, changes.goalMillisOf(name))));
    }

    private ActorRef<BacklogCommand> reader(String deployment) {
        return readers.getOrDefault(deployment, noReader);
    }
}
