package io.swell.controller.fleet.deployments;

import io.swell.shared.id.DeploymentId;

/**
 * Replicas of a deployment have failed on a host.
 *
 * @param isAcute whether they still do, as far as is known
 * @param isNodesFault whether they have started on another node of its pool meanwhile
 */
public record HostDoubt(DeploymentId deployment, String cause, boolean isAcute, boolean isNodesFault) {}
