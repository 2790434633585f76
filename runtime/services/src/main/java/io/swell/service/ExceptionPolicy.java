package io.swell.service;

import java.util.OptionalInt;

/**
 * Says which exceptions of a framework are answers in all services, so that no interface needs {@link Expected} for them. Register it with
 * {@code NodeBuilder.exceptions}. It must be thread-safe.
 */
@FunctionalInterface
public interface ExceptionPolicy {

    /**
     * The HTTP status of an exception that is an answer, as with {@link Expected}, which takes precedence.
     *
     * @return from 400 to 499; empty or any other status for a failure
     */
    OptionalInt statusOf(Throwable thrown);
}
