package io.swell.shared.transport;

/** A message that waits until it can be sent to its process. Compared by identity. */
final class Unsent {

    private final Outlet outlet;
    private final int bytes;
    private final Runnable message;
    private final Runnable whenSent;

    Unsent(Outlet outlet, int bytes, Runnable message, Runnable whenSent) {
        this.outlet = outlet;
        this.bytes = bytes;
        this.message = message;
        this.whenSent = whenSent;
    }

    /** Whether it still waited; it is never sent then. */
    boolean withdraw() {
        return outlet.withdraw(this);
    }

    int bytes() {
        return bytes;
    }

    Runnable message() {
        return message;
    }

    Runnable whenSent() {
        return whenSent;
    }
}
