/** The threads on which user code runs. Each deployment has a pool, which borrows {@code SharedThreads}. Internal. */
@NullMarked
package io.swell.replica.threads;

import org.jspecify.annotations.NullMarked;
