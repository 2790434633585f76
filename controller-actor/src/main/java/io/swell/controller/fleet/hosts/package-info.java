/**
 * Internal. The hosts, the replicas on them, and which host can take another. Read {@link io.swell.controller.fleet.hosts.Host} and
 * {@link io.swell.controller.fleet.hosts.NodeFilter} first.
 */
@NullMarked
package io.swell.controller.fleet.hosts;

import org.jspecify.annotations.NullMarked;
