package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import java.util.Optional;

/** Everything a {@code BacklogActor} accepts. The controller's commands reach its JVM as {@link BacklogChanges}. */
@InternalApi
public sealed interface BacklogCommand {

    /** In place of a size that is not known, or not to be changed. */
    int NO_SIZE = -1;

    /**
     * This process reads the deployment's backlog until further notice.
     *
     * @param begun jobs that run or have ended, as this controller counted them
     * @param takesOver whether an earlier reader has counted the waiting jobs as arrivals
     * @param size that the scale target must get, or {@link #NO_SIZE}
     * @param goalMillis {@code slo.wait}; 0 for none
     * @param slots of all running replicas
     * @param elsewhere the sum of the other processes
     */
    record ReadBacklog(
            Term term,
            String handlerConfig,
            long begun,
            boolean takesOver,
            int size,
            long goalMillis,
            long slots,
            Optional<JobTally> elsewhere)
            implements BacklogCommand {

        public ReadBacklog withBegun(long jobs) {
            return new ReadBacklog(term, handlerConfig, jobs, takesOver, size, goalMillis, slots, elsewhere);
        }
    }

    /** This process does not read the backlog. Its replicas judge their jobs by {@code goalMillis}, unless that is 0. */
    record StandBy(Term term, long goalMillis) implements BacklogCommand {}

    /** A newer value for {@link ReadBacklog#begun}. */
    record JobsBegun(Term term, long begun) implements BacklogCommand {}

    /** Messages that do not come from the controller. */
    non-sealed interface Local extends BacklogCommand {}
}
