package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.example.shop.Shop.Price;
import io.swell.Swell;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import java.time.Duration;

/** An actor that prints one invoice. It gets the price from the deployment tax, through a handle that is its child. */
final class Checkout {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Total(String text) {}

    static Behavior<Total> create(int invoice, Price net) {
        return Behaviors.setup(context -> {
            Swell swell = Swell.get(context.getSystem());
            ActorRef<ActorHandle<Price, Price>> tax =
                    context.spawn(swell.handleBehavior("tax", Price.class, Price.class), "tax");

            CallOptions options = CallOptions.idempotent().withTimeout(TIMEOUT);
            context.askWithStatus(
                    Price.class,
                    tax,
                    TIMEOUT.plusSeconds(1),
                    replyTo -> new ActorHandle.Call<>(net, options, replyTo),
                    (gross, failure) -> new Total(failure == null ? gross.cents() + " cents" : failure.getMessage()));

            return Behaviors.receiveMessage(total -> {
                System.out.println("invoice " + invoice + ": " + total.text());
                return Behaviors.stopped(); // stops the handle too
            });
        });
    }
}
