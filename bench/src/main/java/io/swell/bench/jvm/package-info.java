/** Internal. Starts, controls and measures the JVMs of a bench. Read {@link io.swell.bench.jvm.ChildJvm} first. */
@NullMarked
package io.swell.bench.jvm;

import org.jspecify.annotations.NullMarked;
