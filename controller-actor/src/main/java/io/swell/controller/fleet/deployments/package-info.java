/** What each deployment should have, and what its replicas have done. Read {@code DeploymentState} first. Internal. */
@NullMarked
package io.swell.controller.fleet.deployments;

import org.jspecify.annotations.NullMarked;
