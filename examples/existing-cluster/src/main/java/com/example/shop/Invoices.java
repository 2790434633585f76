package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

/** The service's own cluster singleton, which numbers invoices. It does not use Swell. */
final class Invoices {

    /** Bound to a serializer in {@code application.conf}. */
    interface Message {}

    record NextNumber(ActorRef<Integer> replyTo) implements Message {}

    private Invoices() {}

    static Behavior<NextNumber> from(int number) {
        return Behaviors.receiveMessage(next -> {
            next.replyTo().tell(number);
            return from(number + 1);
        });
    }
}
