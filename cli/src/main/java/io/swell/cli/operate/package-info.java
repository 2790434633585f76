/**
 * Sends operators' requests to a node over HTTP, and formats the answers. No Akka. Read {@link
 * io.swell.node.operate.Operate} first.
 */
@NullMarked
package io.swell.node.operate;

import org.jspecify.annotations.NullMarked;
