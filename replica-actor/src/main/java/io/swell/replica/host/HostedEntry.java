package io.swell.replica.host;

import akka.actor.typed.ActorRef;
import io.swell.replica.context.RequestGauge;
import io.swell.shared.config.HandlerSecrets;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.text.ShortText;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The state of one replica at its host. Changes that are not legal in its phase are ignored. */
public final class HostedEntry {

    /** In characters, so that reports stay small. */
    private static final int LONGEST_CYCLE = 200;

    private static final int LONGEST_WAIT = 120;
    private static final int LONGEST_FINDING = 400;

    /** Longest cause: one report contains the causes of all failed replicas. */
    public static final int LONGEST_DETAIL = 500;

    private final ReplicaId replica;
    private final ReplicaSpec spec;
    private final ActorRef<ReplicaCommand> ref;
    private final RequestGauge gauge;
    private final WarmUp warmUp;
    private ReplicaPhase phase = ReplicaPhase.STARTING;
    private String detail = "";
    private long blockedMillis;
    private String drainReason = "";
    private @Nullable String wait;
    private String cycle = "";
    private String onlyLocal = "";
    private Optional<Sickness> sickness = Optional.empty();
    private Optional<MessageFindings> findings = Optional.empty();
    private boolean hasWindow;
    private String version;
    private String latestConfig = "";
    private boolean isReconfigurable;
    private boolean stopping;
    private boolean withoutDeadline;
    private boolean isDeadlineWritten;
    private boolean living = true;

    HostedEntry(ReplicaId replica, ReplicaSpec spec, ActorRef<ReplicaCommand> ref, RequestGauge gauge, WarmUp warmUp) {
        this.replica = replica;
        this.spec = spec;
        this.version = spec.version();
        this.ref = ref;
        this.gauge = gauge;
        this.warmUp = warmUp;
    }

    ReplicaId replica() {
        return replica;
    }

    ActorRef<ReplicaCommand> ref() {
        return ref;
    }

    ReplicaSpec spec() {
        return spec;
    }

    String version() {
        return version;
    }

    RequestGauge gauge() {
        return gauge;
    }

    WarmUp warmUp() {
        return warmUp;
    }

    boolean isWarming() {
        return takesRequests() && !warmUp.isOver();
    }

    ReplicaPhase phase() {
        return phase;
    }

    /** Interrupts a blocked call of user code. */
    void interrupt() {
        gauge.thread().interrupt();
    }

    /** How long it may take to drain. */
    Duration gracefulShutdownTimeout() {
        return gauge.gracefulShutdownTimeout();
    }

    /** Whether its actor has not ended. */
    boolean isLiving() {
        return living;
    }

    /** Whether it was ordered to stop. */
    boolean isStopping() {
        return stopping;
    }

    boolean isRunning() {
        return living && phase == ReplicaPhase.RUNNING;
    }

    /** Whether its actor may take any time, also if it seems to hang. */
    boolean hasActorWithoutDeadline() {
        return gauge.isActor() && !isDeadlineWritten;
    }

    /** Whether a drain lets its requests outlast {@code graceful-shutdown-timeout}. */
    boolean awaitsCalls() {
        return !isDeadlineWritten && (gauge.isActor() || detail.isEmpty());
    }

    void setSickness(Optional<Sickness> present) {
        sickness = present.map(it -> new Sickness(it.state(), ShortText.of(it.why(), LONGEST_FINDING)));
    }

    boolean isDrained() {
        return phase == ReplicaPhase.DRAINED;
    }

