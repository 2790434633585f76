/** Finds at the start what would not work for a deployment bean, and says what to do. Internal. */
@NullMarked
package io.swell.spring.checks;

import org.jspecify.annotations.NullMarked;
