package io.swell.shared.protocol;

/**
 * Has a message written by {@link PackedCallSerializer}, since Akka chooses serializers by class. The receiver gets the message itself.
 *
 * @param message a {@link ReplicaCommand.Execute} or a {@link HandleCommand.RequestCompleted}
 */
public record PackedCall(WireMessage message) {}
