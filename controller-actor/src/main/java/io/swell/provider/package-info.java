/** The interface through which Swell starts and ends the nodes of a pool; see docs/pools/providers.md. */
@NullMarked
package io.swell.provider;

import org.jspecify.annotations.NullMarked;
