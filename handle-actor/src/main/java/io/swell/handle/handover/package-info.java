/**
 * Takes over the backlog of a node that stops, in place of its routers. Read {@code BacklogTakers} first. Internal.
 */
@NullMarked
package io.swell.handle.handover;

import org.jspecify.annotations.NullMarked;
