package io.swell.controller.cycle.cluster;

import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.ReceiveBuilder;
import io.swell.shared.protocol.ControllerCommand;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/** Lets a part of the controller add its messages to the actor's {@link ReceiveBuilder}. A handler gets the time in microseconds. */
public record MessageCases(ReceiveBuilder<ControllerCommand> receive, LongSupplier nowMicros, Runnable cycleSoon) {

    /** A message that changes nothing. */
    public <M extends ControllerCommand> MessageCases onQuestion(Class<M> type, ObjLongConsumer<M> handler) {
        receive.onMessage(type, message -> {
            handler.accept(message, nowMicros.getAsLong());
            return Behaviors.same();
        });
        return this;
    }

    /** A message that a cycle must follow. */
    public <M extends ControllerCommand> MessageCases onChange(Class<M> type, ObjLongConsumer<M> handler) {
        receive.onMessage(type, message -> {
            handler.accept(message, nowMicros.getAsLong());
            cycleSoon.run();
            return Behaviors.same();
        });
        return this;
    }
}
