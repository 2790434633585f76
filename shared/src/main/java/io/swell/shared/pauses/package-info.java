/** Watches the garbage collector of this JVM, whose pauses are waits of its requests. Internal. */
@org.jspecify.annotations.NullMarked
package io.swell.shared.pauses;
