/** Internal. Measures the live heap and the threads of a JVM. Read {@link io.swell.replica.heap.HeapBook} first. */
@NullMarked
package io.swell.replica.heap;

import org.jspecify.annotations.NullMarked;
