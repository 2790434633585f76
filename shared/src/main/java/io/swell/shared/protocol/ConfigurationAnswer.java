package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;

/**
 * How a deployment is configured now, which may not be what files say.
 *
 * @param configuration as {@link io.swell.shared.config.DeploymentText} has it; empty if nothing of that name is deployed
 */
@InternalApi
public record ConfigurationAnswer(String configuration) implements WireMessage {}
