package shop;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import io.swell.Swell;
import java.time.Duration;

/** Prints the same lines as examples/scala, by a typed and a classic actor. Both also get messages at which they throw. */
public final class Shop {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public record Add(long cents, ActorRef<Long> replyTo) {}

    public record Print(long cents) {}

    public static final class Printer extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Print.class, print -> getSender().tell("invoice: " + positive(print.cents()) + " cents", getSelf()))
                    .build();
        }
    }

    private static Behavior<Add> tax() {
        return Behaviors.receiveMessage(add -> {
            add.replyTo().tell(positive(add.cents()) * 120 / 100);
            return Behaviors.same();
        });
    }

    private static long positive(long cents) {
        if (cents <= 0) {
            throw new IllegalArgumentException("a bad order");
        }
        return cents;
    }

    public Shop(ActorSystem classic) {
        var system = Adapter.toTyped(classic);
        Swell swell = Swell.node(system)
                .actor("tax", Add.class, Shop::tax)
                .actor("printer", Print.class, Props.create(Printer.class))
                .start();
        ActorRef<Add> tax = Adapter.spawn(classic, swell.router("tax", Add.class), "tax");
        ActorRef<Print> printer = Adapter.spawn(classic, swell.router("printer", Print.class), "printer");

        tax.tell(new Add(0, system.ignoreRef()));
        printer.tell(new Print(0));
        Runnable order = () -> AskPattern.<Add, Long>ask(tax, to -> new Add(1000, to), TIMEOUT, system.scheduler())
                .thenCompose(cents -> Patterns.ask(Adapter.toClassic(printer), new Print(cents), TIMEOUT))
                .thenAccept(System.out::println);
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ofSeconds(1), order, classic.dispatcher());
    }

    public static void main(String[] arguments) {
        new Shop(ActorSystem.create("shop"));
    }
}
