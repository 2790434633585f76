/** Internal. Takes in members and reports, and acknowledges them. */
@NullMarked
package io.swell.controller.cycle.intake;

import org.jspecify.annotations.NullMarked;
