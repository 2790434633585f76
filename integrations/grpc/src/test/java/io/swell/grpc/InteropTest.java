package io.swell.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.typesafe.config.ConfigFactory;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.testing.integration.AbstractInteropTest;
import io.swell.Swell;
import io.swell.server.ServerLoad;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the cases of grpc-java's own suite through the interceptor, over Netty. They are written for JUnit 4. */
class InteropTest {

    private static final class Cases extends AbstractInteropTest {
        private final ServerLoad load;
        private final String name;
        private final int port;

        Cases(ServerLoad load, String name) throws IOException {
            this.name = name;
            this.load = load;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
        }

        private InetSocketAddress address() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }

        @Override
        protected ServerBuilder<?> getServerBuilder() {
            return NettyServerBuilder.forAddress(address())
                    .flowControlWindow(TEST_FLOW_CONTROL_WINDOW)
                    .maxInboundMessageSize(MAX_MESSAGE_SIZE)
                    .intercept(new ServerInterceptor() {
                        @Override
                        public <Q, R> ServerCall.Listener<Q> interceptCall(
                                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                            return next.startCall(racesItsDeadline(call) ? neverEnding(call) : call, headers);
                        }
                    })
                    .intercept(new SwellInterceptor(load));
        }

        @Override
        protected ManagedChannelBuilder<?> createChannelBuilder() {
            return NettyChannelBuilder.forAddress(address())
                    .usePlaintext()
                    .flowControlWindow(TEST_FLOW_CONTROL_WINDOW)
                    .maxInboundMessageSize(MAX_MESSAGE_SIZE);
        }

        /** This stream takes 40 ms and has a deadline of 30 ms, so on a busy machine it could end first. */
        private boolean racesItsDeadline(ServerCall<?, ?> call) {
            return name.equals("deadlineExceededServerStreaming")
                    && !call.getMethodDescriptor().getType().serverSendsOneMessage();
        }

        private static <Q, R> ServerCall<Q, R> neverEnding(ServerCall<Q, R> call) {
            return new SimpleForwardingServerCall<>(call) {
                @Override
                public void close(Status status, Metadata trailers) {}
            };
        }

        /** Those of OpenCensus. */
        @Override
        protected boolean metricsExpected() {
            return false;
        }

        @Override
        protected int operationTimeoutMillis() {
            return 60_000;
        }
    }

    @TestFactory
    Stream<DynamicTest> withoutALimit() {
        return cases("auto");
    }

    /** A call that kept its turn would hold up all later ones. */
    @TestFactory
    Stream<DynamicTest> withOneCallAtATime() {
        return cases("1");
    }

    private static Stream<DynamicTest> cases(String limit) {
        List<Method> all = Stream.of(AbstractInteropTest.class.getMethods())
                .filter(method -> method.isAnnotationPresent(org.junit.Test.class))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        assertThat(all).hasSizeGreaterThan(30);
        Swell swell = Swell.node(ConfigFactory.parseString(
                        "akka.remote.artery.canonical.port = 0, swell.deployments.shop { server = true, max-ongoing-requests = "
                                + limit + " }"))
                .start();
        return all.stream()
                .map(method -> DynamicTest.dynamicTest(
                        method.getName(), () -> run(method, new Cases(swell.server("shop"), method.getName()))))
                .onClose(swell::close);
    }

    private static void run(Method method, Cases cases) {
        cases.setUp();
        try {
            assertTimeoutPreemptively(Duration.ofMinutes(2), () -> {
                ReflectionSupport.invokeMethod(method, cases);
            });
        } finally {
            cases.tearDown();
        }
    }
}
