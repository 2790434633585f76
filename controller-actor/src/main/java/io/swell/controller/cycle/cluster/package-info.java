/** Internal. What a cycle needs in a cluster: the state of a term, its timer, and the senders of commands, routes and logs. */
@NullMarked
package io.swell.controller.cycle.cluster;

import org.jspecify.annotations.NullMarked;
