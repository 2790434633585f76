/**
 * Internal. Adds up load reports of processes to the load of deployments. Pure: no Akka, no clock. Read {@link
 * io.swell.controller.load.ClusterLoad} first.
 */
@NullMarked
package io.swell.controller.load;

import org.jspecify.annotations.NullMarked;
