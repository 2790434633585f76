package io.swell.replica.context;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.Term;
import io.swell.shared.text.Failures;
import io.swell.shared.text.LogText;
import io.swell.shared.text.LoggedFailure;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All log messages of this module. Thread-safe. */
public final class ReplicaLog {

    private static final Logger LOGGER = LoggerFactory.getLogger("io.swell.replica");

    private final String source;
    private volatile boolean isOfRouters;

    /** @param source the replica or the host */
    public ReplicaLog(String source) {
        this.source = source;
    }

    /** A router's actors come and go by the hundred, so their starts and stops are details. */
    public void setOfRouters(boolean is) {
        isOfRouters = is;
    }

    private void lives(String event) {
        if (isOfRouters) {
            LOGGER.debug(event, source);
        } else {
            LOGGER.info(event, source);
        }
    }

    public void started() {
        lives("Replica takes requests. replica={}");
    }

    /**
     * Logs the first failed start with its stack trace, and later ones ever more rarely.
     *
     * @param inARow failed starts of the deployment in this process, with this one
     * @param cause null if the detail says everything
     */
    public void startFailed(String detail, int inARow, @Nullable Throwable cause) {
        if (inARow == 1 && cause != null) {
            withTrace("Replica failed: " + LogText.oneLine(detail) + ". replica=" + source, cause);
        } else if (inARow == 1) {
            failed(detail);
        } else if (FailedStarts.isLogged(inARow)) {
            LOGGER.warn(
                    "Replica failed: {}. replica={} failedStartsInARow={}", LogText.oneLine(detail), source, inARow);
        }
    }

    public void failed(String detail) {
        LOGGER.warn("Replica failed: {}. replica={}", LogText.oneLine(detail), source);
    }

    public void actorRestarted(Throwable cause) {
        withTrace("The handler's actor failed, and is restarted. replica=" + source, cause);
    }

    public void cannotWatch(Class<?> message, String why) {
        LOGGER.warn(
                "Swell cannot see the replies to this class of message: {}. If the actor replies after its receive has returned, name the replyTo with Routee.withReplyTo, or that work is no load. Logged once. replica={} class={}",
                why,
                source,
                message.getName());
    }

    public void duplicateIgnored(long requestId) {
        LOGGER.debug("Ignored a repeated request that is running. replica={} requestId={}", source, requestId);
    }

    /** It names how many failures were left out since the last one that was logged. */
    public void handlerFailed(CallContext call, long leftOut, Throwable failure) {
        if (Delivery.isNoReply(failure)) { // its stack trace would be Swell's
            undeliverable("A request is unfinished", call.requestId(), leftOut, Failures.message(failure));
            return;
        }
        withTrace(
                "Handler failed. replica=" + source + (call.method().isEmpty() ? "" : " method=" + call.method())
                        + " requestId=" + call.requestId() + " failuresNotLogged=" + leftOut,
                failure);
    }

    /** It names how many failures were left out since the last one that was logged. */
    public void undeliverable(String event, String requestId, long leftOut, String why) {
        LOGGER.warn(
                "{}. replica={} requestId={} failuresNotLogged={} why={}",
                event,
                source,
                requestId,
                leftOut,
                LogText.quoted(why));
    }

    public void requestsGivenUp(String requestId, int further, String why) {
        LOGGER.warn(
                "A request failed: the replica {}. replica={} requestId={} furtherRequests={}",
                why,
                source,
                requestId,
                further);
    }

    public void needsReplacing(String why) {
        if (why.isEmpty()) {
            LOGGER.info("Replica has recovered and need not be replaced. replica={}", source);
        } else {
            LOGGER.warn("Replica must be replaced: {}. replica={}", why, source);
        }
    }

    void abandonedCallbackFailed(String requestId, Throwable failure) {
        withTrace("onAbandoned callback failed. replica=" + source + " requestId=" + requestId, failure);
    }

    public void draining() {
        lives("Replica drains. replica={}");
    }

    public void drained() {
        lives("Replica has drained. replica={}");
    }

    public void reconfigured(String version) {
        LOGGER.info("Replica took a new handler-config. replica={} version={}", source, version);
    }

    public void reconfigureFailed(Throwable failure) {
        withTrace("Handler refused a new handler-config, so its replicas are replaced. replica=" + source, failure);
    }

