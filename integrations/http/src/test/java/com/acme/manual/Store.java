package com.acme.manual;

import io.swell.Swell;
import io.swell.service.Expected;
import java.util.stream.Stream;

/** The program of docs/calls/http.md. */
@SuppressWarnings({"serial", "PrivateConstructorForUtilityClass"})
public class Store {

    public record Order(int number, String item, int count) {}

    public interface Orders {
        Order find(int number) throws NoSuchOrder;

        int price(String item, int count);

        Stream<Order> all();
    }

    @Expected(status = 404)
    public static class NoSuchOrder extends Exception {
        public NoSuchOrder(int number) {
            super("no order " + number);
        }
    }

    public static class TwoOrders implements Orders {
        @Override
        public Order find(int number) throws NoSuchOrder {
            return all().filter(it -> it.number() == number).findAny().orElseThrow(() -> new NoSuchOrder(number));
        }

        @Override
        public int price(String item, int count) {
            return count * (item.equals("tea") ? 3 : 2);
        }

        @Override
        public Stream<Order> all() {
            return Stream.of(new Order(1, "tea", 2), new Order(2, "milk", 1));
        }
    }

    public static void main(String[] args) {
        Swell.node().service("orders", Orders.class, replica -> new TwoOrders()).start();
    }
}
