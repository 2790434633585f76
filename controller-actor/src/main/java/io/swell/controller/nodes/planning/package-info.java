/** Internal. Plans where replicas fit, and so which nodes are added and removed. Read {@code Layout} first, then {@code Removals}. */
@NullMarked
package io.swell.controller.nodes.planning;

import org.jspecify.annotations.NullMarked;
