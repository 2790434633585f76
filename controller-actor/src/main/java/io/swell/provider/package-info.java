/** The interface through which Swell starts and ends the nodes of a pool; see docs/providers.md. */
@NullMarked
package io.swell.provider;

import org.jspecify.annotations.NullMarked;
