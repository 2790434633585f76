package io.swell.controller.cycle.workers;

import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.QueueLimits;
import io.swell.controller.decision.WorkerTraits;
import io.swell.controller.load.DeploymentLoad;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.HandlerSecrets;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.JobAges;
import io.swell.shared.text.ShortText;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which process reads the queue length of each worker or scale target, and passes the readings to the autoscaler. It answers
 * each reading with the size that a scale target must get. Nothing is saved: processes repeat their offers to the next controller.
 */
final class BacklogReaders {

    /** A reader that fails for so long is replaced, since the cause may be its own connection. */
    private static final long FAILING_MICROS = TimeUnit.SECONDS.toMicros(30);

    /** A deployment without offers for so long is no worker any more. */
    private static final long FORGOTTEN_MICROS = TimeUnit.MINUTES.toMicros(2);

    /** The reader of one deployment. */
    private static final class Reader {
        @Nullable
        ProcessId process;

        final JobFlow flow = new JobFlow();
        final JobTallies tallies = new JobTallies();
        boolean takesOver;
        boolean hasRead;
        long offeredMicros;
        long workedMicros;
        int size = BacklogCommand.NO_SIZE;

        /** When a scale target was told to grow; empty once it has, and while it need not. */
        OptionalLong growthOrderedMicros = OptionalLong.empty();

        /** The size that it was last told to have. At first, an earlier controller may have ordered any. */
        int orderedSize = Integer.MAX_VALUE;

        /** Only the first step of a growth is timed, since the later ones may belong to any of its commands. */
        void order(int wanted, long nowMicros) {
            if (wanted <= size) {
                growthOrderedMicros = OptionalLong.empty();
            } else if (orderedSize <= size) {
                growthOrderedMicros = OptionalLong.of(nowMicros);
            }
            orderedSize = wanted;
        }

        boolean needsSuccessor(long nowMicros) {
            return process == null || nowMicros - workedMicros >= FAILING_MICROS;
        }
    }

    private final ControllerState state;
    private final Autoscaler autoscaler;
    private final ObjIntConsumer<DeploymentId> grant;
    private final Map<DeploymentId, Reader> readers = new HashMap<>();
    private final Set<DeploymentId> vacant = new LinkedHashSet<>();

    /** @param grant saves a target that was adopted */
    BacklogReaders(ControllerState state, ObjIntConsumer<DeploymentId> grant) {
        this.state = state;
        this.autoscaler = state.autoscaler();
        this.grant = grant;
    }

    /** Takes in an offer, and returns the command if its process is the reader. A reader's offer must be repeated about once a second. */
    Optional<ReadBacklog> take(ProcessId process, BacklogOffer offer, long nowMicros) {
        DeploymentId id = offer.deployment();
        Reader reader = readers.computeIfAbsent(id, first -> new Reader());
        reader.offeredMicros = nowMicros;
        reader.flow.heard(process, offer.replicas(), offer.listener());
        state.fleet().setWorkers(id, !offer.scaleTarget());
        DeploymentConfig config = state.specs().config(id);
        if (config == null || config.hosted() == offer.scaleTarget()) {
            forgetSize(id, reader);
            reader.process = null;
            autoscaler.limit(
                    id,
                    QueueLimits.unknown(
                            offer.scaleTarget()
                                    ? "a scale target needs hosted = false"
                                    : "a worker needs hosted = true"));
            vacant.add(id);
            return Optional.empty();
        }
        choose(reader, process, offer, nowMicros);
        if (process.equals(reader.process)) {
            reader.tallies.forget(process);
        } else {
            reader.tallies.heard(process, offer);
        }
        Optional<ReadBacklog> command = process.equals(reader.process)
                ? Optional.of(read(reader, config, offer.reading().orElse(BacklogReading.NONE), nowMicros))
                : Optional.empty();
        if (reader.needsSuccessor(nowMicros)) {
            vacant.add(id);
        } else {
            vacant.remove(id);
        }
        return command;
    }

    /** The deployments that need another reader. Their offers must be repeated too. */
    Set<DeploymentId> vacant() {
        return vacant;
    }

