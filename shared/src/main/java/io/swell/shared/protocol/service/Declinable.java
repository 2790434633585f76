package io.swell.shared.protocol.service;

/** A request that a replica can turn down with an ordinary response. The handle then tries other replicas. */
public interface Declinable {

    /** Whether user code has not run, and a replica with another version of the code may accept the request. */
    boolean isDeclinedBy(Object response);
}
