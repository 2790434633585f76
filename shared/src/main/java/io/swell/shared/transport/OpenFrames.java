package io.swell.shared.transport;

import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.payload.WireFormat;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets a request or response share the frame of the one before it, if that is for the same actor and Artery has not written it yet. Artery's
 * work for each frame is the largest cost of a call. Nothing waits for company, and each actor gets its messages in order.
 *
 * <p>One for each other process. Thread-safe.
 */
final class OpenFrames {

    /** Artery does not say when it has lost a frame with its connection. Only the messages of this time can be lost with it. */
    private static final long OPEN_NANOS = 1_000_000;

    private long frameBytes;
    private Map<ActorRef<?>, PackedCalls> latest = new HashMap<>();
    private long openedNanos;

    /** @param frameBytes what the messages of one frame may take together */
    OpenFrames(long frameBytes) {
        this.frameBytes = frameBytes;
    }

    /** Applies to the frames that are opened from now on. */
    synchronized void resize(long bytes) {
        frameBytes = bytes;
    }

    /** @param bytes that the message takes at most */
    synchronized <T> void send(T message, long bytes, ActorRef<T> receiver, long nowNanos) {
        if (latest.isEmpty() || nowNanos - openedNanos > OPEN_NANOS) {
            latest = new HashMap<>();
            openedNanos = nowNanos;
        }
        if (!isPacked(message)) {
            latest.remove(receiver);
            receiver.tell(message);
            return;
        }
        PackedCalls open = latest.get(receiver);
        if (open == null || !open.add((WireMessage) message, bytes)) {
            PackedCalls next = new PackedCalls((WireMessage) message, frameBytes - bytes);
            latest.put(receiver, next);
            receiver.<Object>unsafeUpcast().tell(next);
        }
    }

    private static boolean isPacked(Object message) {
        return (message instanceof Execute execute && execute.request().format() == WireFormat.PACKED)
                || (message instanceof RequestCompleted completed
                        && completed.response().format() == WireFormat.PACKED);
    }
}
