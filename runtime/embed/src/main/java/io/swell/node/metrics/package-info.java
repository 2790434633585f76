/**
 * Internal. The metrics of a process, through Micrometer; docs/reference/metrics.md lists them. Read {@link
 * io.swell.node.metrics.NodeMetrics} first.
 */
@NullMarked
package io.swell.node.metrics;

import org.jspecify.annotations.NullMarked;
