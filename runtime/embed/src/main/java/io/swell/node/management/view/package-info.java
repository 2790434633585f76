/**
 * The messages of the HTTP endpoint, as records that are written as JSON; commands read the same records. Pure: no
 * clock, no Akka. Read {@link io.swell.node.management.view.DeploymentView} first. Internal.
 */
@NullMarked
package io.swell.node.management.view;

import org.jspecify.annotations.NullMarked;
