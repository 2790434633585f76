/** The step of the build that turns Swell's sources into those for Apache Pekko. Internal. */
@NullMarked
package io.swell.pekko;

import org.jspecify.annotations.NullMarked;
