package io.swell.controller.fleet.hosts;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import org.jspecify.annotations.Nullable;

/**
 * What a node must have to run a replica.
 *
 * @param version of its template, which many deployments may share
 * @param registered the deployment whose handler the node must have registered; null if the template names a class
 */
public record Code(String version, @Nullable DeploymentId registered) {

    /** What no node lacks. */
    public static final Code ANY = new Code("", null);

    public boolean isMissingIn(RegisteredHandlers handlers) {
        return registered != null && !handlers.has(registered);
    }
}
