package io.swell.service;

/** Implemented by a service's object that can tell whether it still works. Callers cannot call it. */
@FunctionalInterface
public interface HealthCheck {

    /** Called every 10 seconds, and may block. A replica whose check throws three times in a row, or hangs, is replaced. */
    void check() throws Exception;
}
