package io.swell.service;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * Says how the exceptions of a framework reach the callers of all services, so that no interface has to declare them. Register it with
 * {@code NodeBuilder.exceptions}, at callers and replicas. It must be thread-safe.
 */
public interface ExceptionPolicy {

    /**
     * Finds a class that a client throws in place of a {@code RequestFailure}, as if each method declared it. An exception arrives as
     * the nearest of its classes that is found. General classes such as {@code RuntimeException} do not stand for their subclasses.
     *
     * @param className may come from another process, so look it up among known classes instead of loading it
     */
    Optional<Class<? extends Throwable>> rethrown(String className);

    /**
     * The HTTP status of an exception that is an answer, as with {@link Expected}, which takes precedence.
     *
     * @return from 400 to 499; empty or any other status for a failure
     */
    default OptionalInt statusOf(Throwable thrown) {
        return OptionalInt.empty();
    }
}
