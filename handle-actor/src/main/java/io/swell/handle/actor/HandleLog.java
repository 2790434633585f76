package io.swell.handle.actor;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.text.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All log messages of handles. Events of single requests are logged at debug level, since callers receive them anyway.
 */
public final class HandleLog {

    /** One logger for all handles; messages contain their names. */
    private static final Logger LOG = LoggerFactory.getLogger(HandleActor.class);

    private HandleLog() {}

    static void notRunning(HandleId handle, String why) {
        LOG.warn(
                "Deployment is not running; waiting requests fail. See swell status. handle={} why={}",
                handle,
                LogText.oneLine(why));
    }

    static void lostWithReplica(HandleId handle, ReplicaId replica, int requests) {
        LOG.warn(
                "Replica ended while it had requests. They fail unless they are idempotent;"
                        + " see docs/calls/calls.md#retries-and-hedging. handle={} replica={} requests={}",
                handle,
                replica,
                requests);
    }

    public static void deadLetter(DeploymentId deployment, Object message, String why, long leftOut) {
        LOG.warn(
                "Router gave a message to the dead letters; see docs/reference/routers.md. deployment={} message={} why={} notLogged={}",
                deployment,
                message.getClass().getName(),
                LogText.oneLine(why),
                leftOut);
    }

    static void stays(DeploymentId deployment, Class<?> type, String why) {
        LOG.warn(
                "A message cannot reach another node, so only the actors of this node get it; see docs/services/values.md."
                        + " Logged once. deployment={} message={} why={}",
                deployment,
                type.getName(),
                LogText.oneLine(why));
    }

    static void transfers(DeploymentId deployment, int messages, String node) {
        LOG.info(
                "Another node takes the waiting messages. deployment={} messages={} node={}",
                deployment,
                messages,
                node);
    }

    static void refused(HandleId handle, ReplicaId replica, boolean draining) {
        LOG.debug("Replica refused a request. handle={} replica={} draining={}", handle, replica, draining);
    }

    static void abandoned(HandleId handle, ReplicaId replica, long requestId) {
        LOG.debug("Request abandoned. handle={} replica={} request={}", handle, replica, requestId);
    }

    static void unexpectedAnswer(HandleId handle, long requestId) {
        LOG.debug("Ignored an answer to a request that has ended. handle={} request={}", handle, requestId);
    }

    static void handlerFailed(HandleId handle, RequestFailed failed) {
        LOG.debug(
                "Handler failed. handle={} request={} error={} message={}",
                handle,
                failed.requestId(),
                failed.errorType(),
                LogText.oneLine(failed.message()));
    }

    static void unsendable(HandleId handle, String why) {
        LOG.warn("Request cannot be sent; see docs/services/values.md. handle={} why={}", handle, LogText.oneLine(why));
    }

    static void unreadable(HandleId handle, String why) {
        LOG.warn(
                "Response cannot be read; see docs/services/values.md. handle={} why={}", handle, LogText.oneLine(why));
    }

    static void stopped(HandleId handle, int unanswered) {
        if (unanswered > 0) {
            LOG.warn(
                    "Handle stopped while it had requests. They fail; stop calling before the node leaves. handle={} requests={}",
                    handle,
                    unanswered);
        }
    }

    public static void deliversCopies(DeploymentId deployment, int messages, String node) {
        LOG.warn(
                "A node was lost while messages waited in its routers, and this node delivers their copies;"
                        + " see docs/reference/routers.md#when-a-node-is-lost. deployment={} messages={} node={}",
                deployment,
                messages,
                node);
    }
}
