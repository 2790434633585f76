package io.swell.shared.transport;

/** Tracks the messages that are in flight to one other process. */
public final class Peer {

    private final Outlet ordinary;
    private final Outlet large;
    private final Outlet pieces;
    private final SharedFrames frames;
    private final OpenFrames open;

    Peer(Outlet ordinary, Outlet large, Outlet pieces, SharedFrames frames, OpenFrames open) {
        this.ordinary = ordinary;
        this.large = large;
        this.pieces = pieces;
        this.frames = frames;
        this.open = open;
    }

    /** Whether an ordinary message would be sent at once. */
    public boolean hasRoom() {
        return ordinary.hasRoom();
    }

    /** A passage without a message. It is over once the process has answered, so it tries the connections in both directions. */
    public Passage roundTrip() {
        return ordinary.follow(0, () -> {});
    }

    Outlet ordinary() {
        return ordinary;
    }

    Outlet large() {
        return large;
    }

    /** For the steps of transfers that take the ordinary connection. */
    Outlet pieces() {
        return pieces;
    }

    SharedFrames frames() {
        return frames;
    }

    OpenFrames open() {
        return open;
    }
}
