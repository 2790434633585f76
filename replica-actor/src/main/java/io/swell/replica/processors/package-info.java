/**
 * Internal. Measures the processors that a host and its deployments use, and limits deployments that crowd them. Read {@link
 * io.swell.replica.processors.ProcessorGuard} first.
 */
@NullMarked
package io.swell.replica.processors;

import org.jspecify.annotations.NullMarked;
