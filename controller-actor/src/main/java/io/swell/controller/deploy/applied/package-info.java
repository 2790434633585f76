/**
 * Configurations that operators applied while the cluster runs. Pure. Read {@link io.swell.controller.applied.AppliedDeployments}
 * first: which configuration counts. {@link io.swell.controller.applied.ChangeJudge} then checks each change of it.
 */
@NullMarked
package io.swell.controller.applied;

import org.jspecify.annotations.NullMarked;
