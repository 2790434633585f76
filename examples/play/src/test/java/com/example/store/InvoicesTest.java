package com.example.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static play.inject.Bindings.bind;

import org.junit.jupiter.api.Test;
import play.Application;
import play.api.Play;
import play.inject.guice.GuiceApplicationBuilder;

/** Each test starts and stops an application of its own. Like the program, they know nothing of Swell. */
class InvoicesTest {

    private static String invoice(GuiceApplicationBuilder builder, String item) {
        Application application = builder.build();
        try {
            Invoices invoices = application.injector().instanceOf(Invoices.class);
            return invoices.of(item).toCompletableFuture().join();
        } finally {
            Play.stop(application.asScala());
        }
    }

    @Test
    void hasThePriceOfTheCatalog() {
        assertEquals("tea: 300 cents\n", invoice(new GuiceApplicationBuilder(), "tea"));
    }

    @Test
    void theActorsGetWhatATestBinds() {
        Catalog sale = new Catalog() {
            @Override
            long cents(String item) {
                return 1;
            }
        };

        assertEquals(
                "tea: 1 cents\n",
                invoice(new GuiceApplicationBuilder().overrides(bind(Catalog.class).toInstance(sale)), "tea"));
    }
}
