/** What a cycle needs in a cluster: its timer, and the senders of orders, routes and logs. Read {@code ControllerState} first. Internal. */
@NullMarked
package io.swell.controller.cycle.cluster;

import org.jspecify.annotations.NullMarked;
