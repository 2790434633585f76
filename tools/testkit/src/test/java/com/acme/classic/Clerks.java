package com.acme.classic;

import akka.actor.AbstractActor;
import java.util.concurrent.atomic.AtomicInteger;

/** The routees of a classic program. No message has a serializer, or a type in common with another. */
public final class Clerks {
    public record Rate(int percent) {}

    public record Order(int number, long cents) {}

    public static final class Priced {
        final Order order;
        final long gross;

        Priced(Order order, long gross) {
            this.order = order;
            this.gross = gross;
        }
    }

    public record Invoice(String text) {}

    static final AtomicInteger WORK_IN_THIS_JVM = new AtomicInteger();

    public static final class Pricer extends AbstractActor {
        private int percent = 19;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Rate.class, rate -> percent = rate.percent())
                    .match(Order.class, order -> {
                        work();
                        getSender().tell(new Priced(order, order.cents() * (100 + percent) / 100), getSelf());
                    })
                    .build();
        }
    }

    public static final class Printer extends AbstractActor {
        private final String unit;

        Printer(String unit) {
            this.unit = unit;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Priced.class, priced -> {
                        work();
                        getSender()
                                .tell(new Invoice(priced.order.number() + ": " + priced.gross + " " + unit), getSelf());
                    })
                    .build();
        }
    }

    private Clerks() {}

    private static void work() throws InterruptedException {
        WORK_IN_THIS_JVM.incrementAndGet();
        Thread.sleep(5);
    }
}
