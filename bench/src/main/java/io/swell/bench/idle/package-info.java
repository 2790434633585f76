/** The bench of routers' actors that stay after a surge. Internal. */
@NullMarked
package io.swell.bench.idle;

import org.jspecify.annotations.NullMarked;