    private void choose(Reader reader, ProcessId process, BacklogOffer offer, long nowMicros) {
        DeploymentId id = offer.deployment();
        if (process.equals(reader.process)) {
            if (offer.leaving()) {
                dismiss(id, reader);
            }
        } else if (!offer.leaving() && reader.needsSuccessor(nowMicros)) {
            boolean followsFailOver = !reader.hasRead && state.term().number() > 1;
            if (followsFailOver) {
                autoscaler.of(id).changedAt(nowMicros); // the last controller may just have changed it
            }
            reader.process = process;
            reader.takesOver = reader.hasRead || (followsFailOver && begun(id) > 0);
            reader.workedMicros = nowMicros;
        }
    }

    private ReadBacklog read(Reader reader, DeploymentConfig config, BacklogReading reading, long nowMicros) {
        DeploymentId id = config.id();
        int size = BacklogCommand.NO_SIZE;
        if (reading.problem().isEmpty()) {
            reader.hasRead = true;
            reader.workedMicros = nowMicros;
            if (config.hosted()) {
                autoscaler.limit(id, workerLimits(config, reader, reading, nowMicros));
            } else {
                size = resize(reader, config, reading, nowMicros);
            }
        } else if (!reading.equals(BacklogReading.NONE)
                || !reader.hasRead) { // else the last reader's problem says more
            // Replicas may be able to take jobs that cannot be counted, and a listener declares its queues again.
            String problem = HandlerSecrets.hide(reading.problem(), config.handlerConfig());
            String needsReplica = reading.equals(BacklogReading.NONE) ? "" : problem;
            autoscaler.limit(
                    id,
                    QueueLimits.unknown(
                            ShortText.of(problem, PolicyInUse.LONGEST_TEXT),
                            config.hosted() ? reader.flow.traits(needsReplica, 0) : WorkerTraits.NONE));
        }
        long slots =
                (long) state.fleet().running(id) * autoscaler.of(id).slots().present();
        return new ReadBacklog(
                state.term(),
                config.handlerConfig(),
                begun(id),
                reader.takesOver,
                size,
                goalMillis(id),
                slots,
                Optional.of(reader.tallies.sum()));
    }

    /** {@code slo.wait}; 0 for none. */
    long goalMillis(DeploymentId id) {
        DeploymentConfig config = state.specs().config(id);
        return config == null
                ? 0
                : config.autoscaling().sloWait().map(Duration::toMillis).orElse(0L);
    }

    /** Returns the size to order. As with replicas, a controller begins with the saved target or the present size, whichever is more. */
    private int resize(Reader reader, DeploymentConfig config, BacklogReading reading, long nowMicros) {
        DeploymentId id = config.id();
        boolean isFirst = reader.size == BacklogCommand.NO_SIZE;
        if (reading.size() != reader.size) {
            if (!isFirst) {
                autoscaler.of(id).changedAt(nowMicros);
            }
            if (!isFirst && reading.size() > reader.size) {
                reader.growthOrderedMicros.ifPresent(
                        ordered -> autoscaler.observeStart(id, Duration.ofNanos(1_000 * (nowMicros - ordered))));
                reader.growthOrderedMicros = OptionalLong.empty();
            }
            reader.size = reading.size();
            state.fleet().setTargetSize(id, OptionalInt.of(reader.size));
            autoscaler.observeRunning(id, reader.size);
        }
        boolean isManual = autoscaler.of(id).order(nowMicros) != null;
        boolean onlyWatches = config.autoscaling().overlays().recommendOnly() && !isManual;
        if (onlyWatches
                ? reader.size != autoscaler.target(id)
                : isFirst && !isManual && reader.size > autoscaler.target(id)) {
            autoscaler.adopt(id, reader.size);
            grant.accept(id, reader.size);
        }
        int target = autoscaler.target(id);
        int size = target == reader.size ? target : limits(reading, "").sizeFor(target);
        autoscaler.limit(id, limits(reading, warning(reading, target, size)));
        reader.order(size, nowMicros);
        return size == reader.size ? BacklogCommand.NO_SIZE : size;
    }

