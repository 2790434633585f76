/**
 * How a node learns that it can forget a deployment. Read {@link io.swell.shared.removal.RemovedDeployments} first. It asks the controller
 * whether a deployment is gone or merely at zero, and then tells the host, the directory, the metrics and the {@code RequestBook}. The deployment's
 * dispatcher has already ended with its last replica on the node. Internal.
 */
@NullMarked
package io.swell.shared.removal;

import org.jspecify.annotations.NullMarked;
