package io.swell.replica.life;

import static io.swell.replica.life.ReplicaFixture.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorRef;
import io.swell.replica.PromisedHandler;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.ReplicaNews;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ReplicaRequestsTest {

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final PromisedHandler handler = PromisedHandler.started();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void answersWithTheResponseOfTheHandler() throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);

        replica.tell(fixture.request(1, "text"));
        PromisedHandler.Begun begun = handler.nextBegun();
        begun.promise().complete("summary");

        assertThat(begun.request()).isEqualTo("text");
        assertThat(begun.context().replica()).isEqualTo(REPLICA);
        assertThat(begun.context().remaining()).isPositive();
        assertThat(fixture.expectResponse(1)).isEqualTo("summary");
    }

    @Test
    void refusesRequestsBeyondItsMaximumUntilOneHasEnded() throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);
        replica.tell(fixture.request(1));
        replica.tell(fixture.request(2));

        replica.tell(fixture.request(3));
        fixture.handle.expectMessage(new RequestRefused(3, REPLICA, false, true));

        handler.nextBegun().promise().complete("one");
        assertThat(fixture.expectResponse(1)).isEqualTo("one");
        replica.tell(fixture.request(3));
        handler.nextBegun();
        assertThat(handler.nextBegun().request()).isEqualTo("request 3");
    }

    @Test
    void ignoresARequestThatRunsAlready() throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);
        replica.tell(fixture.request(1));
        replica.tell(fixture.request(1));
        PromisedHandler.Begun begun = handler.nextBegun();
        fixture.expectNothingMore(replica);

        begun.promise().complete("once");

        assertThat(fixture.expectResponse(1)).isEqualTo("once");
        assertThat(handler.hasBegunNothing()).isTrue();
        fixture.expectNothingMore(replica);
    }

    @Test
    void distinguishesRequestsOfTwoHandlesWithTheSameId() throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);
        var other = fixture.kit.createTestProbe(io.swell.shared.protocol.HandleCommand.class);
        ReplicaCommand.Execute mine = fixture.request(1);
        replica.tell(mine);
        replica.tell(new ReplicaCommand.Execute(
                1, mine.request(), mine.remaining(), other.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
        handler.nextBegun();

        handler.nextBegun().promise().complete("for the other");

        other.expectMessageClass(io.swell.shared.protocol.HandleCommand.RequestCompleted.class);
        fixture.expectNothingMore(replica);
    }

    @Test
    void answersThatAnAbandonedRequestIsUnknownIfItDoesNotHaveIt() {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);

        replica.tell(Messages.abandon(7, fixture.handle.getRef()));

        fixture.handle.expectMessage(new RequestUnknown(7));
    }

    @Test
    void tellsUserCodeThatARequestIsAbandonedAndStillAnswersIt() throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(handler);
        replica.tell(fixture.request(1));
        PromisedHandler.Begun begun = handler.nextBegun();
        CountDownLatch told = new CountDownLatch(1);
        begun.context().onAbandoned(() -> {
            throw new IllegalStateException("a callback that throws");
        });
        begun.context().onAbandoned(told::countDown);
        assertThat(begun.context().isAbandoned()).isFalse();

        replica.tell(Messages.abandon(1, fixture.handle.getRef()));

        assertThat(told.await(5, TimeUnit.SECONDS)).isTrue();
        assertThat(begun.context().isAbandoned()).isTrue();
        begun.promise().complete("late");
        assertThat(fixture.expectResponse(1)).isEqualTo("late");
    }

    // If user code blocks, requests wait in the replica's mailbox.
    @Test
    void neverStartsARequestThatWasAbandonedWhileItWaitedInTheMailbox() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1);
        List<Object> begun = new CopyOnWriteArrayList<>();
        RequestHandler<Object, Object> blocking = (request, context) -> {
            begun.add(request);
            blocked.await();
            return CompletableFuture.completedFuture(request);
        };
        ActorRef<ReplicaCommand> replica = fixture.hosted(blocking, Duration.ZERO);
        replica.tell(fixture.request(1, "first"));
        replica.tell(fixture.request(2, "unwanted"));
        replica.tell(Messages.abandon(2, fixture.handle.getRef()));
        blocked.countDown();

        Stream<HandleCommand> answers = Stream.of(fixture.handle.receiveMessage(), fixture.handle.receiveMessage());
        assertThat(answers.map(Object::getClass)).contains(RequestUnknown.class);
        replica.tell(fixture.request(3, "last"));
        assertThat(fixture.expectResponse(3)).isEqualTo("last");
        assertThat(begun).containsExactly("first", "last");
    }

    // The replica's thread is blocked, so another thread has to notice.
    @Test
    void reportsHangingRequestsAndFailsThemWhenReplaced() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1);
        RequestHandler<Object, Object> hanging = (request, context) -> {
            blocked.await();
            return new CompletableFuture<>();
        };
        ActorRef<ReplicaCommand> replica = fixture.hosted(hanging, Duration.ofMillis(10));
        ReplicaCommand.Execute request = fixture.request(1);
        replica.tell(new ReplicaCommand.Execute(
                1, request.request(), Duration.ZERO, request.replyTo(), 0, 0, CallContext.NONE, CallChain.NONE));

        fixture.host.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(Duration.ofMillis(10));
            return fixture.host.expectMessageClass(ReplicaNews.NeedsReplacing.class, Duration.ofMillis(20));
        });

        replica.tell(ReplicaActor.Order.DRAIN);
        blocked.countDown();
        assertThat(fixture.expectFailure(1).message()).contains("whose caller had given up");
        fixture.host.expectMessage(new ReplicaNews.Drained(REPLICA));
    }

    record Failing(String name, RequestHandler<Object, @Nullable Object> handler, String type, String message) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Failing> failures() {
        return Stream.of(
                failing(
                        "throws",
                        () -> {
                            throw new IllegalArgumentException("bad text");
                        },
                        "IllegalArgumentException",
                        "bad text"),
                failing(
                        "throws a checked exception",
                        () -> {
                            throw new java.io.IOException("no disk");
                        },
                        "IOException",
                        "no disk"),
                failing(
                        "overflows its stack",
                        () -> {
                            throw new StackOverflowError();
                        },
                        "StackOverflowError",
                        "no message"),
                failing(
                        "does not link",
                        () -> {
                            throw new NoClassDefFoundError("com/acme/Gone");
                        },
                        "NoClassDefFoundError",
                        "com/acme/Gone"),
                failing(
                        "answers a failed stage",
                        () -> CompletableFuture.failedFuture(new IllegalStateException("x")),
                        "IllegalStateException",
                        "x"),
                failing(
                        "wraps its failure",
                        () -> CompletableFuture.failedFuture(new CompletionException(new IllegalStateException("in"))),
                        "IllegalStateException",
                        "in"),
                failing(
                        "returns no stage",
                        () -> null,
                        "NullPointerException",
                        "the handler's handle returned null instead of a stage"),
                failing(
                        "answers null",
                        () -> CompletableFuture.completedFuture(null),
                        "NullPointerException",
                        "the handler answered null; one without a result answers akka.Done"),
                failing(
                        "returns a stage that cannot be listened to",
                        DeafStage::new,
                        "UnsupportedOperationException",
                        "deaf"),
                failing(
                        "has an exception whose message throws",
                        () -> {
                            throw new Mute();
                        },
                        "Mute",
                        "no readable message"));
    }

    private interface Body {
        @Nullable
        CompletionStage<@Nullable Object> run() throws Exception;
    }

    @SuppressWarnings("NullAway") // breaks the rule on purpose
    private static Failing failing(String name, Body body, String type, String message) {
        return new Failing(name, (request, context) -> body.run(), type, message);
    }

    @ParameterizedTest(name = "a handler that {0}")
    @MethodSource("failures")
    void answersWithAFailureAndContinues(Failing failing) throws Exception {
        ActorRef<ReplicaCommand> replica = fixture.running(new RequestHandler<Object, Object>() {
            @Override
            public CompletionStage<Object> handle(Object request, RequestContext context) throws Exception {
                return request.equals("good")
                        ? CompletableFuture.completedFuture("fine")
                        : failing.handler().handle(request, context);
            }
        });

        replica.tell(fixture.request(1, "bad"));
        var failed = fixture.expectFailure(1);
        assertThat(failed.errorType()).isEqualTo(failing.type());
        assertThat(failed.message()).isEqualTo(failing.message());

        replica.tell(fixture.request(2, "good"));
        assertThat(fixture.expectResponse(2)).isEqualTo("fine");
    }

    @Test
    void logsTheStackTraceOfOneOfManyFailures() {
        ActorRef<ReplicaCommand> replica = fixture.running((request, context) -> {
            throw new IllegalArgumentException("bad text");
        });

        LoggingTestKit.warn("Handler failed. replica=" + REPLICA + " requestId=a-call failuresNotLogged=0")
                .withCause(IllegalArgumentException.class)
                .withOccurrences(1)
                .expect(fixture.kit.system(), () -> {
                    for (int id = 1; id <= 3; id++) {
                        replica.tell(new ReplicaCommand.Execute(
                                id,
                                Payload.of("text"),
                                Duration.ofSeconds(30),
                                fixture.handle.getRef(),
                                0,
                                0,
                                new CallContext("a-call", "", ""),
                                CallChain.NONE));
                        fixture.expectFailure(id);
                    }
                    fixture.expectNothingMore(replica);
                    return null;
                });
    }

    @Test
    void failsARequestOfTheWrongClass() {
        ActorRef<ReplicaCommand> replica = fixture.running(new RequestHandler<String, String>() {
            @Override
            public CompletionStage<String> handle(String request, RequestContext context) {
                return CompletableFuture.completedFuture(request);
            }
        });

        replica.tell(fixture.request(1, 42));

        assertThat(fixture.expectFailure(1).errorType()).isEqualTo("ClassCastException");
    }

    private static final class DeafStage extends CompletableFuture<Object> {
        @Override
        public <U> CompletableFuture<U> handleAsync(
                BiFunction<? super Object, Throwable, ? extends U> function, Executor executor) {
            throw new UnsupportedOperationException("deaf");
        }
    }

    private static final class Mute extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("mute");
        }
    }
}
