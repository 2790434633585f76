/** Jobs for workers from a stream of Redis. */
@NullMarked
package io.swell.redis;

import org.jspecify.annotations.NullMarked;
