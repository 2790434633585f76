package io.swell.shared.transport;

/** Tracks the messages that are in flight to one other process. */
public final class Peer {

    private final Outlet ordinary;
    private final Outlet large;
    private final OpenFrames frames;

    Peer(Outlet ordinary, Outlet large, OpenFrames frames) {
        this.ordinary = ordinary;
        this.large = large;
        this.frames = frames;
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

    OpenFrames frames() {
        return frames;
    }
}
