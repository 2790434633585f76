package io.swell.handle;

import static io.swell.handle.actor.HandleBench.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.handle.RequestFailure.Kind;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.HandleBench;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Call;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentHandleTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final TestProbe<HandleCommand> actor = kit.createTestProbe();
    private final DeploymentHandle<String, Integer> handle =
            new DeploymentHandle<>(ECHO, actor.getRef(), kit.system(), Integer.class, TIMEOUT);

    @AfterEach
    void close() {
        kit.shutdownTestKit();
    }

    @Test
    void completesWithTheResponse() throws Exception {
        CompletionStage<Integer> answer = handle.call("12");
        Call call = actor.expectMessageClass(Call.class);
        assertThat(call.request()).isEqualTo("12");
        assertThat(call.timeout()).contains(TIMEOUT);
        call.replyTo().tell(new Completed(12));
        assertThat(answer.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo(12);
    }

    @Test
    void completesExceptionallyWithTheReasonAndTheRequestId() {
        CompletionStage<Integer> answer = handle.call("12", Duration.ofSeconds(1));
        Rejected rejected = new Rejected(ECHO, 7);
        Call call = actor.expectMessageClass(Call.class);
        assertThat(call.timeout()).contains(Duration.ofSeconds(1));
        call.replyTo().tell(rejected);
        RequestFailure failure = failureOf(answer);
        assertThat(failure.failure()).isEqualTo(rejected);
        assertThat(failure).hasMessage(rejected.message() + " [request " + failure.requestId() + "]");
        assertThat(failure.requestId()).matches("[0-9a-f]{16}");
        assertThat(failure.getStackTrace()).isEmpty();
    }

    @Test
    void aRequestKeepsTheIdThatItsCallerGives() {
        CompletionStage<Integer> answer = handle.call("12", TIMEOUT, "order-17");
        Call call = actor.expectMessageClass(Call.class);
        assertThat(call.context()).isEqualTo(new CallContext("order-17", "", ""));
        call.replyTo().tell(new Rejected(ECHO, 7));
        assertThat(failureOf(answer)).hasMessageEndingWith(" [request order-17]");

        for (String wrong : new String[] {"", "two words", "line\nbreak", "x".repeat(129)}) {
            assertThatThrownBy(() -> handle.call("12", TIMEOUT, wrong)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aResponseOfAnotherTypeIsAFailureOfTheHandler() {
        CompletionStage<Integer> answer = handle.call("12");
        actor.expectMessageClass(Call.class).replyTo().tell(new Completed("twelve"));
        assertThat(failureOf(answer).failure())
                .isEqualTo(new HandlerFailed(
                        ECHO,
                        "java.lang.ClassCastException",
                        "it answered with java.lang.String, its caller expects java.lang.Integer"));
    }

    @Test
    void aResponseTypeCanBePrimitive() throws Exception {
        CompletionStage<Integer> answer = new DeploymentHandle<String, Integer>(
                        ECHO, actor.getRef(), kit.system(), int.class, TIMEOUT)
                .call("12");
        actor.expectMessageClass(Call.class).replyTo().tell(new Completed(12));
        assertThat(answer.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo(12);
    }

    @Test
    void aCallFailsAsNotRunningIfTheHandleHasStopped() {
        actor.stop();
        kit.createTestProbe().expectTerminated(actor.getRef());
        assertThat(failureOf(handle.call("12")).failure()).isInstanceOf(NotRunning.class);
    }

    @Test
    void aCallFailsAsNotRunningIfTheHandleDoesNotAnswerLongAfterTheTimeout() {
        CompletionStage<Integer> answer = handle.call("12");
        actor.expectMessageClass(Call.class);
        ManualTime time = ManualTime.get(kit.system());
        time.timePasses(TIMEOUT.plusSeconds(1));
        assertThat(answer.toCompletableFuture()).isNotDone();
        time.timePasses(Duration.ofMinutes(1));
        RequestOutcome.Failure failure = failureOf(answer).failure();
        assertThat(failure.message()).contains("has stopped or does not answer");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"PT0S", "PT-1S"})
    void refusesATimeoutThatIsNotPositive(String timeout) {
        assertThatThrownBy(() -> handle.call("12", Duration.parse(timeout)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("timeout must be positive, was: " + timeout);
    }

    @Test
    void aTimeoutTooLongForTimersIsReducedTo30Days() {
        handle.call("12", Duration.ofSeconds(Long.MAX_VALUE));
        assertThat(actor.expectMessageClass(Call.class).timeout()).contains(Duration.ofDays(30));
    }

    @Test
    void aClosedHandleRefusesCalls() {
        handle.close();
        actor.expectMessage(HandleActor.Close.INSTANCE);
        RequestFailure failure = failureOf(handle.call("12"));
        assertThat(failure.kind()).isEqualTo(RequestFailure.Kind.NOT_RUNNING);
        assertThat(failure).hasMessageStartingWith("deployment echo is not running: its handle was closed [");
        handle.close();
        actor.expectNoMessage(Duration.ZERO);
    }

    @Test
    void anActorThatIsSpawnedWhileItsHandleClosesEndsAfterTheCall() {
        AtomicReference<Runnable> duringSpawn = new AtomicReference<>(() -> {});
        DeploymentHandle<String, Integer> raced = new DeploymentHandle<>(
                ECHO,
                () -> {
                    Objects.requireNonNull(duringSpawn.get()).run();
                    return actor.getRef();
                },
                kit.system(),
                Integer.class,
                TIMEOUT);
        raced.rest();
        actor.expectMessage(HandleActor.Close.INSTANCE);
        duringSpawn.set(raced::close);

        raced.call("12");

        actor.expectMessage(HandleActor.Close.INSTANCE);
        actor.expectMessageClass(Call.class);
    }

    // A handle that a replica opened may also be used by other code, which does not know the replica.
    @Test
    void aHandleStopsWithItsOwnerAndRestartsWithTheNextCall() {
        AtomicInteger spawned = new AtomicInteger();
        HandleBench bench = new HandleBench();
        DeploymentHandle<String, String> shared = new DeploymentHandle<>(
                ECHO,
                () -> {
                    spawned.incrementAndGet();
                    return bench.handle();
                },
                kit.system(),
                String.class,
                TIMEOUT);
        TestProbe<String> owner = bench.kit.createTestProbe();
        shared.restWith(owner.getRef());
        shared.restWith(owner.getRef());
        owner.stop();
        bench.caller.awaitAssert(() -> {
            shared.call("again");
            assertThat(spawned).hasValue(2);
            return spawned;
        });
        bench.close();
    }

    /** As a request with a field that {@code equals} needs and its caller left out. */
    private record Query(@Nullable String text) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Query query && Objects.requireNonNull(text).equals(query.text);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /** As a list that its caller clears after the call. */
    private static final class ClearedList extends AbstractList<String> {
        @Override
        public String get(int index) {
            throw new IndexOutOfBoundsException(index);
        }

        @Override
        public int size() {
            return 1;
        }
    }

    static Stream<Named<Object>> requestsThatThrow() {
        return Stream.of(named("equals", new Query(null)), named("iterator", new ClearedList()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("requestsThatThrow")
    void aRequestWhoseOwnMethodThrowsReachesALocalReplicaAndTheHandleGoesOn(Object request) throws Exception {
        try (HandleBench bench = new HandleBench()) {
            ActorRef<HandleCommand> running = bench.handle();
            bench.route(running, "r1");
            DeploymentHandle<Object, String> echo =
                    new DeploymentHandle<>(ECHO, running, bench.kit.system(), String.class, TIMEOUT);

            CompletionStage<String> odd = echo.call(request);
            HandleBench.complete(bench.replica("r1").expectMessageClass(Execute.class), "passed");
            assertThat(odd.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo("passed");

            CompletionStage<String> next = echo.call("next");
            HandleBench.complete(bench.executed("r1", "next"), "done");
            assertThat(next.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo("done");
        }
    }

    static Stream<Arguments> failures() {
        ReplicaId replica = new ReplicaId(ECHO, "a");
        return Stream.of(
                arguments(new Rejected(ECHO, 7), Kind.QUEUE_FULL, true),
                arguments(new Expired(ECHO, TIMEOUT, false), Kind.TIMEOUT, true),
                arguments(new Expired(ECHO, TIMEOUT, true), Kind.TIMEOUT, false),
                arguments(new Cancelled(ECHO, false), Kind.CANCELLED, true),
                arguments(new ReplicaDied(replica), Kind.REPLICA_LOST, false),
                arguments(new NotRunning(ECHO, "gone"), Kind.NOT_RUNNING, true),
                arguments(new NotRunning(ECHO, "gone", true), Kind.NOT_RUNNING, false),
                arguments(new HandlerFailed(ECHO, "IOException", "disk full"), Kind.HANDLER_FAILED, false));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailureHasAKindAndIsRetryableOnlyIfNoUserCodeCanHaveRun(
            RequestOutcome.Failure outcome, Kind kind, boolean retryable) {
        RequestFailure failure = new RequestFailure(outcome);
        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure.isRetryable()).isEqualTo(retryable);
    }

    private static RequestFailure failureOf(CompletionStage<?> answer) {
        try {
            answer.toCompletableFuture().get(20, TimeUnit.SECONDS);
            throw new AssertionError("completed normally");
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(RequestFailure.class);
            return (RequestFailure) e.getCause();
        } catch (InterruptedException | java.util.concurrent.TimeoutException e) {
            throw new AssertionError(e);
        }
    }
}
