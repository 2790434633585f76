package io.swell.node.requests;

import akka.pattern.StatusReply;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.service.ServiceCall;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Sorts the errors of this process's callers by kind, for the controller's judgement of health. Thread-safe. */
final class ErrorTally {

    /** The type of {@code StatusReply.error(String)}. A reply with an exception may just pass on a fault. */
    private static final String ERROR_REPLY = StatusReply.ErrorMessage.class.getSimpleName();

    private final Map<DeploymentId, ErrorCounts> counts = new ConcurrentHashMap<>();

    void count(DeploymentId deployment, RequestOutcome outcome, int requests) {
        switch (outcome) {
            case RequestOutcome.Completed completed -> {
                if (completed.response() instanceof ServiceCall.Threw
                        || (completed.response() instanceof JsonCall.Reply reply
                                && !reply.thrown().isEmpty())) {
                    add(new ErrorCounts(deployment, 0, 0, 0, requests));
                }
            }
            case RequestOutcome.Rejected _ -> {}
            case RequestOutcome.Expired _ -> add(new ErrorCounts(deployment, 0, requests, 0, 0));
            case RequestOutcome.Cancelled _ -> add(new ErrorCounts(deployment, 0, 0, requests, 0));
            case RequestOutcome.HandlerFailed failed
            when failed.errorType().equals(ERROR_REPLY) -> add(new ErrorCounts(deployment, 0, 0, requests, 0));
            case RequestOutcome.HandlerFailed _, RequestOutcome.ReplicaDied _, RequestOutcome.NotRunning _ ->
                add(new ErrorCounts(deployment, requests, 0, 0, 0));
        }
    }

    private void add(ErrorCounts more) {
        counts.merge(more.deployment(), more, ErrorCounts::plus);
    }

    /** The counts since the previous call. */
    List<ErrorCounts> take() {
        return List.copyOf(counts.keySet()).stream()
                .map(counts::remove)
                .filter(Objects::nonNull)
                .toList();
    }
}
