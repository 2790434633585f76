package io.swell.shared.protocol.service;

/** A request for one method of a service. */
public interface MethodCall {

    String method();

    /** The method that a request is for; empty for a request to a handler. */
    static String methodOf(Object request) {
        return request instanceof MethodCall call ? call.method() : "";
    }
}
