/** Internal. One replica: creates its handler, passes requests to it, and sends the answers. */
@NullMarked
package io.swell.replica.running;

import org.jspecify.annotations.NullMarked;