    boolean started() {
        hasWindow = gauge.pace().read().hasWindow();
        return move(phase == ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
    }

    /** Returns whether the deadline of its drain begins. */
    boolean drain() {
        boolean begins = takesRequests() || drainsWithoutDeadline();
        withoutDeadline = false;
        return move(begins, ReplicaPhase.DRAINING);
    }

    void setDrainTerms(String reason, boolean hasWrittenDeadline) {
        drainReason = reason;
        isDeadlineWritten = hasWrittenDeadline;
    }

    /** Returns whether its drain waits for the first time. */
    boolean waits(String why) {
        boolean isFirst = wait == null;
        wait = ShortText.of(why, LONGEST_WAIT);
        return isFirst;
    }

    /** Why its drain may take any time, in words; empty if nothing says so. */
    String whyWaits() {
        return phase == ReplicaPhase.DRAINING && wait != null ? wait : "";
    }

    /** Why the controller stops it, in words. */
    String whyStopped() {
        return drainReason.isEmpty() ? "the controller has ordered it" : drainReason;
    }

    boolean drainWithoutDeadline() {
        withoutDeadline |= takesRequests();
        return move(takesRequests(), ReplicaPhase.DRAINING);
    }

    boolean drainsWithoutDeadline() {
        return withoutDeadline && phase == ReplicaPhase.DRAINING;
    }

    int requestsAtRisk() {
        return living ? gauge.atRisk() : 0;
    }

    boolean drained() {
        return move(phase == ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
    }

    /** Until it has ended it is reported as draining, since it accepts no new requests and still uses its resources. */
    boolean stop() {
        boolean first = !stopping;
        drain();
        stopping = true;
        return first;
    }

    boolean failed(String cause) {
        if (stopping || !(takesRequests() || phase == ReplicaPhase.DRAINING)) {
            return false;
        }
        phase = phase == ReplicaPhase.STARTING ? ReplicaPhase.START_FAILED : ReplicaPhase.CRASHED;
        detail = reported(cause);
        return true;
    }

    /** @param why empty if it has recovered; ignored if it no longer serves */
    boolean needsReplacing(String why) {
        String cause = reported(why);
        boolean isNews = phase == ReplicaPhase.RUNNING && !detail.equals(cause);
        if (isNews) {
            detail = cause;
        }
        return isNews;
    }

    /** It is about to get another {@code handler-config}. */
    void reconfigures(String handlerConfig) {
        latestConfig = handlerConfig;
    }

    /** The status shows a cause to all who may read it, and an exception may quote a password of the handler. */
    private String reported(String cause) {
        return ShortText.of(
                HandlerSecrets.hide(HandlerSecrets.hide(cause, spec.handlerConfig()), latestConfig), LONGEST_DETAIL);
    }

    /** Its handler limits it: each call blocks its thread for this time while requests wait. */
    void blocked(Duration perCall) {
        blockedMillis = perCall.toMillis();
    }

    /** A call would fail or differ from another process. The first finding stays; the log has all. */
    void onlyLocal(String finding) {
        if (onlyLocal.isEmpty()) {
            onlyLocal = ShortText.of(finding, LONGEST_FINDING);
        }
    }

    void setFindings(MessageFindings present) {
        findings = Optional.of(present);
    }

    /** Calls of this cycle have needed its spare slots. */
    void inCycle(String deployments) {
        cycle = ShortText.of(deployments, LONGEST_CYCLE);
    }

    void configured(String present, boolean canTakeAnother) {
        version = present;
        isReconfigurable = canTakeAnother;
    }

    void ended() {
        living = false;
    }

    private boolean takesRequests() {
        return phase == ReplicaPhase.STARTING || phase == ReplicaPhase.RUNNING;
    }

    private boolean move(boolean legal, ReplicaPhase next) {
        if (legal) {
            phase = next;
        }
        return legal;
    }

    HostedReplica toReport() {
        return new HostedReplica(
                replica,
                version,
                phase,
                phase == ReplicaPhase.DRAINING ? whyWaits() : detail,
                ref,
                OptionalInt.of(gauge.atRisk()),
                blockedMillis,
                cycle,
                isReconfigurable,
                onlyLocal,
                isWarming(),
                hasWindow && gauge.isOfRouters(),
                sickness,
                findings,
                gauge.isOfRouters(),
                hasWindow && !gauge.isOfRouters(),
                Optional.of(gauge.routee()).filter(traits -> !traits.equals(RouteeTraits.PLAIN)));
    }
}
