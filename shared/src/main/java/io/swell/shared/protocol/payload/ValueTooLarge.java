package io.swell.shared.protocol.payload;

import java.io.NotSerializableException;

/** Ends the encoding of a value as soon as it exceeds {@code swell.values.max-size}. */
public final class ValueTooLarge extends NotSerializableException {

    private static final long serialVersionUID = 1L;

    ValueTooLarge(String why) {
        super(why);
    }
}
