/** The layout of a value's bytes. It knows nothing of classes. Internal. */
@NullMarked
package io.swell.shared.codec.wire;

import org.jspecify.annotations.NullMarked;
