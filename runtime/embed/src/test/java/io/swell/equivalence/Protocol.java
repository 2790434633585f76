package io.swell.equivalence;

import akka.actor.NotInfluenceReceiveTimeout;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The messages and replies of the suite's actors. As in most programs, they are nested in one interface, and few have a serializer. */
interface Protocol {

    record Ask(String text, ActorRef<Object> replyTo) implements Protocol {

        boolean is(String other) {
            return text.equals(other);
        }

        Behavior<Object> answer(Object reply) {
            replyTo.tell(reply);
            return Behaviors.same();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    record Order(ActorRef<Object> confirmTo, ActorRef<Object> billTo) implements Protocol {}

    record Envelope(Ask content) implements Protocol {}

    record Contact(ActorRef<Object> actor) {}

    record Parcel(List<String> items, Map<String, Integer> grams, Optional<LocalDate> due) implements Protocol {}

    record Task(Supplier<String> code, String name) implements Protocol {
        @Override
        public String toString() {
            return name;
        }
    }

    record Refusal(OutOfStock cause) {}

    enum Colour implements Protocol {
        RED
    }

    enum Heartbeat implements Protocol, NotInfluenceReceiveTimeout {
        INSTANCE
    }

    final class Flush implements Protocol {
        static final Flush THE_ONLY = new Flush();

        private Flush() {}
    }

    final class Basket implements Protocol {
        volatile int items;
    }

    /** Has no {@code equals}. */
    final class PlainAsk implements Protocol {
        final ActorRef<Object> replyTo;

        PlainAsk(ActorRef<Object> replyTo) {
            this.replyTo = replyTo;
        }
    }

    final class EqualAsk implements Protocol {
        final String text;
        final ActorRef<Object> replyTo;

        EqualAsk(String text, ActorRef<Object> replyTo) {
            this.text = text;
            this.replyTo = replyTo;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof EqualAsk it && text.equals(it.text) && replyTo.equals(it.replyTo);
        }

        @Override
        public int hashCode() {
            return Objects.hash(text, replyTo);
        }
    }

    final class OutOfStock extends RuntimeException {
        private static final long serialVersionUID = 1;

        public OutOfStock(String item) {
            super(item);
        }
    }

    /** Bound to Akka's serializer for JSON. */
    interface Json {}

    record JsonAsk(int number, ActorRef<Object> replyTo) implements Protocol, Json {}

    record JsonReply(int number, String text) implements Json {}

    /** Bound to a serializer that counts its trips. */
    record Stamped(int trips) implements Protocol {}
}
