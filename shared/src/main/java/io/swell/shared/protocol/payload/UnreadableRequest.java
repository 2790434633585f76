package io.swell.shared.protocol.payload;

import java.io.NotSerializableException;

/** A request that its replica cannot decode or has no use for, so that user code has not run. */
public final class UnreadableRequest extends Exception {

    private static final long serialVersionUID = 1L;

    public UnreadableRequest(String why) {
        super(why);
    }

    public UnreadableRequest(NotSerializableException cause) {
        super(cause.getMessage(), cause);
    }
}
