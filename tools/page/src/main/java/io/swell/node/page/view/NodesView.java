package io.swell.node.page.view;

import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the cluster, in order of address.
 *
 * @param pools null without node pools, or if no controller answers
 * @param indispensable addresses of the nodes whose crash ends all others
 */
public record NodesView(
        HeaderView header, List<NodeView> nodes, @Nullable NodesStatus pools, List<String> indispensable) {

    /**
     * One node.
     *
     * @param state {@code up}, or else the state that the cluster or the controller reports
     * @param controls whether the controller runs there
     * @param serves whether the node answered this request
     * @param reportAge seconds since its last load report; null if none has come
     * @param replicas that use its resources; null if it hosts none, or if no controller answers
     * @param deployments names of those with replicas on this node
     * @param use as measured; null if the node has not reported any
     */
    public record NodeView(
            String address,
            String state,
            List<String> roles,
            boolean controls,
            boolean serves,
            @Nullable Double reportAge,
            @Nullable Integer replicas,
            List<Room> room,
            List<String> deployments,
            @Nullable HostUse use) {

        public static final String UP = "up";
    }

    /** Use of one resource, such as {@code cpu}. */
    public record Room(String resource, double used, double all) {}
}
