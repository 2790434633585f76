package io.swell.bench.naive;

import io.swell.shared.protocol.WireMessage;
import java.util.Map;

/**
 * Messages of the simpler ways to report load, with which Swell is compared. All contain the same: how many requests
 * are queued at each handle, and how many it has running on each replica.
 */
public final class NaiveReports {

    private NaiveReports() {}

    /**
     * The load of one handle.
     *
     * @param running running requests by replica
     * @param nanoTime when the load was read, on the machine's monotonic clock
     */
    public record HandleReport(
            String deployment, String handle, int queued, Map<String, Integer> running, long nanoTime)
            implements WireMessage {}

    /**
     * The load of all handles of a process in columns, with each name once per message. Row {@code i} has the elements
     * of {@code replica} and {@code running} from {@code firstReplica[i]} to before {@code firstReplica[i + 1]}.
     */
    public record ColumnarReport(
            String process,
            String[] deployments,
            String[] replicas,
            int[] deployment,
            long[] handle,
            int[] queued,
            int[] firstReplica,
            int[] replica,
            int[] running,
            long nanoTime)
            implements WireMessage {}
}
