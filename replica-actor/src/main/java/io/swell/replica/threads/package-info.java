/** Internal. The threads on which user code runs. {@code CachedThreads} ends those of an idle deployment. */
@NullMarked
package io.swell.replica.threads;

import org.jspecify.annotations.NullMarked;
