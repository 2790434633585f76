package com.example.carts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.example.carts.Pricer.GetPrice;
import com.example.carts.Pricer.Price;
import java.time.Duration;

/** A sharded entity that knows nothing of Swell. It has no journal, so it is empty again after its shard has moved. */
final class Cart extends AbstractBehavior<Cart.Command> {

    sealed interface Command {}

    record Add(String item, ActorRef<Total> replyTo) implements Command, Message {}

    record Total(int items, long cents) implements Message {}

    /** Lets the cart wait for its prices before its shard moves. */
    record Stop() implements Command {}

    private record Priced(Add add, Price price) implements Command {}

    private record Unpriced() implements Command {}

    static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "cart");

    private static final Duration PRICE_TIMEOUT = Duration.ofSeconds(20);

    private final ActorRef<GetPrice> pricers;
    private Total total = new Total(0, 0);
    private int awaited;
    private boolean isStopping;

    static Behavior<Command> create(ActorRef<GetPrice> pricers) {
        return Behaviors.setup(context -> new Cart(context, pricers));
    }

    private Cart(ActorContext<Command> context, ActorRef<GetPrice> pricers) {
        super(context);
        this.pricers = pricers;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Add.class, this::onAdd)
                .onMessage(Priced.class, this::onPriced)
                .onMessage(Unpriced.class, unpriced -> onUnpriced())
                .onMessage(Stop.class, stop -> onStop())
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    private Behavior<Command> onAdd(Add add) {
        awaited++;
        getContext()
                .ask(
                        Price.class,
                        pricers,
                        PRICE_TIMEOUT,
                        replyTo -> new GetPrice(add.item(), replyTo),
                        (price, failure) -> failure == null ? new Priced(add, price) : new Unpriced());
        return this;
    }

    private Behavior<Command> onPriced(Priced priced) {
        awaited--;
        total = new Total(total.items() + 1, total.cents() + priced.price().cents());
        priced.add().replyTo().tell(total);
        return stopIfDone();
    }

    private Behavior<Command> onUnpriced() {
        awaited--;
        getContext().getLog().warn("No price for 1 item in {} s", PRICE_TIMEOUT.toSeconds());
        return stopIfDone();
    }

    private Behavior<Command> onStop() {
        isStopping = true;
        return stopIfDone();
    }

    private Behavior<Command> stopIfDone() {
        return isStopping && awaited == 0 ? Behaviors.stopped() : this;
    }

    private Behavior<Command> onPostStop() {
        if (awaited > 0) {
            getContext().getLog().warn("No price for {} items before the cart was stopped", awaited);
        }
        return this;
    }
}