    private static String warning(BacklogReading reading, int target, int size) {
        if (size != reading.size() && !reading.resizeFailure().isEmpty()) {
            return "resizing failed and is repeated: "
                    + ShortText.of(reading.resizeFailure(), PolicyInUse.LONGEST_TEXT);
        }
        return size == target ? "" : target + " is not an allowed size, so it gets " + size;
    }

    private static QueueLimits limits(BacklogReading reading, String warning) {
        return new QueueLimits(
                "",
                reading.usefulReplicas(),
                TimeUnit.MILLISECONDS.toMicros(reading.pauseMillis()),
                reading.allowedSizes(),
                warning,
                OptionalLong.empty(),
                Optional.empty(),
                WorkerTraits.NONE);
    }

    /** A worker that is stalled, or whose jobs are out of reach, gets no more replicas than it has. */
    private QueueLimits workerLimits(DeploymentConfig config, Reader reader, BacklogReading reading, long nowMicros) {
        DeploymentId id = config.id();
        DeploymentLoad load = autoscaler.load().load(id);
        JobFlow.Verdict verdict = reader.flow.judge(
                new JobFlow.Load(state.fleet().running(id), load.queued(), load.ongoing() - load.queued(), load.ends()),
                reading.stuck(),
                nowMicros);
        return new QueueLimits(
                "",
                verdict.isStalled() || isOutOfReach(id, reading)
                        ? Math.min(reading.usefulReplicas(), autoscaler.target(id))
                        : reading.usefulReplicas(),
                TimeUnit.MILLISECONDS.toMicros(reading.pauseMillis()),
                List.of(),
                HandlerSecrets.hide(verdict.problem(), config.handlerConfig()),
                OptionalLong.of(reading.dead()),
                reading.ages(),
                reader.flow.traits(reading.needsReplica(), reading.partitions()));
    }

    /** Whether consumers have fetched all waiting jobs, so that a whole replica has none. */
    private boolean isOutOfReach(DeploymentId id, BacklogReading reading) {
        DeploymentLoad load = autoscaler.load().load(id);
        long held = reading.ages().map(JobAges::held).orElse(0L);
        long slotsOfOthers =
                (state.fleet().running(id) - 1L) * autoscaler.of(id).slots().present();
        return held > 0 && held >= load.queued() && load.ongoing() - load.queued() <= slotsOfOthers;
    }

    private long begun(DeploymentId id) {
        DeploymentLoad load = autoscaler.load().load(id);
        return load.ends() + load.ongoing() - load.queued();
    }

    /** The process is silent or has left. */
    void withdraw(ProcessId process, DeploymentId id) {
        Reader reader = readers.get(id);
        if (reader != null) {
            if (process.equals(reader.process)) {
                dismiss(id, reader);
            }
            reader.flow.forget(process);
            reader.tallies.forget(process);
        }
    }

    /** Forgets the deployments for which no process has made an offer for a long time. */
    void forgetAbandoned(long nowMicros) {
        vacant.removeIf(id -> {
            Reader reader = Objects.requireNonNull(readers.get(id));
            boolean isGone = nowMicros - reader.offeredMicros >= FORGOTTEN_MICROS;
            if (isGone) {
                readers.remove(id);
                forget(id, reader);
            }
            return isGone;
        });
    }

    private void dismiss(DeploymentId id, Reader reader) {
        vacant.add(id);
        reader.process = null;
        DeploymentConfig config = state.specs().config(id);
        WorkerTraits traits = config != null && config.hosted() ? reader.flow.traits("", 0) : WorkerTraits.NONE;
        autoscaler.limit(id, QueueLimits.unknown("no process reads the backlog", traits));
    }

    private void forget(DeploymentId id, Reader reader) {
        DeploymentConfig config = state.specs().config(id);
        autoscaler.limit(id, config == null || config.hosted() ? QueueLimits.NONE : QueueLimits.NO_TARGET);
        state.fleet().setWorkers(id, false);
        forgetSize(id, reader);
    }

    private void forgetSize(DeploymentId id, Reader reader) {
        if (reader.size != BacklogCommand.NO_SIZE) {
            reader.size = BacklogCommand.NO_SIZE;
            state.fleet().setTargetSize(id, OptionalInt.empty());
        }
    }
}
