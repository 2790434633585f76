/**
 * The metrics of a process, through Micrometer; docs/reference/metrics.md lists them. Read {@link io.swell.node.metrics.NodeMetrics} first. Internal.
 *
 * <p>A removed deployment's metrics stay for one more scrape, or while its replicas on the node drain. A node that was not scraped for five minutes
 * does not wait for a scrape, and in a program's own registry they stay for 20 s.
 */
@NullMarked
package io.swell.node.metrics;

import org.jspecify.annotations.NullMarked;
