package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import java.util.List;

/** The controller's answer to {@link ControllerCommand.FindRemoved}: those of the named deployments that do not exist. */
@InternalApi
public record RemovedAnswer(List<DeploymentId> deployments) implements WireMessage {}
