package com.example.shop;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import io.swell.Swell;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node of the shop. It prints one invoice, with a number from its singleton and a price from a deployment of Swell. */
public final class Shop {

    /** Includes the time to join the cluster. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Price(long cents) {}

    static final class Tax implements RequestHandler<Price, Price> {
        @Override
        public CompletionStage<Price> handle(Price net, RequestContext request) {
            return CompletableFuture.completedFuture(new Price(net.cents() * 120 / 100));
        }
    }

    public static void main(String[] args) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop");
        ActorRef<Invoices.NextNumber> invoices =
                ClusterSingleton.get(system).init(SingletonActor.of(Invoices.from(1), "invoices"));
        Swell swell = Swell.node(system).handler("tax", replica -> new Tax()).start();

        CompletionStage<Integer> number =
                AskPattern.ask(invoices, Invoices.NextNumber::new, TIMEOUT, system.scheduler());
        CompletionStage<Price> gross =
                swell.handle("tax", Price.class, Price.class).call(new Price(1000), TIMEOUT);
        System.out.println(
                number.thenCombine(gross, (invoice, price) -> "invoice " + invoice + ": " + price.cents() + " cents")
                        .toCompletableFuture()
                        .join());
    }
}
