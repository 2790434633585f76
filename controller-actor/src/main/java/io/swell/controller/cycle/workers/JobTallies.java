package io.swell.controller.cycle.workers;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.JobTally;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sums the tallies of one worker's processes for the reader of its backlog, which knows its own. */
final class JobTallies {

    private final Map<ProcessId, JobTally> others = new LinkedHashMap<>();

    /** It does not fall when a process leaves. */
    private long late;

    private @Nullable JobTally sum;

    /** The late jobs in a first offer do not count, since an earlier controller or the process itself may have counted them. */
    void heard(ProcessId process, BacklogOffer offer) {
        if (offer.jobs().isEmpty() && offer.replicas().working() == 0) {
            forget(process);
            return;
        }
        JobTally tally = offer.jobs().orElse(JobTally.UNKNOWN);
        JobTally before = others.put(process, tally);
        if (!tally.equals(before)) {
            sum = null;
            late += before == null ? 0 : Math.max(0, tally.late() - before.late());
        }
    }

    /** The process has left, or is the reader. */
    void forget(ProcessId process) {
        if (others.remove(process) != null) {
            sum = null;
        }
    }

    JobTally sum() {
        if (sum == null) {
            sum = others.values().stream().reduce(JobTally.NONE, JobTally::plus).withLate(late);
        }
        return sum;
    }
}
