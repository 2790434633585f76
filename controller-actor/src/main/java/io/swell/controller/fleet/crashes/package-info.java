/**
 * Finds the deployment that crashes nodes. Read {@link io.swell.controller.fleet.crashes.CrashSearch} first. The evidence comes from the
 * provider, or from the {@code ReplicaJournal} of the restarted node. Each suspect gets a {@code Restraint}, whose group becomes its
 * {@code Neighbours}. Internal.
 */
@NullMarked
package io.swell.controller.fleet.crashes;

import org.jspecify.annotations.NullMarked;
