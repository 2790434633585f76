package io.swell.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A real server and client. Each node runs one call at a time, and lets one more wait. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class SwellInterceptorTest {

    private static final MethodDescriptor<String, String> ORDER = method("shop.Shop/Order", MethodType.UNARY);
    private static final MethodDescriptor<String, String> PRICES =
            method("shop.Shop/Prices", MethodType.SERVER_STREAMING);
    private static final MethodDescriptor<String, String> HEALTH =
            method("grpc.health.v1.Health/Check", MethodType.UNARY);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Swell swell =
            Swell.node(ConfigFactory.parseString("""
                    akka.remote.artery.canonical.port = 0
                    swell.metrics-pusher.interval = 100ms
                    swell.deployments.shop { server = true, max-ongoing-requests = 1, max-queued-requests = 1 }
                    """)).metrics(meters).start();

    /** Of the calls that have reached their method and have not ended. */
    private final BlockingQueue<StreamObserver<String>> open = new LinkedBlockingQueue<>();

    private final ManagedChannel channel;

    SwellInterceptorTest() throws IOException {
        ServerServiceDefinition health = ServerServiceDefinition.builder("grpc.health.v1.Health")
                .addMethod(HEALTH, ServerCalls.asyncUnaryCall((any, response) -> answer(response)))
                .build();
        ServerServiceDefinition shop = ServerServiceDefinition.builder("shop.Shop")
                .addMethod(ORDER, ServerCalls.asyncUnaryCall(this::order))
                .addMethod(PRICES, ServerCalls.asyncServerStreamingCall((item, prices) -> {
                    open.add(prices);
                    prices.onNext("3");
                }))
                .build();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Server server =
                ShopServer.start(swell, NettyServerBuilder.forAddress(address).addService(health), () -> shop);
        channel = Grpc.newChannelBuilderForAddress(
                        address.getAddress().getHostAddress(), server.getPort(), InsecureChannelCredentials.create())
                .build();
    }

    private void order(String item, StreamObserver<String> response) {
        switch (item) {
            case "unknown" -> response.onError(Status.NOT_FOUND.asException());
            case "broken" -> response.onError(Status.INTERNAL.asException());
            case "bug" -> throw new IllegalStateException("expected by the test");
            default -> open.add(response);
        }
    }

    private static void answer(StreamObserver<String> response) {
        response.onNext("done");
        response.onCompleted();
    }

    private static MethodDescriptor<String, String> method(String name, MethodType type) {
        MethodDescriptor.Marshaller<String> text = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(String value) {
                return new ByteArrayInputStream(value.getBytes(UTF_8));
            }

            @Override
            public String parse(InputStream bytes) {
                try {
                    return new String(bytes.readAllBytes(), UTF_8);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return MethodDescriptor.newBuilder(text, text)
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    @BeforeEach
    void awaitRest() {
        awaitLoad(0, 0);
    }

    @AfterAll
    void stop() {
        channel.shutdownNow();
        swell.close();
    }

    private Future<String> call(MethodDescriptor<String, String> method, String item) {
        return ClientCalls.futureUnaryCall(channel.newCall(method, CallOptions.DEFAULT), item);
    }

    private void awaitLoad(int ongoing, int queued) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
            DeploymentStatus shop = swell.status(Duration.ofSeconds(1))
                    .toCompletableFuture()
                    .join()
                    .deployments()
                    .get(0);
            assertThat(List.of(shop.ongoing(), shop.queued())).containsExactly(ongoing, queued);
        });
    }

    private double counted(String outcome) {
        return meters.find("swell.requests").tag("outcome", outcome).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Test
    void callsWaitForTheirTurnAndProbesDoNot() throws Exception {
        Future<String> first = call(ORDER, "tea");
        StreamObserver<String> running = open.take();
        Future<String> second = call(ORDER, "milk");
        awaitLoad(2, 1);

        assertThatThrownBy(call(ORDER, "sugar")::get).hasMessageContaining("RESOURCE_EXHAUSTED");
        assertThat(call(HEALTH, "").get()).isEqualTo("done");
        assertThat(open).isEmpty();

        answer(running);
        answer(open.take());
        assertThat(List.of(first.get(), second.get())).containsOnly("done");
    }

    @Test
    void aCancelledCallGivesUpItsPlace() throws Exception {
        Future<String> running = call(ORDER, "tea");
        open.take();
        Future<String> waiting = call(ORDER, "milk");
        awaitLoad(2, 1);

        waiting.cancel(true);
        awaitLoad(1, 0);
        running.cancel(true);
        awaitLoad(0, 0);
    }

    @Test
    void anOpenStreamIsNoLoad() throws Exception {
        Iterator<String> prices = ClientCalls.blockingServerStreamingCall(channel, PRICES, CallOptions.DEFAULT, "tea");
        assertThat(prices.next()).isEqualTo("3");
        StreamObserver<String> stream = open.take();

        Future<String> order = call(ORDER, "tea");
        answer(open.take());
        answer(stream);

        assertThat(order.get()).isEqualTo("done");
        assertThat(prices).toIterable().containsExactly("done");
    }

    @Test
    void onlyTheServersFaultsAreFailures() {
        double completed = counted("completed");
        double failed = counted("handler_failed");

        assertThatThrownBy(call(ORDER, "unknown")::get).hasMessageContaining("NOT_FOUND");
        await().atMost(Duration.ofMinutes(1)).until(() -> counted("completed") > completed);
        assertThatThrownBy(call(ORDER, "broken")::get).hasMessageContaining("INTERNAL");
        assertThatThrownBy(call(ORDER, "bug")::get).hasMessageContaining("UNKNOWN");

        await().atMost(Duration.ofMinutes(1)).until(() -> counted("handler_failed") == failed + 2);
    }

    @Test
    void aCallWithoutADeadlineDoesNotWaitForEver() throws Exception {
        try (Swell impatient = Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                swell { handle.request-timeout = 100ms, deployments.shop { server = true, max-ongoing-requests = 1 } }
                """)).start()) {
            Server server = ShopServer.start(
                    impatient,
                    NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                    () -> ServerServiceDefinition.builder("shop.Shop")
                            .addMethod(ORDER, ServerCalls.asyncUnaryCall(this::order))
                            .build());
            ManagedChannel own = Grpc.newChannelBuilderForAddress(
                            "127.0.0.1", server.getPort(), InsecureChannelCredentials.create())
                    .build();
            try {
                Future<String> running = ClientCalls.futureUnaryCall(own.newCall(ORDER, CallOptions.DEFAULT), "tea");
                StreamObserver<String> response = open.take();

                assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(own, ORDER, CallOptions.DEFAULT, "milk"))
                        .hasMessageContaining("RESOURCE_EXHAUSTED: the call got no turn");

                answer(response);
                assertThat(running.get()).isEqualTo("done");
                assertThat(open).isEmpty();
            } finally {
                own.shutdownNow();
            }
        }
    }
}
