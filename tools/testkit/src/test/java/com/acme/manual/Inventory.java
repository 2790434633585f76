package com.acme.manual;

/** The service of docs/services/services.md and docs/services/services.md#testing. */
public interface Inventory {

    Stock stock(String item) throws UnknownItem;

    record Stock(String item, int available) {}

    @SuppressWarnings("serial")
    class UnknownItem extends Exception {
        public UnknownItem(String item) {
            super("there is no item " + item);
        }
    }
}