    public void stopFailed(Throwable failure) {
        withTrace("Handler's stop failed. replica=" + source, failure);
    }

    public void stopOverran(Duration timeout) {
        LOGGER.warn(
                "Handler did not stop in time; not waiting any longer. If it needs more time, raise graceful-shutdown-timeout. replica={} timeout={}",
                source,
                DurationText.of(timeout));
    }

    public void stopped() {
        lives("Replica stopped. replica={}");
    }

    public void hosting(String dispatcher) {
        LOGGER.info("Node is ready for replicas. host={} dispatcher={}", source, dispatcher);
    }

    public void controllerIntroduced(Term term) {
        LOGGER.info("Node has a new controller. host={} term={}", source, term.number());
    }

    public void lowerTermRefused(Object order, Term highest, long refusedSoFar) {
        LOGGER.warn(
                "Refused a command of a controller that was replaced. host={} order={} highestTerm={} refusedSoFar={}",
                source,
                order,
                highest.number(),
                refusedSoFar);
    }

    public void worksOnlyLocally(DeploymentId deployment, String finding) {
        LOGGER.warn("A call works only within one process: {}. deployment={}", finding, deployment);
    }

    public void drainWaits(ReplicaId replica, String reason, String why) {
        LOGGER.info(
                "A replica that Swell removes is not finished: {}. replica={} reason={}",
                LogText.oneLine(why),
                replica,
                LogText.oneLine(reason));
    }

    public void actorIsUnfinished(String why, Duration timeout) {
        LOGGER.warn(
                "Swell stops an actor that is not finished: {}. If it needs more time, raise longest-job or graceful-shutdown-timeout. replica={} timeout={}",
                LogText.oneLine(why),
                source,
                DurationText.of(timeout));
    }

    public void actorStartsAnew(DeploymentId deployment) {
        LOGGER.warn(
                "Swell stops an actor without a stop message: it was registered again with other Props or another behavior, and starts anew."
                        + " Its buffers, timers and children end with it, and its postStop runs. To avoid that, register it once, or give"
                        + " each pool a deployment of its own. Logged once. deployment={}",
                deployment);
    }

    public void handlerBlocks(DeploymentId deployment, String handler, Duration perCall) {
        LOGGER.warn(
                "Handler {} blocks its replica's thread for {} ms per request while other requests wait. Let it do the"
                        + " blocking work on replica.executor(), the executor of its ReplicaContext. deployment={}",
                handler,
                perCall.toMillis(),
                deployment);
    }

    public void startIgnored(Object replica, String why) {
        LOGGER.info("Ignored a command to start a replica: {}. host={} replica={}", why, source, replica);
    }

    public void replicaEndedUnasked(Object replica, String detail) {
        LOGGER.warn("Replica stopped unexpectedly: {}. host={} replica={}", detail, source, replica);
    }

    public void lost(Object replica) {
        LOGGER.error(
                "Replica does not end because its code blocks and ignores interrupts; its thread and memory are lost until"
                        + " the process exits. Make the code interruptible, and restart the node. host={} replica={}",
                source,
                replica);
    }

    public void leaving(Duration limit, int replicas) {
        LOGGER.info(
                "Node leaves. host={} limit={} replicas={}",
                source,
                DurationText.of(limit.truncatedTo(ChronoUnit.MILLIS)),
                replicas);
    }

    /** Warns only if a controller answers: when the whole cluster stops, no replacement is expected. */
    public void drainsByItself(int replicas, boolean hasController) {
        if (!hasController) {
            LOGGER.info("Node drains its replicas, since no controller answers. host={} replicas={}", source, replicas);
            return;
        }
        LOGGER.warn(
                "Node drains replicas that were not replaced elsewhere. Add capacity, or raise replacement-timeout if they start slowly. host={} replicas={}",
                source,
                replicas);
    }

    public void left(int remaining) {
        LOGGER.info("Node has left. host={} replicasRemaining={}", source, remaining);
    }

    /** A custom exception may throw when it is printed. */
    private static void withTrace(String event, Throwable failure) {
        try {
            LOGGER.warn(event, LoggedFailure.of(failure));
        } catch (Throwable unprintable) {
            LOGGER.warn("{} cause={}", event, Failures.rootCause(failure));
        }
    }
}
