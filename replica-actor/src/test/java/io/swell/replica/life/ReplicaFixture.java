package io.swell.replica.life;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.gate.JobGate;
import io.swell.replica.routees.RouteeHandler;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A replica with probes as host and handle. */
public final class ReplicaFixture implements AutoCloseable {

    public static final ReplicaId REPLICA = TestSystems.replica("a1");

    private record Run(List<Object> messages) implements MessageRun {
        @Override
        public int size() {
            return messages.size();
        }

        @Override
        public Object message(int index) {
            return messages.get(index);
        }

        @Override
        public @Nullable ActorRef<Object> sender(int index) {
            return null;
        }
    }

    public final ActorTestKit kit;
    public final ManualTime time;
    public final TestProbe<HostCommand> host;
    public final TestProbe<HandleCommand> handle;

    /** Of the replicas for routers; null for none. */
    public @Nullable JobGate gate;

    private long lastRun;

    public ReplicaFixture() {
        this("");
    }

    public ReplicaFixture(String settings) {
        kit = TestSystems.withManualTime(settings);
        time = ManualTime.get(kit.system());
        host = kit.createTestProbe(HostCommand.class);
        handle = kit.createTestProbe(HandleCommand.class);
    }

    /** Starts a replica for routers, with a window. */
    public ActorRef<ReplicaCommand> routee(Routee<Object> routee) {
        ActorRef<ReplicaCommand> replica =
                spawn(context -> new RouteeHandler<>(Object.class, routee, context.system()));
        host.expectMessage(new ReplicaNews.Started(REPLICA));
        return replica;
    }

    /** The same without the wait for its start. */
    public ActorRef<ReplicaCommand> spawn(RequestHandlerFactory factory) {
        RequestGauge gauge = TestSystems.gauge();
        if (gate != null) {
            gauge.admitThrough(gate);
        }
        return kit.spawn(
                ReplicaActor.create(
                        REPLICA,
                        new HostCommand.ReplicaSpec(
                                "v1",
                                "",
                                "",
                                5,
                                TestSystems.GRACE,
                                1,
                                0,
                                /* declaresMemory= */ false,
                                Optional.empty(),
                                true),
                        TestSystems.factories(factory),
                        host.getRef(),
                        gauge,
                        new FailedStarts()),
                ReplicaActor.props(TestSystems.DISPATCHER));
    }

    /** Sends one run, as a router does. */
    public void route(ActorRef<ReplicaCommand> replica, Object... messages) {
        replica.tell(new ReplicaCommand.Execute(
                ++lastRun,
                Payload.of(messages.length == 1 ? messages[0] : new Run(List.of(messages))),
                Duration.ofDays(1),
                handle.getRef(),
                1,
                0,
                CallContext.NONE,
                CallChain.NONE,
                Optional.of(new ReplicaCommand.Routed(0, false, Optional.empty(), messages.length, false))));
    }

    /** The next message to the handle, apart from news of the pace. */
    public <T extends HandleCommand> T next(Class<T> type) {
        return type.cast(Stream.generate(handle::receiveMessage)
                .filter(message -> !(message instanceof HandleCommand.PaceChanged))
                .findFirst()
                .orElseThrow());
    }

    public RunReceipt receipt() {
        return next(HandleCommand.RequestCompleted.class).receipt().orElseThrow();
    }

    ActorRef<ReplicaCommand> start(RequestHandlerFactory factory) {
        return start(factory, 2);
    }

    public ActorRef<ReplicaCommand> start(RequestHandlerFactory factory, int maxOngoingRequests) {
        return kit.spawn(
                ReplicaActor.create(
                        REPLICA,
                        TestSystems.spec(maxOngoingRequests),
                        TestSystems.factories(factory),
                        host.getRef(),
                        TestSystems.gauge(),
                        new FailedStarts()),
                DispatcherSelector.fromConfig(TestSystems.DISPATCHER));
    }

    /** Starts a replica with one slot and the mailbox that a host gives it. Abandoned requests may run this long. */
    public ActorRef<ReplicaCommand> hosted(RequestHandler<?, ?> handler, Duration abandonedRequestTimeout) {
        return hosted(handler, abandonedRequestTimeout, 1);
    }

    public ActorRef<ReplicaCommand> hosted(RequestHandler<?, ?> handler, Duration abandonedRequestTimeout, int slots) {
        ActorRef<ReplicaCommand> replica = kit.spawn(
                ReplicaActor.create(
                        REPLICA,
                        Messages.replicaSpec(
                                "v1", "", "", slots, TestSystems.GRACE, abandonedRequestTimeout.toMillis()),
                        TestSystems.factories(context -> handler),
                        host.getRef(),
                        TestSystems.gauge(),
                        new FailedStarts()),
                ReplicaActor.props(TestSystems.DISPATCHER));
        host.expectMessage(new ReplicaNews.Started(REPLICA));
        return replica;
    }

    public ActorRef<ReplicaCommand> running(RequestHandler<?, ?> handler) {
        ActorRef<ReplicaCommand> replica = start(context -> handler);
        host.expectMessage(new ReplicaNews.Started(REPLICA));
        return replica;
    }

    public ReplicaCommand.Execute request(long id) {
        return request(id, "request " + id);
    }

    public ReplicaCommand.Execute request(long id, Object request) {
        return new ReplicaCommand.Execute(
                id,
                Payload.of(request),
                Duration.ofSeconds(30),
                handle.getRef(),
                0,
                0,
                CallContext.NONE,
                CallChain.NONE);
    }

    public HandleCommand.RequestFailed expectFailure(long id) {
        HandleCommand.RequestFailed failed = next(HandleCommand.RequestFailed.class);
        org.assertj.core.api.Assertions.assertThat(failed.requestId()).isEqualTo(id);
        return failed;
    }

    public Object expectResponse(long id) throws java.io.NotSerializableException {
        HandleCommand.RequestCompleted completed = next(HandleCommand.RequestCompleted.class);
        org.assertj.core.api.Assertions.assertThat(completed.requestId()).isEqualTo(id);
        return responseOf(completed);
    }

    /** Returns the answer. As a handle does, it repeats a request that a busy actor's replica refuses. */
    public HandleCommand callUntilTaken(ActorRef<ReplicaCommand> replica, long id, Object request) {
        replica.tell(request(id, request));
        HandleCommand answer = next(HandleCommand.class);
        if (answer instanceof HandleCommand.RequestRefused) {
            next(HandleCommand.SlotOffered.class);
            return callUntilTaken(replica, id, request);
        }
        return answer;
    }

    public Object responseOf(HandleCommand answer) throws java.io.NotSerializableException {
        return ((HandleCommand.RequestCompleted) answer)
                .response()
                .decode(akka.serialization.SerializationExtension.get(kit.system()));
    }

    /** For what a replica finds overdue by the real clock: its timers advance by a step again and again, until the checks are done. */
    public void whileTimersRun(Duration step, Runnable checks) {
        CompletableFuture<Void> done = CompletableFuture.runAsync(checks, task -> new Thread(task).start());
        while (!done.isDone()) {
            time.timePasses(step);
            LockSupport.parkNanos(20_000_000);
        }
        done.join();
    }

    /** Waits until the replica has processed all messages so far, and fails if the handle got any other message. */
    public void expectNothingMore(ActorRef<ReplicaCommand> replica) {
        replica.tell(Messages.abandon(-1, handle.getRef()));
        handle.expectMessage(new HandleCommand.RequestUnknown(-1));
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }
}
