/** Internal. Health checks of a process, for its supervisor and for load balancers. */
@NullMarked
package io.swell.node.health;

import org.jspecify.annotations.NullMarked;
