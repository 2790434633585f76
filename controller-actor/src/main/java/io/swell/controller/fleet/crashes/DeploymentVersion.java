package io.swell.controller.fleet.crashes;

import io.swell.shared.id.DeploymentId;

/** One version of one deployment. A crash counts against this, so a changed configuration begins with a clean record. */
public record DeploymentVersion(DeploymentId deployment, String version) implements Comparable<DeploymentVersion> {

    @Override
    public int compareTo(DeploymentVersion other) {
        int order = deployment.compareTo(other.deployment);
        return order != 0 ? order : version.compareTo(other.version);
    }
}
