/** Tracks which machines each pool has, and which of them must go. Read {@code Pool} first. Internal. */
@NullMarked
package io.swell.controller.nodes.machines;

import org.jspecify.annotations.NullMarked;
