/**
 * Internal. Stops a node without cutting off its calls and jobs. Read {@link io.swell.node.shutdown.ShutdownPhases} first, then {@link
 * io.swell.node.shutdown.Leaving}.
 */
@NullMarked
package io.swell.node.shutdown;

import org.jspecify.annotations.NullMarked;
