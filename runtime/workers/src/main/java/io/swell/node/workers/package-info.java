/** Internal. Registers workers, reads backlogs and resizes scale targets. */
@NullMarked
package io.swell.node.workers;

import org.jspecify.annotations.NullMarked;
