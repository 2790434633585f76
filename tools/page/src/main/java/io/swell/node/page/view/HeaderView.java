package io.swell.node.page.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data in the live page's header: how fresh it is, and the cluster in a few numbers. Times are milliseconds since 1970.
 *
 * @param at when the node received the data; 0 if it has none
 * @param away why the data is old; null while the controller answers
 * @param cluster null where only one deployment was asked for
 */
public record HeaderView(
        long at,
        @Nullable String away,
        Controller controller,
        @Nullable Cluster cluster) {

    /** Of a node to which no controller has answered yet. */
    public static final HeaderView WITHOUT_DATA = new HeaderView(0, null, new Controller("", 0), null);

    /**
     * Where the controller runs.
     *
     * @param since start of its term; 0 if unknown
     */
    public record Controller(String address, long since) {}

    /**
     * All deployments together.
     *
     * @param since start of the history
     * @param deployments how many there are
     * @param attention how many of them need attention, see {@link RowView#needsAttention}
     * @param rate requests per second, over the last seconds
     * @param late requests that waited too long or failed in the last five minutes, as a share of all; null without
     *     requests
     * @param running replicas that take requests
     * @param target replicas that there should be
     * @param replicaSeconds replicas starting, running or draining over the last hour
     * @param poolTroubles why node pools do not get or lose the nodes that they should
     * @param onlyServers whether all replicas are nodes
     */
    public record Cluster(
            long since,
            int deployments,
            int attention,
            double rate,
            @Nullable Double late,
            int running,
            int target,
            double replicaSeconds,
            int nodes,
            List<String> poolTroubles,
            boolean onlyServers) {}

    /** The same data, marked as old. */
    public HeaderView away(String why) {
        return new HeaderView(at, why, controller, cluster);
    }
}
