/**
 * Internal. The last hour of every deployment, in bounded memory. Imports nothing of Akka. Read
 * {@link io.swell.controller.status.history.ClusterHistory} first.
 */
@NullMarked
package io.swell.controller.status.history;

import org.jspecify.annotations.NullMarked;
