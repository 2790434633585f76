package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TryAgain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Handlers that call deployments, in a real node. Each deployment has one slot, and its requests say what its handler does. */
@Timeout(120)
class ChainedCallsTest {

    private static final Map<String, Function<RequestContext, CompletionStage<String>>> SCRIPTS =
            new ConcurrentHashMap<>();

    /** Runs the script that the request names. */
    public static final class Scripted implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String script, RequestContext context) {
            return Objects.requireNonNull(SCRIPTS.get(script)).apply(context);
        }
    }

    private static final ActorSystem<Void> SYSTEM =
            NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown.exit-jvm = off
            swell.handle.request-timeout = 1h
            swell.deployment-defaults { handler = "%s", max-ongoing-requests = 1, resources.cpu = 0.01 }
            swell.deployments { page {}, report {}, orders {}, stock {}, left {}, right {} }
            """.formatted(Scripted.class.getName()))));

    @AfterAll
    static void stop() throws Exception {
        SYSTEM.terminate();
        SYSTEM.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static CompletableFuture<String> call(
            String deployment, Function<RequestContext, CompletionStage<String>> script) {
        return call(deployment, CallOptions.defaults(), script);
    }

    private static CompletableFuture<String> call(
            String deployment, CallOptions options, Function<RequestContext, CompletionStage<String>> script) {
        String name = UUID.randomUUID().toString();
        SCRIPTS.put(name, script);
        return Swell.get(SYSTEM)
                .handle(deployment, String.class, String.class)
                .call(options, name)
                .toCompletableFuture();
    }

    private static CompletionStage<String> done(RequestContext unused) {
        return CompletableFuture.completedFuture("done");
    }

    private static Duration timeLeftInANestedCall(CallOptions options) throws Exception {
        Function<RequestContext, CompletionStage<String>> timeLeft =
                report -> CompletableFuture.completedFuture(report.remaining().toString());
        return Duration.parse(call(
                        "page",
                        CallOptions.defaults().withTimeout(Duration.ofMinutes(5)),
                        page -> call("report", options, timeLeft))
                .get());
    }

    @Test
    void aNestedCallHasTheTimeLeftUnlessItIsDetached() throws Exception {
        assertThat(timeLeftInANestedCall(CallOptions.defaults())).isLessThanOrEqualTo(Duration.ofMinutes(5));
        assertThat(timeLeftInANestedCall(CallOptions.detached())).isGreaterThan(Duration.ofMinutes(30));
    }

    @Test
    void cancellationReachesANestedCall() throws Exception {
        CompletableFuture<String> begun = new CompletableFuture<>();
        CompletableFuture<String> ended = new CompletableFuture<>();
        CompletableFuture<String> outer = call(
                "page",
                page -> call("report", report -> {
                    report.onAbandoned(() -> ended.complete("abandoned"));
                    begun.complete("begun");
                    return ended;
                }));
        begun.get();

        outer.cancel(false);

        assertThat(ended.get()).isEqualTo("abandoned");
    }

    @Test
    void aChainMayReturnToAFullDeploymentAndTheStatusNamesTheCycle() throws Exception {
        assertThat(call("orders", order -> call("stock", stock -> call("orders", ChainedCallsTest::done)))
                        .get())
                .isEqualTo("done");

        TestProbe.create(SYSTEM)
                .awaitAssert(
                        Duration.ofSeconds(60),
                        () -> assertThat(Swell.get(SYSTEM)
                                        .status(Duration.ofSeconds(30))
                                        .toCompletableFuture()
                                        .join()
                                        .deployments())
                                .anyMatch(status -> status.reason().contains("the cycle orders → stock → orders")));
    }

    @Test
    void twoFullDeploymentsMayCallEachOtherForDifferentRequests() throws Exception {
        CompletableFuture<String> leftIsFull = new CompletableFuture<>();
        CompletableFuture<String> rightIsFull = new CompletableFuture<>();
        CompletableFuture<String> left = call("left", request -> {
            leftIsFull.complete("full");
            return rightIsFull.thenCompose(full -> request.within(() -> call("right", ChainedCallsTest::done)));
        });
        CompletableFuture<String> right = call("right", request -> {
            rightIsFull.complete("full");
            return leftIsFull.thenCompose(full -> request.within(() -> call("left", ChainedCallsTest::done)));
        });

        assertThat(List.of(left.get(), right.get())).containsOnly("done");
    }

    @Test
    void aRequestThatTheOnlyReplicaDeclinesIsRetryable() {
        assertThatThrownBy(() -> call("page", page -> CompletableFuture.failedFuture(new TryAgain("loading")))
                        .get())
                .cause()
                .hasMessageContaining("declined the request: loading")
                .isInstanceOfSatisfying(
                        RequestFailure.class,
                        failure -> assertThat(failure.isRetryable()).isTrue());
    }
}
