package io.swell.replica.running;

/** A deployment's handler cannot be created. The message is for the author of the configuration. */
final class HandlerUnusableException extends Exception {

    private static final long serialVersionUID = 1L;

    HandlerUnusableException(String message) {
        super(message);
    }

    HandlerUnusableException(String message, Throwable cause) {
        super(message + ": " + Failures.rootCause(cause), cause);
    }
}
