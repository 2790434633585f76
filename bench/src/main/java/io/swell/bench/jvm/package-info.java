/** Starts, controls and measures the JVMs of a bench. Read {@link io.swell.bench.jvm.ChildJvm} first. Internal. */
@NullMarked
package io.swell.bench.jvm;

import org.jspecify.annotations.NullMarked;
