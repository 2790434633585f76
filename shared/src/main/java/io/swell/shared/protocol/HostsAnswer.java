package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The controller's list of replica hosts with their offered and used resources, as many as fit into a message.
 *
 * @param hosts in order of address
 * @param last whether there are no others; if there are, ask again for those after the last one
 */
@InternalApi
public record HostsAnswer(List<HostStatus> hosts, boolean last) implements WireMessage {

    /**
     * One host.
     *
     * @param replicas number of replicas that take room on the host, in any phase
     * @param resources offered amounts, by name
     * @param free unused amounts; below 0 if the host offers less than its replicas use
     * @param use as measured; empty until the host has reported it
     */
    public record HostStatus(
            String address,
            int replicas,
            Map<String, Double> resources,
            Map<String, Double> free,
            Optional<HostUse> use) {}
}
