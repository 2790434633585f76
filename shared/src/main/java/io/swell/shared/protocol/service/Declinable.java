package io.swell.shared.protocol.service;

/**
 * Marks a request that a replica may turn down with an ordinary response, for example because it lacks the method. The handle then
 * tries other replicas.
 */
public interface Declinable {

    /** Whether user code has not run, and a replica with another version of the code may accept the request. */
    boolean isDeclinedBy(Object response);
}
