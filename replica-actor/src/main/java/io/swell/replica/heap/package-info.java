/**
 * Measures the live heap and the threads of a JVM. Read {@link io.swell.replica.heap.HeapBook} first. It measures each start of unknown
 * size, and the controller's {@code TrackRecord} adds the result to what the deployment's replicas reserve. Internal.
 */
@NullMarked
package io.swell.replica.heap;

import org.jspecify.annotations.NullMarked;
