/** The node providers {@code processes} and {@code command}. Their settings are in docs/pools/providers.md. Internal. */
@NullMarked
package io.swell.node.providers;

import org.jspecify.annotations.NullMarked;
