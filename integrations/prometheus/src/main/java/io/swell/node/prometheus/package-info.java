/** Metrics for Prometheus. Names and meanings are in docs/reference/metrics.md. Internal. */
@NullMarked
package io.swell.node.prometheus;

import org.jspecify.annotations.NullMarked;
