/**
 * Writes users' values as bytes and reads them, by one rule: a value arrives whole, or is refused with the field and the
 * cure. {@link io.swell.shared.codec.ValueCodecs} chooses a codec for each class. The same codecs answer whether a type can be
 * sent, whether a value can, and send it. Internal.
 */
@NullMarked
package io.swell.shared.codec;

import org.jspecify.annotations.NullMarked;
