/** What Swell adds to a program that replaces its pools: threads, time to start and end, and CPU time. Internal. */
@NullMarked
package io.swell.bench.guest;

import org.jspecify.annotations.NullMarked;
