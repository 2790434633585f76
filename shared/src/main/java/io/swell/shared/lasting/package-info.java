/** Internal. What a node keeps when it replaces its actor system. */
@NullMarked
package io.swell.shared.lasting;

import org.jspecify.annotations.NullMarked;
