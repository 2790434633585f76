/** Benches of services: their values, and their calls over HTTP. Internal. */
@NullMarked
package io.swell.bench.services;

import org.jspecify.annotations.NullMarked;
