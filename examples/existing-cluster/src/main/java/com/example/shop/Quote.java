package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.example.shop.Shop.Price;
import io.swell.Swell;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import java.time.Duration;

/** An actor that prints one quote. It gets the price from the deployment quotes, through a handle that is its child. */
final class Quote {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Total(String text) {}

    static Behavior<Total> create(int number, Price net) {
        return Behaviors.setup(context -> {
            Swell swell = Swell.get(context.getSystem());
            ActorRef<ActorHandle<Price, Price>> quotes =
                    context.spawn(swell.handleBehavior("quotes", Price.class, Price.class), "quotes");

            CallOptions options = CallOptions.idempotent().withTimeout(TIMEOUT);
            context.askWithStatus(
                    Price.class,
                    quotes,
                    TIMEOUT.plusSeconds(1),
                    replyTo -> new ActorHandle.Call<>(net, options, replyTo),
                    (gross, failure) -> new Total(failure == null ? gross.cents() + " cents" : failure.getMessage()));

            return Behaviors.receiveMessage(total -> {
                System.out.println("quote " + number + ": " + total.text());
                return Behaviors.stopped(); // stops the handle too
            });
        });
    }
}
