/** Finds the nodes that do not answer this JVM, so that it sends them no calls. Internal. */
@org.jspecify.annotations.NullMarked
package io.swell.shared.probes;
