package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.example.shop.Shop.Price;

/** Prints one invoice. It does not know whether its reference is a tax actor, a group router or Swell's. */
final class Checkout {

    private Checkout() {}

    static Behavior<Price> create(int invoice, Price net, ActorRef<Tax.Add> tax) {
        return Behaviors.setup(context -> {
            tax.tell(new Tax.Add(net, context.getSelf()));
            return Behaviors.receiveMessage(gross -> {
                System.out.println("invoice " + invoice + ": " + gross.cents() + " cents");
                return Behaviors.stopped();
            });
        });
    }
}
