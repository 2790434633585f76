/**
 * Counts what this process has open at one replica, and how much that may be. Read {@code ReplicaLoad} first. All handles share it. No Akka,
 * no clock. Internal.
 */
@NullMarked
package io.swell.handle.replicas;

import org.jspecify.annotations.NullMarked;
