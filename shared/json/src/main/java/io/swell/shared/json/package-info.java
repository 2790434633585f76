/** Reads and writes JSON for callers outside of the cluster, and describes it by schemas and examples. Internal. */
@NullMarked
package io.swell.shared.json;

import org.jspecify.annotations.NullMarked;
