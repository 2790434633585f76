/**
 * Finds the work that an actor has outside of its turns: in stashes, children and timers. Read {@code StashWatch} and {@code ChildMarkers}
 * first, which show that work to {@code ReplicaState}. Internal.
 */
@NullMarked
package io.swell.replica.inspection;

import org.jspecify.annotations.NullMarked;
