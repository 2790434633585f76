/** Internal. Adds, changes and removes deployments while the cluster runs, at once or as a canary. */
@NullMarked
package io.swell.controller.deploy;

import org.jspecify.annotations.NullMarked;
