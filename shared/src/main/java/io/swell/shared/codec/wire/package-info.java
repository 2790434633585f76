/** Internal. The two layouts of a value's bytes: the compact one, and the CBOR of version 0.4. They know nothing of classes. */
@NullMarked
package io.swell.shared.codec.wire;

import org.jspecify.annotations.NullMarked;
