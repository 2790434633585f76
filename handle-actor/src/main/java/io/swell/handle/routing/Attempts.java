package io.swell.handle.routing;

import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Expired;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The attempts of a call that was retried or hedged. A call with a single attempt has no such object. */
final class Attempts {

    private final List<PendingRequest> all = new ArrayList<>();
    private final Set<ReplicaLoad> tried = new HashSet<>();
    private int declined;

    /** Failure of an earlier attempt whose user code may have run. */
    private RequestOutcome.@Nullable Failure begunFailure;

    Attempts(PendingRequest first) {
        all.add(first);
    }

    /** Adds an attempt that takes over from one at this replica. */
    void add(PendingRequest attempt, ReplicaLoad previous) {
        all.add(attempt);
        tried.add(previous);
    }

    /** An attempt has failed, and the caller waits for another one. */
    void failed(ReplicaLoad replica, RequestOutcome.Failure why) {
        tried.add(replica);
        if (why.begun()) {
            begunFailure = why;
        } else {
            declined++;
        }
    }

    boolean hasTried(ReplicaLoad replica) {
        return tried.contains(replica);
    }

    /** Number of attempts, without those that handlers declined. */
    int runs() {
        return all.size() - declined;
    }

    /** The other attempts that may still answer the caller. */
    List<PendingRequest> openBeside(PendingRequest attempt) {
        return all.stream().filter(other -> other != attempt && other.isOpen()).toList();
    }

    /** The outcome for the caller. It says that the request has not begun only if that holds for all attempts. */
    RequestOutcome overall(RequestOutcome last) {
        if (!(last instanceof RequestOutcome.Failure failure)
                || failure.begun()
                || (begunFailure == null && all.stream().noneMatch(PendingRequest::isRunning))) {
            return last;
        }
        if (last instanceof Expired expired) {
            return new Expired(expired.deployment(), expired.timeout(), true, expired.why());
        }
        if (last instanceof Cancelled cancelled) {
            return new Cancelled(cancelled.deployment(), true);
        }
        return Objects.requireNonNullElse(begunFailure, last);
    }
}
