package io.swell.grpc;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.swell.Swell;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The example of docs/integrate/web.md#scale-a-grpc-server. */
final class ShopServer {

    private ShopServer() {}

    static Server start(Swell swell, ServerBuilder<?> builder, BindableService shop) throws IOException {
        Server server = builder.addService(shop)
                .intercept(new SwellInterceptor(swell.server("shop")))
                .maxConnectionAge(20, TimeUnit.SECONDS)
                .build()
                .start();
        swell.whenEnded().thenRun(server::shutdown);
        return server;
    }
}
