package com.example.carts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;

/** Has no state, so any pricer can take any message. */
final class Pricer {

    record GetPrice(String item, ActorRef<Price> replyTo) implements Message {}

    record Price(String item, long cents) implements Message {}

    static final ServiceKey<GetPrice> KEY = ServiceKey.create(GetPrice.class, "pricers");

    static Behavior<GetPrice> create() {
        return Behaviors.receiveMessage(get -> {
            Thread.sleep(200); // in place of a computation, so that several pods fit on a laptop
            get.replyTo().tell(new Price(get.item(), 100L * get.item().length()));
            return Behaviors.same();
        });
    }
}
