package com.example.store;

import javax.inject.Inject;
import javax.inject.Provider;
import javax.inject.Singleton;
import play.api.routing.Router;
import play.mvc.Http;
import play.mvc.Results;
import play.routing.RoutingDsl;

/** GET /invoices/ITEM */
@Singleton
public final class Routes implements Provider<Router> {

    private final Router router;

    @Inject
    Routes(RoutingDsl routes, Invoices invoices) {
        router = routes.GET("/invoices/:item")
                .routingAsync((Http.Request request, String item) -> invoices.of(item).thenApply(Results::ok))
                .build()
                .asScala();
    }

    @Override
    public Router get() {
        return router;
    }
}
