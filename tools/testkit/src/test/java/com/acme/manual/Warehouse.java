package com.acme.manual;

import io.swell.Swell;
import java.util.Map;

/** The program of docs/services/services.md. */
public class Warehouse implements Inventory {

    private final Map<String, Integer> shelves = Map.of("tea", 12, "rice", 40);

    @Override
    public Stock stock(String item) throws UnknownItem {
        Integer available = shelves.get(item);
        if (available == null) {
            throw new UnknownItem(item);
        }
        return new Stock(item, available);
    }

    public static void main(String[] args) throws UnknownItem {
        Swell swell = Swell.node()
                .service("inventory", Inventory.class, replica -> new Warehouse())
                .start();

        Inventory inventory = swell.client("inventory", Inventory.class);
        System.out.println(inventory.stock("tea"));
    }
}
