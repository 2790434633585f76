/** The interface through which Swell starts and ends the nodes of a pool; see docs/nodes.md. */
@NullMarked
package io.swell.provider;

import org.jspecify.annotations.NullMarked;
