/**
 * Chooses the replica for a call or a message, by what this process knows of all replicas. Read {@code ReplicaPicker} first. No Akka, no
 * clock. Internal.
 */
@NullMarked
package io.swell.handle.choice;

import org.jspecify.annotations.NullMarked;
