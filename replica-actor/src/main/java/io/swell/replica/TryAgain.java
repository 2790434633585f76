package io.swell.replica;

/**
 * Declines a request that another replica may be able to serve, for instance while an index is loading. A handler throws it, or
 * fails its stage with it, <b>before the request has had any effect</b>: the request goes to another replica even if it is not
 * idempotent. It is not logged and has no stack trace.
 */
public final class TryAgain extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Declines a request.
     *
     * @param reason for the caller, if no other replica takes the request
     */
    public TryAgain(String reason) {
        super(reason, null, false, false);
    }
}
