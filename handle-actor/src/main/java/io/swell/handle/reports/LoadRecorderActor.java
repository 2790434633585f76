package io.swell.handle.reports;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.handle.directory.CountReplicas;
import io.swell.shared.config.RecorderSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.ServiceTally;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.recording.LoadRow;
import io.swell.shared.recording.LoadSample;
import io.swell.shared.recording.RecordingWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests replicas from the directory and load from the pusher once per interval, and records them.
 * One request is under way at a time: if the disk
 * is slow, samples become longer. If the recording fails it ends with a log message, and nothing else is affected.
 *
 * <p>It blocks while it writes, so it needs a dispatcher for blocking code. If the process is killed, the samples since
 * the last flush are lost; an incomplete file can be replayed up to its last block.
 */
public final class LoadRecorderActor extends AbstractBehavior<LoadRecorderActor.Command> {

    /** Messages to the recorder. */
    public sealed interface Command {}

    /** The process leaves the cluster: writes the rest and ends. */
    public record Finish(ActorRef<Done> replyTo) implements Command {}

    /** The parts of the same process that know what is recorded. */
    public record Sources(ActorRef<PusherCommand> pusher, ActorRef<DirectoryCommand> directory, ServiceTally served) {}

    private record ReplicasCounted(CountReplicas.Counted counted) implements Command {}

    private record Sampled(LoadSample sample) implements Command {}

    private record Used(HostUse use) implements Command {}

    private record Served(ServerUse use) implements Command {}

    private enum Due implements Command {
        INSTANCE
    }

    private final RecorderSettings settings;
    private final Path file;
    private final ProcessId process;
    private final Sources sources;
    private final ActorRef<CountReplicas.Counted> counts;
    private final ActorRef<LoadSample> samples;
    private final LongSupplier wallMillis;
    private final TimerScheduler<Command> timers;

    private @Nullable RecordingWriter writer;
    private @Nullable ActorRef<Done> finisher;
    private boolean begun;
    /** Samples that were requested and have not arrived. */
    private int awaited;

    private long flushedMillis;
    private List<HostUse.Share> used = List.of();
    private final Map<DeploymentId, HostUse.Share> servers = new HashMap<>();
    private Map<DeploymentId, Integer> replicas = Map.of();
    private Map<DeploymentId, Integer> writtenReplicas = Map.of();

    /**
     * The recorder of a process.
     *
     * @param file for the recording
     * @param wallMillis milliseconds since 1970
     */
    public static Behavior<Command> create(
            RecorderSettings settings, Path file, ProcessId process, Sources sources, LongSupplier wallMillis) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new LoadRecorderActor(context, settings, file, process, sources, wallMillis, timers)));
    }

    private LoadRecorderActor(
            ActorContext<Command> context,
            RecorderSettings settings,
            Path file,
            ProcessId process,
            Sources sources,
            LongSupplier wallMillis,
            TimerScheduler<Command> timers) {
        super(context);
        this.settings = settings;
        this.file = file;
        this.process = process;
        this.sources = sources;
        this.counts = context.messageAdapter(CountReplicas.Counted.class, ReplicasCounted::new);
        this.wallMillis = wallMillis;
        this.timers = timers;
        this.samples = context.messageAdapter(LoadSample.class, Sampled::new);
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(HostUse.class, context.messageAdapter(HostUse.class, Used::new)));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        ServerUse.class, context.messageAdapter(ServerUse.class, Served::new)));
        try {
            writer = RecordingWriter.open(file, settings.maxBytes());
            context.getLog().info("Recording the load of this process. file={}", file);
            ask();
        } catch (IOException e) {
            logEnd(e);
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ReplicasCounted.class, this::onReplicasCounted)
                .onMessage(Sampled.class, this::onSampled)
                .onMessage(Used.class, this::onUsed)
                .onMessage(Served.class, served -> onServed(served.use()))
                .onMessage(Due.class, due -> ask())
                .onMessage(Finish.class, this::onFinish)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    /** A server's requests run outside of its replica, so their host does not measure them. */
    private Behavior<Command> onServed(ServerUse use) {
        servers.put(use.deployment(), new HostUse.Share(use.deployment(), 1, use.cpu(), false, 0, use.running(), 0, 0));
        return this;
    }

    private Behavior<Command> onReplicasCounted(ReplicasCounted message) {
        replicas = message.counted().running();
        sources.pusher().tell(new MetricsPusherActor.TakeSample(samples));
        return this;
    }

    private Behavior<Command> onSampled(Sampled message) {
        awaited--;
        RecordingWriter current = writer;
        if (current != null) {
            try {
                write(current, message.sample());
            } catch (IOException e) {
                giveUp(e);
            }
        }
        return finisher != null && awaited == 0 ? finished(finisher) : this;
    }

    private void write(RecordingWriter to, LoadSample sample) throws IOException {
        long nowMillis = sample.toMillis();
        if (!begun) {
            begun = true;
            to.begin(wallMillis.getAsLong() - nowMillis, process.uid(), sample.fromMillis());
        }
        boolean flushes = finisher != null
                || nowMillis - flushedMillis >= settings.flushInterval().toMillis();
        // A histogram is larger than the rest of a row, so there is one for each flush.
        to.add(sample.with(
                replicas,
                writtenReplicas,
                flushes ? sources.served().take() : List.of(),
                hosted(nowMillis - sample.fromMillis())));
        writtenReplicas = replicas;
        if (flushes) {
            to.flush();
            flushedMillis = nowMillis;
        }
        if (finisher == null) {
            long interval = settings.interval().toMillis();
            timers.startSingleTimer(Due.INSTANCE, Due.INSTANCE, Duration.ofMillis(interval - nowMillis % interval));
        }
    }

    private Behavior<Command> onUsed(Used message) {
        used = message.use().deployments();
        return this;
    }

    private Map<DeploymentId, LoadRow.Hosted> hosted(long millis) {
        return Stream.concat(used.stream(), servers.values().stream().filter(share -> share.calls() > 0))
                .collect(Collectors.toMap(
                        HostUse.Share::deployment,
                        share -> new LoadRow.Hosted(
                                Math.round(share.calls() * millis),
                                Math.round(share.cpu() * millis),
                                Math.round(share.waitingForCpu() * millis),
                                share.actor().orElse(ActorUse.NONE))));
    }

    private Behavior<Command> onFinish(Finish message) {
        if (writer == null) {
            return finished(message.replyTo());
        }
        finisher = message.replyTo();
        timers.cancelAll();
        return ask();
    }

    private Behavior<Command> ask() {
        awaited++;
        sources.directory().tell(new CountReplicas(counts));
        return this;
    }

    private Behavior<Command> finished(ActorRef<Done> replyTo) {
        close();
        replyTo.tell(Done.getInstance());
        return Behaviors.stopped();
    }

    private Behavior<Command> onPostStop() {
        close();
        return this;
    }

    private void giveUp(IOException why) {
        logEnd(why);
        close();
    }

    private void close() {
        RecordingWriter current = writer;
        writer = null;
        if (current != null) {
            try {
                current.close();
            } catch (IOException e) {
                logEnd(e);
            }
        }
    }

    private void logEnd(IOException why) {
        getContext()
                .getLog()
                .error(
                        "Recording of load has ended. Remove the cause and restart the node to continue it. file={} why={}",
                        file,
                        why.toString());
    }
}
