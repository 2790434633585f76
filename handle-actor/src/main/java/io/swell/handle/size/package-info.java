/**
 * Estimates the heap that a request takes. Read {@code RequestSize} first. Internal.
 */
@NullMarked
package io.swell.handle.size;

import org.jspecify.annotations.NullMarked;
