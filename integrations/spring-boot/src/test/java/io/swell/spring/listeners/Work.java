package io.swell.spring.listeners;

/** What the listeners of a {@link TestBroker}'s application do. */
interface Work {

    void run(String message) throws Exception;

    /** The application's error handler got this. */
    default void handled(Throwable failure) {}
}
