package io.swell.node.management.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.input.NearestKey;
import io.swell.shared.protocol.NodesStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All deployments.
 *
 * @param deployments in order of name
 * @param differingNodes addresses of nodes that declare other deployments than the node of the controller; absent for none
 * @param nodes absent without node pools
 * @param indispensableNodes in a cluster of two, the addresses of nodes whose crash ends the other one too; otherwise absent
 * @param unknownDeployments names that routers or handles send to, and that no deployment has; absent for none
 * @param onlyController in a cluster of several nodes, the address of the only one with the role {@code controller}; otherwise absent
 */
public record DeploymentsView(
        List<DeploymentView> deployments,
        @JsonInclude(Include.NON_EMPTY) List<String> differingNodes,
        @JsonInclude(Include.NON_NULL) @Nullable NodesStatus nodes,
        @JsonInclude(Include.NON_EMPTY) List<String> indispensableNodes,
        @JsonInclude(Include.NON_EMPTY) List<String> unknownDeployments,
        @JsonInclude(Include.NON_NULL) @Nullable String onlyController) {

    public DeploymentsView {
        Objects.requireNonNull(deployments); // absent if other software answers at that port
        differingNodes = Objects.requireNonNullElse(differingNodes, List.of());
        indispensableNodes = Objects.requireNonNullElse(indispensableNodes, List.of());
        unknownDeployments = Objects.requireNonNullElse(unknownDeployments, List.of());
    }

    /** For each unknown deployment, the trouble and what to do. */
    public List<String> unknownSentences() {
        List<String> known = deployments.stream().map(DeploymentView::name).toList();
        return unknownDeployments.stream()
                .map(name -> name + " is not deployed, but a router or handle sends to it: correct the name"
                        + NearestKey.near(name, known).map(" to "::concat).orElse("")
                        + ", or add it to swell.deployments")
                .toList();
    }
}
