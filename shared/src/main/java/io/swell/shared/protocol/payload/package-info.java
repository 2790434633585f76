/** Internal. Encodes users' requests and responses, and decides which classes may be decoded. */
@NullMarked
package io.swell.shared.protocol.payload;

import org.jspecify.annotations.NullMarked;
