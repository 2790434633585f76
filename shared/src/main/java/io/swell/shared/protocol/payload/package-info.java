/** Encodes users' requests and responses, and decides which classes may be decoded. Internal. */
@NullMarked
package io.swell.shared.protocol.payload;

import org.jspecify.annotations.NullMarked;
