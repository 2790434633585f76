package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;

/** A message that may be sent to another JVM, as CBOR. Sending any other message fails. */
@InternalApi
public interface WireMessage {}
