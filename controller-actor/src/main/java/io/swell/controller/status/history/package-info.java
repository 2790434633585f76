/**
 * The last hour of every deployment, in steps of 2 s for five minutes and of 20 s before. Read
 * {@link io.swell.controller.status.history.ClusterHistory} first. The two nodes that would take over get copies from the {@code HistoryActor}, which
 * keeps that bulk off the controller's thread. Internal.
 */
@NullMarked
package io.swell.controller.status.history;

import org.jspecify.annotations.NullMarked;
