/** Internal. Starts, drains and stops the replicas of a process, and reports them to the controller. */
@NullMarked
package io.swell.replica.host;

import org.jspecify.annotations.NullMarked;
