/** Workers that take jobs from a queue, and things outside of Swell that it resizes. See docs/workers/workers.md. */
@NullMarked
package io.swell.worker;

import org.jspecify.annotations.NullMarked;
