/** Internal. Finds the cheapest cure for each cause of waits, and the evidence for it. */
@NullMarked
package io.swell.controller.status.cure;

import org.jspecify.annotations.NullMarked;
