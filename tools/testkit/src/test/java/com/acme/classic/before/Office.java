package com.acme.classic.before;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.routing.Broadcast;
import akka.routing.RoundRobinPool;
import com.acme.classic.Clerks.Order;
import com.acme.classic.Clerks.Priced;
import com.acme.classic.Clerks.Pricer;
import com.acme.classic.Clerks.Printer;
import com.acme.classic.Clerks.Rate;

/** Prices orders and has them printed. At closing time, it lets both pools finish. */
public final class Office extends AbstractActor {
    private final ActorRef printing = getContext().watch(getContext().actorOf(Props.create(Printing.class)));
    private final ActorRef pricers = getContext().watch(pricers(Props.create(Pricer.class)));
    private final ActorRef customer;

    Office(ActorRef customer) {
        this.customer = customer;
    }

    private ActorRef pricers(Props props) {
        return getContext().actorOf(new RoundRobinPool(4).props(props), "pricers");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Order.class, order -> pricers.tell(order, getSelf()))
                .match(Rate.class, rate -> pricers.tell(new Broadcast(rate), getSelf()))
                .match(Priced.class, priced -> printing.tell(priced, customer))
                .matchEquals("close", close -> pricers.tell(new Broadcast(PoisonPill.getInstance()), getSelf()))
                .match(
                        Terminated.class,
                        ended -> ended.actor().equals(pricers),
                        ended -> printing.tell(new Broadcast(PoisonPill.getInstance()), getSelf()))
                .match(Terminated.class, ended -> customer.tell("closed", getSelf()))
                .build();
    }

    static final class Printing extends AbstractActor {
        private final ActorRef printers = getContext().watch(printers(Props.create(Printer.class, "cents")));

        private ActorRef printers(Props props) {
            return getContext().actorOf(new RoundRobinPool(4).props(props), "printers");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Terminated.class, ended -> getContext().stop(getSelf()))
                    .matchAny(message -> printers.forward(message, getContext()))
                    .build();
        }
    }
}
