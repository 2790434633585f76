/**
 * Starts one replica, checks it, drains it and stops it. Read {@code ReplicaActor} first. Internal.
 */
@NullMarked
package io.swell.replica.life;

import org.jspecify.annotations.NullMarked;
