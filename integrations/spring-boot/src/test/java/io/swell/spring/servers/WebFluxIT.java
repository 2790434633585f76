package io.swell.spring.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.grpc.server.DefaultGrpcServerFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.server.WebSocketService;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import org.springframework.web.reactive.socket.server.upgrade.ReactorNettyRequestUpgradeStrategy;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Reactor Netty, with a server of Spring gRPC beside it. */
class WebFluxIT extends WebServerChecks {

    private static final MethodDescriptor.Marshaller<InputStream> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(InputStream value) {
            return value;
        }

        @Override
        public InputStream parse(InputStream bytes) {
            return InputStream.nullInputStream();
        }
    };

    private static final MethodDescriptor<InputStream, InputStream> ORDER = MethodDescriptor.newBuilder(BYTES, BYTES)
            .setFullMethodName("shop.Shop/Order")
            .setType(MethodDescriptor.MethodType.UNARY)
            .build();

    /** Its client has one connection, and is no bean. It calls a path that is no load. */
    @RestController
    static class Relay {
        private final WebClient client = WebClient.builder()
                .clientConnector(
                        new ReactorClientHttpConnector(HttpClient.create(ConnectionProvider.create("relay", 1))))
                .filter((request, next) -> next.exchange(request))
                .build();

        @GetMapping("/relay")
        Mono<String> relay(ServerHttpRequest request) {
            return client.get()
                    .uri(request.getURI().resolve("/ping/deep"))
                    .retrieve()
                    .bodyToMono(String.class);
        }
    }

    @ImportAutoConfiguration({
        NettyReactiveWebServerAutoConfiguration.class,
        HttpHandlerAutoConfiguration.class,
        WebFluxAutoConfiguration.class
    })
    @Import({Books.class, Relay.class, OwnNetty.class})
    static class Application implements WebFluxConfigurer {

        @Override
        public WebSocketService getWebSocketService() {
            return new HandshakeWebSocketService(new ReactorNettyRequestUpgradeStrategy());
        }

        @Bean
        HandlerMapping chat() {
            WebSocketHandler listens = session -> session.receive().then();
            return new SimpleUrlHandlerMapping(Map.of("/chat", listens), -1);
        }

        @Bean
        GrpcServerLifecycle grpc(
                List<ServerBuilderCustomizer<NettyServerBuilder>> customizers,
                Books books,
                ApplicationEventPublisher events) {
            DefaultGrpcServerFactory<NettyServerBuilder> factory =
                    new DefaultGrpcServerFactory<>("127.0.0.1:0", customizers, null, null, null) {
                        @Override
                        protected NettyServerBuilder newServerBuilder() {
                            return NettyServerBuilder.forAddress(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                        }
                    };
            factory.addService(ServerServiceDefinition.builder("shop.Shop")
                    .addMethod(ORDER, ServerCalls.asyncUnaryCall((any, response) -> {
                        var _ = books.held().thenAccept(answer -> {
                            response.onNext(new ByteArrayInputStream(answer.getBytes(UTF_8)));
                            response.onCompleted();
                        });
                    }))
                    .build());
            return new GrpcServerLifecycle(factory, Duration.ZERO, events);
        }
    }

    @Override
    RunningShop start(String... arguments) {
        boolean hasDeployment = List.of(arguments).contains("--spring.profiles.active=shop");
        return new RunningShop(
                Application.class,
                WebApplicationType.REACTIVE,
                Stream.concat(
                                Stream.of(arguments),
                                Stream.of("--swell.spring.grpc.deployment=" + (hasDeployment ? "shop" : "")))
                        .toArray(String[]::new));
    }

    @Test
    void callsOfGrpcCountForTheSameDeployment() throws Exception {
        int port = shop.context.getBean(GrpcServerLifecycle.class).getPort();
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", port, InsecureChannelCredentials.create())
                .build();
        try {
            Future<InputStream> call = ClientCalls.futureUnaryCall(
                    channel.newCall(ORDER, CallOptions.DEFAULT), InputStream.nullInputStream());
            CompletableFuture<HttpResponse<String>> request = shop.get("/held");
            shop.awaitLoad(2, 0);

            nextHeld(shop).complete("tea");
            nextHeld(shop).complete("tea");

            assertThat(call.get()).isNotNull();
            assertThat(request.join().body()).isEqualTo("tea");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void requestsWaitAtThePoolOfAWebClient() throws InterruptedException {
        double late = shop.counted("swell.requests.late");
        var responses = List.of(shop.get("/relay"), shop.get("/relay"), shop.get("/relay"));

        shop.awaitLoad(3, 2);
        for (int i = 0; i < 3; i++) {
            nextHeld(shop).complete("tea");
        }

        assertThat(responses).allMatch(response -> response.join().body().equals("tea"));
        await().atMost(RunningShop.PATIENCE).until(() -> shop.counted("swell.requests.late") >= late + 2);
    }
}
