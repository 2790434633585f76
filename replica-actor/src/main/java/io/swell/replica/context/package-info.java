/**
 * Gives user code the context of its replica and of its request, and measures both. Read {@code ActiveRequest} and {@code RequestGauge} first.
 * Internal.
 */
@NullMarked
package io.swell.replica.context;

import org.jspecify.annotations.NullMarked;
