/** Tells Swell how to send types that it cannot send by their fields, such as those of a library. */
@NullMarked
package io.swell.value;

import org.jspecify.annotations.NullMarked;
