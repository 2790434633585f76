/**
 * The hosts, the replicas on them, and which host can take another. Read {@link io.swell.controller.fleet.hosts.Host} and
 * {@code NodeFilter} first. If no host passes the filters, the status gives the objection to the one that came closest. The replicas of an absent
 * host no longer count, so others start, but they keep their routes. If it returns, they count again and the surplus drains. Internal.
 */
@NullMarked
package io.swell.controller.fleet.hosts;

import org.jspecify.annotations.NullMarked;
