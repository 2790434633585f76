package com.example.office;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Asks for ten prices a second, and prints every five seconds how many actors have answered. It begins after the first answer: a backlog
 * from the cluster's start would take all of max-replicas on the first node, and Swell does not move those actors.
 */
public final class Customers extends AbstractActorWithTimers {

    private enum Tick {
        ASK,
        PRINT
    }

    private final ActorRef office;
    private final Set<ActorRef> pricers = new HashSet<>();
    private int prices;

    Customers(ActorRef office) {
        this.office = office;
        getSelf().tell(Tick.ASK, getSelf());
        getTimers().startTimerAtFixedRate(Tick.PRINT, Tick.PRINT, Duration.ofSeconds(5));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .matchEquals(Tick.ASK, tick -> office.tell(new Pricer.Net(1000), getSelf()))
                .matchEquals(Tick.PRINT, tick -> print())
                .match(Pricer.Gross.class, gross -> {
                    if (!getTimers().isTimerActive(Tick.ASK)) {
                        getTimers().startTimerAtFixedRate(Tick.ASK, Tick.ASK, Duration.ofMillis(100));
                    }
                    prices++;
                    pricers.add(getSender());
                })
                .build();
    }

    private void print() {
        long nodes = pricers.stream().map(it -> it.path().address()).distinct().count();
        System.out.println("prices: " + prices + ", actors: " + pricers.size() + ", nodes: " + nodes);
        prices = 0;
        pricers.clear();
    }

    public static void main(String[] args) {
        ActorSystem system = ActorSystem.create("office");
        system.actorOf(Props.create(Customers.class, system.actorOf(Office.props(20), "office")), "customers");
    }
}
