/** The parts of Jackson that Swell needs, but keeps off an application's class path. Internal. */
@NullMarked
package io.swell.shared.jackson;

import org.jspecify.annotations.NullMarked;
