package io.swell.controller.fleet.deployments;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;

/** A question to a host: how many requests do its replicas of a deployment have? Its next report answers it. */
public record Question(ProcessId host, DeploymentId deployment) {}
