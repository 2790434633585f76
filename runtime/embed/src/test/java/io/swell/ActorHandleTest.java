package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.service.Thrown;
import io.swell.testsupport.EventLog;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Handles that actors spawn. They call a deployment on another node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ActorHandleTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int NEVER_ANSWERED = -1;

    private final int seed = FreePorts.one();
    private final EventLog<RequestContext> held = new EventLog<>("held requests");
    private final Swell server = node(seed, "controller, replica")
            .handler("twice", replica -> new Twice())
            .start();
    private final Swell swell = node(0, "handle").start();
    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString("akka.actor.testkit.typed.single-expect-default = 1m"));

    private final class Twice implements RequestHandler<Integer, Integer> {
        @Override
        public CompletionStage<Integer> handle(Integer number, RequestContext request) {
            if (number != NEVER_ANSWERED) {
                return CompletableFuture.completedFuture(2 * number);
            }
            CompletableFuture<Integer> answer = new CompletableFuture<>();
            request.onAbandoned(() -> answer.complete(0));
            held.add(request);
            return answer;
        }
    }

    private NodeBuilder node(int port, String roles) {
        return Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                swell { cluster.state-folder = null, deployments.twice {} }
                """.formatted(port, seed, roles)));
    }

    @AfterAll
    void stop() {
        kit.shutdownTestKit();
        swell.close();
        server.close();
    }

    private Behavior<ActorHandle<Integer, Integer>> behavior() {
        return swell.handleBehavior("twice", Integer.class, Integer.class);
    }

    @Test
    void answersATell() {
        var twice = kit.spawn(swell.handleBehavior("twice", Integer.class, Integer.class));
        TestProbe<StatusReply<Integer>> probe = kit.createTestProbe();
        twice.tell(new ActorHandle.Call<>(21, probe.getRef()));
        probe.expectMessage(StatusReply.success(42));

        kit.stop(twice, PATIENCE);
    }

    @Test
    @SuppressWarnings("rawtypes") // a class literal has no type arguments
    void answersAnAskOfItsParent() {
        TestProbe<Object> probe = kit.createTestProbe();
        kit.spawn(Behaviors.<Object>setup(context -> {
            context.ask(
                    StatusReply.class,
                    context.spawnAnonymous(behavior()),
                    PATIENCE,
                    replyTo -> new ActorHandle.Call<>(4, replyTo),
                    (reply, failure) -> failure == null ? reply.getValue() : failure);
            return Behaviors.receiveMessage(answer -> {
                probe.getRef().tell(answer);
                return Behaviors.stopped();
            });
        }));
        probe.expectMessage(8);
    }

    @Test
    void aCancelAndAStopReachTheHandlerButWrongOptionsEndNoOtherCall() {
        var twice = kit.spawn(behavior());
        TestProbe<StatusReply<Integer>> probe = kit.createTestProbe();
        RequestContext first = hold(twice, "first", probe);
        RequestContext second = hold(twice, "second", probe);

        twice.tell(new ActorHandle.Call<>(1, CallOptions.defaults().withTimeout(Duration.ZERO), probe.getRef()));
        assertThat(probe.receiveMessage().getError()).hasMessageContaining("timeout must be positive");

        twice.tell(new ActorHandle.Cancel<>("first"));
        expectCancelled(first, probe);
        assertThat(second.isAbandoned()).isFalse();

        kit.stop(twice, PATIENCE);
        expectCancelled(second, probe);
    }

    @Test
    void aFailureReachesAReplyToOnAnotherNode() {
        TestProbe<StatusReply<Integer>> far = TestProbe.create(server.system());
        var missing = kit.spawn(swell.handleBehavior("missing", Integer.class, Integer.class));

        missing.tell(new ActorHandle.Call<>(1, CallOptions.defaults().withRequestId("r1"), remote(far)));

        assertThat(far.receiveMessage(PATIENCE).getError()).isInstanceOfSatisfying(RequestFailure.class, failure -> {
            assertThat(failure.kind()).isEqualTo(RequestFailure.Kind.NOT_RUNNING);
            assertThat(failure.requestId()).isEqualTo("r1");
        });
        kit.stop(missing, PATIENCE);
    }

    @Test
    void everyKindOfFailureKeepsItsDetailsBetweenNodes() {
        DeploymentId id = new DeploymentId("twice");
        List<RequestOutcome.Failure> failures = List.of(
                new RequestOutcome.Rejected(id, 7),
                new RequestOutcome.Rejected(id, 7, "no memory", Optional.of(Duration.ofMillis(30))),
                new RequestOutcome.Expired(id, Duration.ofSeconds(3), false, "no replica"),
                new RequestOutcome.Cancelled(id, true),
                new RequestOutcome.ReplicaDied(new ReplicaId(id, "a-1")),
                new RequestOutcome.NotRunning(id, "removed", true),
                new RequestOutcome.HandlerFailed(id, "IOException", "disk full"));
        assertThat(failures).map(RequestFailure.Kind::of).containsOnly(RequestFailure.Kind.values());
        assertThat(failures).map(failure -> forwarded(failure).failure()).isEqualTo(failures);

        Throwable cause = Thrown.of(new IllegalStateException("closed")).standIn();
        assertThat(forwarded(new RequestOutcome.HandlerFailed(
                                id, "IllegalStateException", "closed", Optional.of(cause)))
                        .getCause())
                .hasToString("java.lang.IllegalStateException: closed")
                .hasStackTraceContaining("everyKindOfFailure");
    }

    private RequestFailure forwarded(RequestOutcome.Failure failure) {
        TestProbe<StatusReply<Integer>> far = TestProbe.create(server.system());
        remote(far).tell(StatusReply.error(new RequestFailure(failure)));
        return (RequestFailure) far.receiveMessage(PATIENCE).getError();
    }

    /** The server's probe, as the calling node sees it. */
    private <T> ActorRef<T> remote(TestProbe<T> probe) {
        String path = ActorRefResolver.get(server.system()).toSerializationFormat(probe.getRef());
        return ActorRefResolver.get(swell.system()).resolveActorRef(path);
    }

    private RequestContext hold(
            ActorRef<ActorHandle<Integer, Integer>> handle, String id, TestProbe<StatusReply<Integer>> probe) {
        handle.tell(
                new ActorHandle.Call<>(NEVER_ANSWERED, CallOptions.defaults().withRequestId(id), probe.getRef()));
        return held.await(id, PATIENCE, request -> request.requestId().equals(id));
    }

    private static void expectCancelled(RequestContext request, TestProbe<StatusReply<Integer>> probe) {
        assertThat(probe.receiveMessage().getError()).isInstanceOfSatisfying(RequestFailure.class, failure -> {
            assertThat(failure.kind()).isEqualTo(RequestFailure.Kind.CANCELLED);
            assertThat(failure.requestId()).isEqualTo(request.requestId());
            assertThat(failure.isRetryable()).isFalse();
        });
        await().atMost(PATIENCE).until(request::isAbandoned);
    }

    @Test
    void handlesThatStopAnswerEveryCallAndLeaveTheReport() {
        int handles = 300;
        TestProbe<StatusReply<Integer>> probe = kit.createTestProbe();
        var call = new ActorHandle.Call<Integer, Integer>(NEVER_ANSWERED, probe.getRef());
        var shared = behavior();
        var spawned = new CompletableFuture<List<ActorRef<ActorHandle<Integer, Integer>>>>();
        ActorRef<String> parent = kit.spawn(Behaviors.setup(context -> {
            var children = Stream.generate(() -> context.spawnAnonymous(shared))
                    .limit(handles)
                    .toList();
            children.forEach(child -> child.tell(call));
            spawned.complete(children);
            return Behaviors.receiveMessage(stop -> {
                // In the other order, Akka can drop a call without a dead letter.
                children.forEach(child -> {
                    child.tell(call);
                    context.stop(child);
                });
                return Behaviors.stopped();
            });
        }));
        awaitHandlesWithOneCall(handles);

        parent.tell("stop");
        assertThat(kindsOfFailures(probe, 2 * handles))
                .isSubsetOf(RequestFailure.Kind.CANCELLED, RequestFailure.Kind.NOT_RUNNING);
        awaitHandlesWithOneCall(0);

        probe.expectTerminated(parent, PATIENCE);
        spawned.join().forEach(child -> child.tell(call));
        assertThat(kindsOfFailures(probe, handles)).containsOnly(RequestFailure.Kind.NOT_RUNNING);
    }

    private static List<RequestFailure.Kind> kindsOfFailures(TestProbe<StatusReply<Integer>> probe, int count) {
        return probe.receiveSeveralMessages(count, PATIENCE).stream()
                .map(reply -> ((RequestFailure) reply.getError()).kind())
                .toList();
    }

    private void awaitHandlesWithOneCall(int count) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            ClusterStatus status =
                    swell.status(Duration.ofSeconds(2)).toCompletableFuture().join();
            assertThat(status.deployments().get(0).ongoing()).isEqualTo(count);
            assertThat(status.processes().stream().mapToInt(it -> it.handles()).sum())
                    .isEqualTo(count);
        });
    }
}
