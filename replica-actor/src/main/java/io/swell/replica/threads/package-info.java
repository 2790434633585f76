/** Internal. The threads on which user code runs. */
@NullMarked
package io.swell.replica.threads;

import org.jspecify.annotations.NullMarked;
