/**
 * Takes in the load: adds up the reports of all processes, for each deployment. Its subpackages work out what that load means. All are
 * pure. Read {@link io.swell.controller.load.ClusterLoad} first, then {@code account.LoadAccount}. Internal.
 *
 * <p>Load is integrated over time, since samples would miss a request that begins and ends between two reports. Reports hold totals, so a repeated
 * one does no harm. {@code DeploymentLoads} continues each from its arrival, which needs only the controller's clock; the price is a small error when
 * one report travels longer than the others. A missing report can prevent a change of the target, but never cause one.
 */
@NullMarked
package io.swell.controller.load;

import org.jspecify.annotations.NullMarked;
