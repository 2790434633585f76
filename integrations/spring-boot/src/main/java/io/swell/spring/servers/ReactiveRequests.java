package io.swell.spring.servers;

import io.swell.server.ServerLoad;
import io.swell.server.ServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Counts the requests of WebFlux. It is no {@code WebFilter}, since the status of an error is set only after the filters. */
final class ReactiveRequests implements HttpHandlerDecoratorFactory, Adapter, Ordered {

    private static final String ROUTE = "org.springframework.web.reactive.HandlerMapping.bestMatchingPattern";
    private static final long KERNEL_TICK_NANOS = 10_000_000;
    private static final boolean HAS_NETTY = ClassUtils.isPresent(
            "reactor.netty.http.server.HttpServerRequest", ReactiveRequests.class.getClassLoader());

    private final ApplicationServers servers;
    private final Environment environment;
    private final HttpRules rules;

    ReactiveRequests(ApplicationServers servers, Environment environment) {
        this.servers = servers;
        this.environment = environment;
        this.rules =
                new HttpRules(servers.settings(), environment.getProperty("spring.webflux.base-path", ""), environment);
    }

    @Override
    public HttpHandler apply(HttpHandler next) {
        return servers.web()
                .<HttpHandler>map(load -> (request, response) -> rules.isProbe(
                                request.getPath().value(), request.getHeaders().getFirst("User-Agent"))
                        ? next.handle(request, response)
                        : Mono.defer(() -> new Exchange(load.get(), request, response).handle(next)))
                .orElse(next);
    }

    private final class Exchange {
        private final ServerLoad load;
        private final ServerHttpRequest request;
        private final ServerHttpResponse response;
        private final @Nullable NettyConnection connection;
        private final ServerRequest counted;

        Exchange(ServerLoad load, ServerHttpRequest request, ServerHttpResponse response) {
            this.load = load;
            this.request = request;
            this.response = response;
            this.connection = HAS_NETTY ? NettyConnection.of(request) : null;
            Supplier<String> name = () -> HttpRules.name(
                    request.getMethod().name(), request.getAttributes().get(ROUTE));
            long waited = connection == null ? 0 : connection.waitBeforeAcceptNanos();
            this.counted = connection != null && waited > KERNEL_TICK_NANOS
                    ? load.begin(name, connection.eventLoop(), System.nanoTime() - waited)
                    : load.begin(name, connection == null ? null : connection.eventLoop());
            if (rules.isLongPoll(request.getPath().value())) {
                counted.waitsOnPurpose();
            }
            measureIfChunked(request.getHeaders());
        }

        private void measureIfChunked(HttpHeaders headers) {
            if (connection != null
                    && headers.getFirst("Content-Type") != null
                    && headers.getFirst("Content-Length") == null
                    && !upgrades()) {
                connection.whenBodyIsLarge(counted::pacedByCaller);
            }
        }

        Mono<Void> handle(HttpHandler next) {
            CompletableFuture<Boolean> turn = counted.turn().toCompletableFuture();
            if (!turn.getNow(true)) {
                return refuse();
            }
            response.beforeCommit(() -> {
                commits();
                return Mono.empty();
            });
            Mono<Void> handled = Mono.fromDirect(subscriber -> {
                counted.enter();
                try {
                    Mono.defer(() -> next.handle(request, response)).subscribe(subscriber);
                } finally {
                    counted.leave();
                }
            });
            // The thread that passes the turn on has just ended another request.
            return (turn.getNow(false)
                            ? handled
                            : Mono.fromFuture(turn, true)
                                    .publishOn(Schedulers.parallel())
                                    .flatMap(mayRun -> mayRun ? handled : refuse()))
                    .doOnSuccess(_ -> completed())
                    .doOnError(e -> counted.ended(e.getClass().getSimpleName()))
                    .doOnCancel(this::cancelled)
                    .contextWrite(context -> context.put(ServerRequest.class, counted)); // for ReactorPool
        }

        private Mono<Void> refuse() {
            response.setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
            response.getHeaders().set("Retry-After", "1");
            return response.setComplete();
        }

        private boolean upgrades() {
            return request.getHeaders().getFirst("Sec-WebSocket-Version") != null;
        }

        private void commits() {
            if (HttpRules.isUpload(
                            request.getHeaders().getContentLength(),
                            request.getHeaders().getFirst("Content-Type"))
                    || HttpRules.isExport(response.getHeaders()::getFirst)) {
                counted.pacedByCaller();
            }
            if (HttpRules.isStream(response.getHeaders().getFirst("Content-Type"))) {
                counted.streams();
            } else {
                measureIfChunked(response.getHeaders());
            }
            if (connection != null
                    && !upgrades()
                    && status() != HttpStatus.SWITCHING_PROTOCOLS.value()
                    && connection.isHttp1()
                    && (load.isDraining()
                            || servers.settings()
                                    .maxConnectionAge()
                                    .filter(connection::isOlderThan)
                                    .isPresent())) {
                response.getHeaders().set("Connection", "close");
            }
        }

        private int status() {
            HttpStatusCode status = response.getStatusCode();
            return status == null ? 200 : status.value();
        }

        private void completed() {
            if (connection != null && upgrades() && status() < 300) {
                counted.streams();
                connection.whenClosed(() -> counted.ended(null));
            } else {
                counted.ended(HttpRules.failure(status()));
            }
        }

        /** Netty also cancels when it closes the connection after a response, and when a WebSocket takes the connection over. */
        private void cancelled() {
            if (response.isCommitted()) {
                completed();
            } else {
                counted.ended(null);
            }
        }
    }

    @Override
    public void listening(SharedPorts ports) {
        ports.shareWeb(servers, environment);
    }

    /** The last decorator is the outermost. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
