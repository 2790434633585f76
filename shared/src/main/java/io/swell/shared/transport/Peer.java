package io.swell.shared.transport;

/** Tracks the messages that are in flight to one other process. */
public final class Peer {

    private final Outlet ordinary;
    private final Outlet large;

    Peer(Outlet ordinary, Outlet large) {
        this.ordinary = ordinary;
        this.large = large;
    }

    /** Whether an ordinary message would be sent at once. */
    public boolean hasRoom() {
        return ordinary.hasRoom();
    }

    Outlet ordinary() {
        return ordinary;
    }

    Outlet large() {
        return large;
    }
}
