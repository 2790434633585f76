package io.swell.shared.protocol;

import io.swell.shared.id.DeploymentId;
import java.util.List;

/** The deployments of a {@link ControllerCommand.FindRemoved} that do not exist. */
public record RemovedAnswer(List<DeploymentId> deployments) implements WireMessage {}
