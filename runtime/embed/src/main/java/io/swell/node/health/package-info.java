/** Health checks of a process, for its supervisor and for load balancers. Internal. */
@NullMarked
package io.swell.node.health;

import org.jspecify.annotations.NullMarked;
