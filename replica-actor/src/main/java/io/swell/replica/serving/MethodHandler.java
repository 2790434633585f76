package io.swell.replica.serving;

import io.swell.replica.RequestHandler;
import java.util.concurrent.Executor;

/** A handler that calls the methods of a service's object. It gets calls in JSON as they are, and converts them itself. */
public interface MethodHandler extends RequestHandler<Object, Object> {

    /** The application's object. */
    Object service();

    /** Runs the code of its streams, which may block for as long as they last. */
    Executor streamThreads();

    /** Whether {@link #check} checks anything. */
    boolean hasCheck();
}
