/** JVMs with real handles and real replicas. Read {@link io.swell.bench.worker.CallNode} first. Internal. */
@NullMarked
package io.swell.bench.worker;

import org.jspecify.annotations.NullMarked;
