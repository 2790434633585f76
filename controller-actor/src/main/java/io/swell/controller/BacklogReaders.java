package io.swell.controller;

import akka.actor.typed.ActorRef;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.QueueLimits;
import io.swell.controller.decision.WorkerTraits;
import io.swell.controller.load.DeploymentLoad;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.ShortText;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.BacklogCommand.StandBy;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.OfferBacklog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which process reads the queue length of each worker or scale target, and passes the readings to the autoscaler. It answers
 * each reading with the size that a scale target must get. Nothing is saved: processes repeat their offers to the next controller.
 */
final class BacklogReaders {

    /** A reader that is silent for so long is replaced. */
    private static final long SILENT_MICROS = TimeUnit.SECONDS.toMicros(5);

    /** So is one that fails for so long, since the cause may be its own connection. */
    private static final long FAILING_MICROS = TimeUnit.SECONDS.toMicros(30);

    /** A deployment without offers for so long is no worker any more. */
    private static final long FORGOTTEN_MICROS = TimeUnit.MINUTES.toMicros(2);

    /** The reader of one deployment. */
    private static final class Reader {
        @Nullable
        ActorRef<BacklogCommand> ref;

        final JobFlow flow = new JobFlow();
        boolean takesOver;
        boolean hasRead;
        long offeredMicros;
        long heardMicros;
        long workedMicros;
        int size = BacklogCommand.NO_SIZE;
    }

    private final ControllerState state;
    private final Autoscaler autoscaler;
    private final ObjIntConsumer<DeploymentId> grant;
    private final Map<DeploymentId, Reader> readers = new HashMap<>();

    /** @param grant saves a target that was adopted */
    BacklogReaders(ControllerState state, ObjIntConsumer<DeploymentId> grant) {
        this.state = state;
        this.autoscaler = state.autoscaler();
        this.grant = grant;
    }

    /** Takes in an offer and answers it. */
    void take(OfferBacklog offer, long nowMicros) {
        DeploymentId id = offer.deployment();
        Reader reader = readers.computeIfAbsent(id, first -> new Reader());
        reader.offeredMicros = nowMicros;
        state.fleet().setWorkers(id, !offer.scaleTarget());
        DeploymentConfig config = state.specs().config(id);
        if (config == null || config.hosted() == offer.scaleTarget()) {
            forgetSize(id, reader);
            reader.ref = null;
            autoscaler.limit(
                    id,
                    QueueLimits.unknown(
                            offer.scaleTarget()
                                    ? "a scale target needs hosted = false"
                                    : "a worker needs hosted = true"));
            offer.replyTo().tell(new StandBy(state.term()));
        } else {
            choose(reader, offer, nowMicros);
            offer.replicas()
                    .ifPresent(health -> reader.flow.heard(offer.replyTo(), health, offer.listener(), nowMicros));
            offer.replyTo()
                    .tell(
                            offer.replyTo().equals(reader.ref)
                                    ? read(reader, config, offer.reading(), nowMicros)
                                    : new StandBy(state.term()));
        }
    }

    private void choose(Reader reader, OfferBacklog offer, long nowMicros) {
        DeploymentId id = offer.deployment();
        if (offer.replyTo().equals(reader.ref)) {
            if (offer.leaving()) {
                dismiss(id, reader);
            }
        } else if (!offer.leaving() && (reader.ref == null || nowMicros - reader.workedMicros >= FAILING_MICROS)) {
            boolean followsFailOver = !reader.hasRead && state.term().number() > 1;
            if (followsFailOver) {
                autoscaler.of(id).changedAt(nowMicros); // the last controller may just have changed it
            }
            reader.ref = offer.replyTo();
            reader.takesOver = reader.hasRead || (followsFailOver && begun(id) > 0);
            reader.workedMicros = nowMicros;
        }
    }

    private ReadBacklog read(Reader reader, DeploymentConfig config, BacklogReading reading, long nowMicros) {
        DeploymentId id = config.id();
        reader.heardMicros = nowMicros;
        int size = BacklogCommand.NO_SIZE;
        if (reading.problem().isEmpty()) {
            reader.hasRead = true;
            reader.workedMicros = nowMicros;
            if (config.hosted()) {
                autoscaler.limit(id, workerLimits(id, reader, reading, nowMicros));
            } else {
                size = resize(reader, config, reading, nowMicros);
            }
        } else if (!reading.equals(BacklogReading.NONE)
                || !reader.hasRead) { // else the last reader's problem says more
            // Replicas may be able to take jobs that cannot be counted, and a listener declares its queues again.
            String needsReplica = reading.equals(BacklogReading.NONE) ? "" : reading.problem();
            autoscaler.limit(
                    id,
                    QueueLimits.unknown(
                            ShortText.of(reading.problem(), PolicyInUse.LONGEST_TEXT),
                            config.hosted() ? reader.flow.traits(needsReplica, 0) : WorkerTraits.NONE));
        }
        return new ReadBacklog(state.term(), config.handlerConfig(), begun(id), reader.takesOver, size);
    }

    /** Returns the size to order. As with replicas, a controller begins with the saved target or the present size, whichever is more. */
    private int resize(Reader reader, DeploymentConfig config, BacklogReading reading, long nowMicros) {
        DeploymentId id = config.id();
        boolean isFirst = reader.size == BacklogCommand.NO_SIZE;
        if (reading.size() != reader.size) {
            if (!isFirst) {
                autoscaler.of(id).changedAt(nowMicros);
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
                WorkerTraits.NONE);
    }

    /** A worker that is stalled gets no more replicas than it has. */
    private QueueLimits workerLimits(DeploymentId id, Reader reader, BacklogReading reading, long nowMicros) {
        DeploymentLoad load = autoscaler.load().load(id);
        JobFlow.Verdict verdict = reader.flow.judge(
                new JobFlow.Load(state.fleet().running(id), load.queued(), load.ongoing() - load.queued(), load.ends()),
                reading.stuck(),
                nowMicros);
        return new QueueLimits(
                "",
                verdict.isStalled()
                        ? Math.min(reading.usefulReplicas(), autoscaler.target(id))
                        : reading.usefulReplicas(),
                TimeUnit.MILLISECONDS.toMicros(reading.pauseMillis()),
                List.of(),
                verdict.problem(),
                OptionalLong.of(reading.dead()),
                reader.flow.traits(reading.needsReplica(), reading.partitions()));
    }

    private long begun(DeploymentId id) {
        DeploymentLoad load = autoscaler.load().load(id);
        return load.ends() + load.ongoing() - load.queued();
    }

    /** Dismisses silent readers. To be called before each turn. */
    void check(long nowMicros) {
        readers.entrySet().removeIf(entry -> {
            Reader reader = entry.getValue();
            if (reader.ref != null && nowMicros - reader.heardMicros >= SILENT_MICROS) {
                dismiss(entry.getKey(), reader);
            }
            boolean isGone = nowMicros - reader.offeredMicros >= FORGOTTEN_MICROS;
            if (isGone) {
                forget(entry.getKey(), reader);
            }
            return isGone;
        });
    }

    private void dismiss(DeploymentId id, Reader reader) {
        reader.ref = null;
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
