package io.swell.shared.transport;

import akka.actor.WrappedMessage;

/**
 * A reply on the ordinary connection. {@link ReplySerializer} adds it to a counter of the {@link ArrivedReplies}, and reads it as the
 * reply itself.
 *
 * @param message an {@link EncodedReply}, a {@link ReplyTicket}, or a reply for Akka's serializers
 */
public record CountedReply(long counter, Object message) implements WrappedMessage {

    /**
     * Asks for the value of a counter.
     *
     * @param incarnation of the process that is asked, since a later one at its address has counted nothing
     */
    public record Question(long counter, long incarnation) {}
}
