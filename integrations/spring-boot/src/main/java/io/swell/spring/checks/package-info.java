/** Internal. Finds at the start what would not work for a deployment bean, and says what to do. */
@NullMarked
package io.swell.spring.checks;

import org.jspecify.annotations.NullMarked;
