/** Plans where replicas fit, and so which nodes are added and removed. Read {@code Layout} first, then {@code Removals}. Internal. */
@NullMarked
package io.swell.controller.nodes.planning;

import org.jspecify.annotations.NullMarked;
