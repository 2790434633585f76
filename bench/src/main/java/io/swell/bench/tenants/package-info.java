/** Internal. Thousands of small deployments in real JVMs. */
@NullMarked
package io.swell.bench.tenants;

import org.jspecify.annotations.NullMarked;
