/** Benches of a service between two JVMs: its streams, and its calls with keys. Internal. */
@NullMarked
package io.swell.bench.services;

import org.jspecify.annotations.NullMarked;
