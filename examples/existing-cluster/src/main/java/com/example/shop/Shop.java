package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import io.swell.Swell;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A node of the shop. It prints one invoice and one quote, with a number from its singleton and prices from replicas. */
public final class Shop {

    /** Includes the time to join the cluster. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Price(long cents) {}

    /** Starts a checkout and a quote for each invoice number. */
    private static Behavior<Integer> checkouts() {
        return Behaviors.setup(context -> {
            Swell swell = Swell.node(context.getSystem())
                    .actor("tax", Tax.Add.class, Tax::create)
                    .handler("quotes", replica -> RequestHandler.ofBehavior(Price.class, Price.class, Tax.create(), Tax.Add::new))
                    .start();

            ActorRef<Tax.Add> tax = context.spawn(swell.router("tax", Tax.Add.class), "tax");

            return Behaviors.receiveMessage(invoice -> {
                context.spawnAnonymous(Checkout.create(invoice, new Price(1000), tax));
                context.spawnAnonymous(Quote.create(invoice, new Price(1000)));
                return Behaviors.same();
            });
        });
    }

    public static void main(String[] args) {
        ActorSystem<Integer> system = ActorSystem.create(checkouts(), "shop");
        ActorRef<Invoices.NextNumber> invoices =
                ClusterSingleton.get(system).init(SingletonActor.of(Invoices.from(1), "invoices"));

        CompletionStage<Integer> number =
                AskPattern.ask(invoices, Invoices.NextNumber::new, TIMEOUT, system.scheduler());
        system.tell(number.toCompletableFuture().join());
    }
}
