/**
 * Benches. Each answers one question about speed, memory or the quality of decisions. Most start real JVMs and measure
 * their CPU time. Read {@code bench/README.md} first. Internal.
 */
@NullMarked
package io.swell.bench;

import org.jspecify.annotations.NullMarked;
