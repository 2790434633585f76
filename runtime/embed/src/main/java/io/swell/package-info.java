/** The API for programs that embed Swell: {@link io.swell.Swell}. */
@NullMarked
package io.swell;

import org.jspecify.annotations.NullMarked;
