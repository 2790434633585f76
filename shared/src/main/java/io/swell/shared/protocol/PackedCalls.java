package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests for one replica, or responses for one handle, that {@link PackedCallSerializer} writes into one frame. It takes further ones
 * for as long as it waits in Akka's outbound queue. Thread-safe.
 */
@InternalApi
public final class PackedCalls {

    /** What the receiver gets of a frame with several messages. A single message arrives as itself. */
    public record Arrived(List<WireMessage> messages) implements ReplicaCommand.Local, HandleCommand.Local {}

    private final boolean hasRequests;
    private final List<WireMessage> messages = new ArrayList<>();
    private long freeBytes;

    /** A frame with one {@link ReplicaCommand.Execute} or {@link HandleCommand.RequestCompleted}, and so much room for others. */
    public PackedCalls(WireMessage first, long freeBytes) {
        this.hasRequests = first instanceof ReplicaCommand.Execute;
        this.freeBytes = freeBytes;
        messages.add(first);
    }

    /** Returns false if the frame is full or has been written. */
    public synchronized boolean add(WireMessage next, long bytes) {
        if (bytes > freeBytes) {
            return false;
        }
        freeBytes -= bytes;
        return messages.add(next);
    }

    boolean hasRequests() {
        return hasRequests;
    }

    /** Takes no more messages, and returns those that it has. */
    synchronized List<WireMessage> close() {
        freeBytes = -1;
        return messages;
    }
}
