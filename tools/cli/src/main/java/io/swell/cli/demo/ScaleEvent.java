package io.swell.cli.demo;

/**
 * A change of a deployment's target, or of the number of nodes.
 *
 * @param subject the deployment's name, or {@code nodes}
 * @param atMillis wall time of the controller, milliseconds since 1970
 * @param reason the controller's reason
 */
record ScaleEvent(String subject, long atMillis, int before, int after, String reason) {

    boolean isUp() {
        return after > before;
    }
}
