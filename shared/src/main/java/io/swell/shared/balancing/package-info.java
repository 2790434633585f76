/** Balances calls by the CPU load of nodes. Hosts, handles and the simulator share these rules. Pure. Internal. */
@NullMarked
package io.swell.shared.balancing;

import org.jspecify.annotations.NullMarked;
