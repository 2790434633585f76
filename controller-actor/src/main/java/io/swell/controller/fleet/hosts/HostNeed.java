package io.swell.controller.fleet.hosts;

import io.swell.controller.fleet.crashes.Restraint.Sharing;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import java.util.Set;

/**
 * What one new replica asks of a host.
 *
 * @param declared resources that it may use
 * @param reserved resources that must be free now
 * @param sharing whom it may join beside its own neighbours
 */
public record HostNeed(
        DeploymentId deployment,
        Code code,
        ResourceAmounts declared,
        ResourceAmounts reserved,
        Neighbours neighbours,
        Sharing sharing,
        Set<NodeFilter> waived)
        implements NodeFilter.Need {

    @Override
    public boolean waives(NodeFilter filter) {
        return waived.contains(filter);
    }

    public HostNeed relaxed(ResourceAmounts less, Sharing withWhom) {
        return new HostNeed(deployment, code, declared, less, neighbours, withWhom, waived);
    }
}
