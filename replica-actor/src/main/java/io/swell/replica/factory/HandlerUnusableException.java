package io.swell.replica.factory;

import io.swell.shared.text.Failures;

/** A deployment's handler cannot be created. The message is for the author of the configuration. */
public final class HandlerUnusableException extends Exception {

    private static final long serialVersionUID = 1L;

    public HandlerUnusableException(String message) {
        super(message);
    }

    public HandlerUnusableException(String message, Throwable cause) {
        super(message + ": " + Failures.rootCause(cause), cause);
    }
}
