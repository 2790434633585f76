package io.swell.replica.running;

import io.swell.replica.RequestHandler;

/** A handler that calls the methods of a service's object. It gets calls in JSON as they are, and converts them itself. */
public interface MethodHandler extends RequestHandler<Object, Object> {

    /** The application's object. */
    Object service();

    /** Whether {@link #check} checks anything. */
    boolean hasCheck();
}
