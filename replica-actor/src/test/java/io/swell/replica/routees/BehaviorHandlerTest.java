package io.swell.replica.routees;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Futures;
import akka.pattern.StatusReply;
import io.swell.replica.BehaviorRequest;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.CallingThread;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.life.ReplicaFixture;
import io.swell.replica.serving.GuardedHandler;
import io.swell.replica.serving.JsonCalls;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.Promise;
import scala.jdk.javaapi.FutureConverters;

final class BehaviorHandlerTest {

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final ActorRef<ReplicaCommand> replica = fixture.running(RequestHandler.ofBehavior(counting(0)));

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Keeps the number of letters so far in its behavior; refuses empty text. */
    private static Behavior<BehaviorRequest<String, String>> counting(int before) {
        return Behaviors.receiveMessage(message -> {
            if (message.request().isEmpty()) {
                message.replyTo().tell(StatusReply.error("nothing to count"));
                return Behaviors.same();
            }
            int now = before + message.request().length();
            message.replyTo()
                    .tell(StatusReply.success(now + " at " + message.context().replica()));
            return counting(now);
        });
    }

    @Test
    void answersWithTheReplyOfTheActor() throws Exception {
        replica.tell(fixture.request(1, "four"));
        assertThat(fixture.expectResponse(1)).isEqualTo("4 at summarizer#a1");

        assertThat(fixture.responseOf(fixture.callUntilTaken(replica, 2, "more")))
                .isEqualTo("8 at summarizer#a1");
    }

    @Test
    void failsWithTheErrorTheActorReplies() {
        replica.tell(fixture.request(1, ""));

        var failed = fixture.expectFailure(1);
        assertThat(failed.errorType()).isEqualTo("ErrorMessage");
        assertThat(failed.message()).isEqualTo("nothing to count");
    }

    @Test
    void aBusyActorLeavesFurtherRequestsAtTheirHandleUntilItHasRoom() throws Exception {
        Semaphore turns = new Semaphore(0);
        ActorRef<ReplicaCommand> busy = fixture.start(context -> blocking(turns), 100);
        fixture.host.expectMessage(new ReplicaNews.Started(ReplicaFixture.REPLICA));
        busy.tell(fixture.request(1, "first"));
        busy.tell(fixture.request(2, "second"));
        assertThat(fixture.next(HandleCommand.class))
                .isEqualTo(new HandleCommand.RequestRefused(2, ReplicaFixture.REPLICA, false, true));

        turns.release(2);

        fixture.handle.fishForMessage(
                Duration.ofSeconds(20),
                message -> message instanceof HandleCommand.RequestCompleted
                        ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore());
        assertThat(fixture.responseOf(fixture.callUntilTaken(busy, 2, "second")))
                .isEqualTo("second");
    }

    @Test
    void aReplicaWhoseActorIsBlockedIsReplacedThoughItHasFreeSlots() {
        Semaphore turns = new Semaphore(0);
        ActorRef<ReplicaCommand> blocked = fixture.hosted(blocking(turns), Duration.ofSeconds(1), 5);
        blocked.tell(new ReplicaCommand.Execute(
                1,
                Payload.of("text"),
                Duration.ofMillis(10),
                fixture.handle.getRef(),
                0,
                0,
                CallContext.NONE,
                CallChain.NONE));

        ReplicaNews.NeedsReplacing news = fixture.host.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(Duration.ofMillis(100));
            return fixture.host.expectMessageClass(ReplicaNews.NeedsReplacing.class, Duration.ofMillis(20));
        });

        turns.release();
        assertThat(news.why()).startsWith("its thread is blocked");
    }

    private static RequestHandler<String, String> blocking(Semaphore turns) {
        return RequestHandler.ofBehavior(Behaviors.receiveMessage(message -> {
            turns.acquire();
            message.replyTo().tell(StatusReply.success(message.request()));
            return Behaviors.same();
        }));
    }

    @Test
    void aReplicaWhoseActorNeverRepliesIsReplaced() {
        var received = fixture.kit.<BehaviorRequest<String, String>>createTestProbe();
        ActorRef<ReplicaCommand> hanging = fixture.hosted(
                RequestHandler.<String, String>ofBehavior(Behaviors.receiveMessage(message -> {
                    received.getRef().tell(message);
                    return Behaviors.same();
                })),
                Duration.ofSeconds(1));
        Duration timeout = Duration.ofMillis(10);
        hanging.tell(new ReplicaCommand.Execute(
                1, Payload.of("text"), timeout, fixture.handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
        var replyTo = received.receiveMessage().replyTo();
        fixture.time.timePasses(timeout);

        fixture.host.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(Duration.ofMillis(100));
            return fixture.host.expectMessageClass(ReplicaNews.NeedsReplacing.class, Duration.ofMillis(20));
        });

        hanging.tell(ReplicaActor.Order.DRAIN);
        assertThat(fixture.expectFailure(1).message()).contains("whose caller had given up");
        hanging.tell(ReplicaActor.Order.STOP);
        received.expectTerminated(replyTo);
    }

    @Test
    void theActorEndsWithItsReplica() {
        var watcher = fixture.kit.createTestProbe();
        ActorRef<?>[] actor = new ActorRef<?>[1];
        ActorRef<ReplicaCommand> other =
                fixture.running(RequestHandler.<String, String>ofBehavior(Behaviors.setup(context -> {
                    actor[0] = context.getSelf();
                    return Behaviors.receiveMessage(message -> {
                        message.replyTo().tell(StatusReply.success("hello"));
                        return Behaviors.same();
                    });
                })));
        other.tell(fixture.request(1));
        fixture.handle.receiveMessage();

        other.tell(ReplicaActor.Order.STOP);

        watcher.expectTerminated(actor[0]);
    }

    /** Otherwise each answer takes a detour over Java's common pool, or starts a thread if the JVM has few processors. */
    @Test
    void theAnswerOfAnAskIsTakenOnTheThreadThatCompletesIt() {
        Promise<Void> ask = Futures.promise();
        RequestHandler<String, String> asking = new RequestHandler<>() {
            @Override
            public CompletionStage<String> handle(String request, RequestContext context) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<Void> check() {
                return FutureConverters.asJava(ask.future());
            }
        };
        CompletableFuture<Thread> taken = new GuardedHandler(
                        replica,
                        asking,
                        Optional.empty(),
                        new CallingThread(),
                        new JsonCalls(fixture.kit.system(), handler -> {
                            throw new UnsupportedOperationException();
                        }),
                        config -> {})
                .check()
                .thenApply(outcome -> Thread.currentThread())
                .toCompletableFuture();

        ask.success(null);

        assertThat(taken).isCompletedWithValue(Thread.currentThread());
    }
}
