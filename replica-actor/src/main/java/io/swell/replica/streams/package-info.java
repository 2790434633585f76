/** Converts between publishers and code that writes or reads a stream in a loop. Internal. */
@NullMarked
package io.swell.replica.streams;

import org.jspecify.annotations.NullMarked;
