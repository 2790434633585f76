/**
 * Internal. Configurations that operators applied while the cluster runs. Pure. Read {@link io.swell.controller.deploy.applied.AppliedDeployments}
 * first: which configuration counts. {@link io.swell.controller.deploy.applied.ChangeJudge} then checks each change of it.
 */
@NullMarked
package io.swell.controller.deploy.applied;

import org.jspecify.annotations.NullMarked;
