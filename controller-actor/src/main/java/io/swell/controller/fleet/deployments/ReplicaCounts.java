package io.swell.controller.fleet.deployments;

/**
 * Replicas of one deployment, of all versions.
 *
 * @param starting ordered, not running yet
 * @param running ready and not draining
 * @param draining finishing their requests
 */
public record ReplicaCounts(int starting, int running, int draining) {

    public static final ReplicaCounts NONE = new ReplicaCounts(0, 0, 0);
}
