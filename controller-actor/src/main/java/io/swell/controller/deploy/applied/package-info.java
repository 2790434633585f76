/**
 * Configurations that operators applied. Pure. Read {@link io.swell.controller.deploy.applied.AppliedDeployments} first, then
 * {@code ChangeJudge}. Each may have 16 KiB, and they are spread over 64 maps of 100 KiB. Of removed deployments that no file declares, the latest
 * 1,000 are remembered. Internal.
 */
@NullMarked
package io.swell.controller.deploy.applied;

import org.jspecify.annotations.NullMarked;
