package io.swell.controller.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeployedSpecsTest {

    private static final AppliedStatus APPLIED = new AppliedStatus(1, 0, AppliedStatus.Trial.NONE, "");

    private final DeploymentConfig search = config("search", 5);
    private final DeployedSpecs specs = new DeployedSpecs(List.of(search), List.of(), Map.of());
    private final ReplicaTemplate template = specs.template(search);
    private final RoutingLimits limits = specs.limits(search, 5);

    @Test
    void equalDeploymentsShareTemplateAndLimits() {
        DeploymentConfig equal = config("suggest", 5);
        specs.put(equal, APPLIED);

        assertThat(specs.template(equal)).isSameAs(template);
        assertThat(specs.limits(equal, 5)).isSameAs(limits);
    }

    @Test
    void valuesOfAReplacedConfigurationAreNotKept() {
        specs.put(config("search", 6), APPLIED);

        assertCreatedAnew();
    }

    @Test
    void valuesOfARemovedDeploymentAreNotKept() {
        specs.remove(search.id());

        assertCreatedAnew();
    }

    private void assertCreatedAnew() {
        assertThat(specs.template(search)).isEqualTo(template).isNotSameAs(template);
        assertThat(specs.limits(search, 5)).isEqualTo(limits).isNotSameAs(limits);
    }

    private static DeploymentConfig config(String name, int maxOngoingRequests) {
        return DeploymentText.read(
                new DeploymentId(name),
                "{\"handler\":\"echo\",\"max-ongoing-requests\":%d}".formatted(maxOngoingRequests));
    }
}
