/**
 * Sends operators' requests to a node over HTTP, and formats the answers. No Akka. Read {@link
 * io.swell.cli.operate.NodeConnection} first. Internal.
 */
@NullMarked
package io.swell.cli.operate;

import org.jspecify.annotations.NullMarked;
