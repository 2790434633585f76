package io.swell.cli.demo;

import io.swell.shared.id.DeploymentId;

/**
 * A change of the target.
 *
 * @param atMillis wall time of the controller, milliseconds since 1970
 * @param reason the controller's reason
 */
record ScaleEvent(DeploymentId deployment, long atMillis, int before, int after, String reason) {

    boolean isUp() {
        return after > before;
    }
}
