package io.swell.handle.directory;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand;

/** The controller has acknowledged the counts of this deployment's canary, so the canary goes on. */
public record CanaryWatched(DeploymentId deployment) implements DirectoryCommand.Local {}
