package io.swell.shared.protocol;

import java.util.List;

/**
 * The deployments that have called this one in the last hour, and those that it has called. Each list has the 20 busiest.
 *
 * @param waitsFor the deployment for which its requests have lately waited most, perhaps through others; empty for none
 */
public record ChainStatus(List<Edge> callers, List<Edge> callees, String waitsFor) {

    /**
     * A caller or callee.
     *
     * @param callsPerSecond the mean of about the last 20 s
     */
    public record Edge(String deployment, double callsPerSecond) {}
}
