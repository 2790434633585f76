package io.swell.handle.actor;

import akka.actor.UnhandledMessage;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.serialization.SerializationExtension;
import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.DirectoryNotice.ReplicaEnded;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.Routes;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.size.RequestSize;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Call;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.testsupport.Messages;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Handles of one deployment with probes as directory, replicas and callers, and with manual time. */
public final class HandleBench implements AutoCloseable {

    public static final DeploymentId ECHO = new DeploymentId("echo");
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final Duration BACKOFF = Duration.ofMillis(50);
    static final Duration ABANDON_INTERVAL = Duration.ofSeconds(1);

    /** A message that no handle processes. It is reported as unhandled after all messages before it. */
    private record Nonsense(long number) implements HandleCommand.Local {}

    public final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    final TestProbe<DirectoryCommand> directory = kit.createTestProbe();
    public final TestProbe<RequestOutcome> caller = kit.createTestProbe();
    final AtomicInteger urgent = new AtomicInteger();
    final List<AnsweredRequest> answered = new CopyOnWriteArrayList<>();
    final List<Duration> slotsUsed = new CopyOnWriteArrayList<>();
    final List<CallEvent> events = new CopyOnWriteArrayList<>();
    final Map<Object, Duration> waitsAtPort = Collections.synchronizedMap(new IdentityHashMap<>());

    private final ManualTime scheduler = ManualTime.get(kit.system());
    private final AtomicLong nanoTime = new AtomicLong(1_000_000_000);
    private final Map<ActorRef<HandleCommand>, LoadMeter> meters = new ConcurrentHashMap<>();
    private final Map<String, ReplicaLoad> loads = new HashMap<>();
    private final Map<String, TestProbe<ReplicaCommand>> replicas = new HashMap<>();
    private final WaitingLine line = new WaitingLine();
    private final CallHistory history = new CallHistory();
    private RoutingConfig routing = RoutingConfig.DEFAULT;
    private long lastHandle;
    private long lastNonsense;
    private Optional<Duration> sloWait = Optional.empty();

    public ActorRef<HandleCommand> handle() {
        return handle(Long.MAX_VALUE);
    }

    ActorRef<HandleCommand> handle(long memoryBytes) {
        return kit.spawn(HandleActor.create(
                new HandleId(ECHO, ++lastHandle),
                new HandleSettings(
                        TIMEOUT, BACKOFF, BACKOFF.multipliedBy(4), ABANDON_INTERVAL, Duration.ofSeconds(1), true),
                directory.getRef(),
                new Registry(),
                nanoTime::get,
                new SplittableRandom(lastHandle),
                new WaitingMemory(memoryBytes, request -> RequestSize.of(request, any -> false))));
    }

    public TestProbe<ReplicaCommand> replica(String name) {
        return replicas.computeIfAbsent(name, n -> kit.createTestProbe(n));
    }

    /** Replicas whose names have the same letters are on one node. */
    ReplicaLoad loadOf(String name) {
        return loads.computeIfAbsent(name, n -> new ReplicaLoad(id(n), n.replaceAll("[0-9]", ""), false));
    }

    static ReplicaId id(String name) {
        return new ReplicaId(ECHO, name);
    }

    void setRouting(RoutingConfig other) {
        routing = other;
    }

    void setSloWait(Duration wait) {
        sloWait = Optional.of(wait);
    }

    /** Sends the handle a routing table in which each replica takes one request and any number may wait. */
    public void route(ActorRef<HandleCommand> handle, String... names) {
        route(handle, 1, -1, names);
    }

    void route(ActorRef<HandleCommand> handle, int maxOngoing, int maxQueued, String... names) {
        route(handle, Availability.DEPLOYED, "", maxOngoing, maxQueued, names);
    }

    void route(
            ActorRef<HandleCommand> handle,
            Availability availability,
            String detail,
            int maxOngoing,
            int maxQueued,
            String... names) {
        List<ReplicaLoad> routable = new ArrayList<>();
        for (String name : names) {
            routable.add(loadOf(name));
            replica(name);
        }
        Map<ReplicaId, ActorRef<ReplicaCommand>> refs = new HashMap<>();
        replicas.forEach((name, probe) -> refs.put(id(name), probe.getRef()));
        RoutingLimits limits = new RoutingLimits(maxOngoing, maxQueued, sloWait, routing);
        handle.tell(new RoutesChanged(
                new Routes(new RunningReplicas(1, availability, detail, limits, routable, line, history, null), refs)));
    }

    /** Sends the handle an invalid routing table, which has no address for its replica. */
    void routeWithoutAddress(ActorRef<HandleCommand> handle, String name) {
        RoutingLimits limits = new RoutingLimits(1, -1, Optional.empty());
        handle.tell(new RoutesChanged(new Routes(
                new RunningReplicas(
                        1,
                        Availability.DEPLOYED,
                        "",
                        limits,
                        List.of(loadOf(name)),
                        line,
                        new CallHistory(),
                        /* tried= */ null),
                Map.of())));
    }

    void call(ActorRef<HandleCommand> handle, Object request) {
        handle.tell(Messages.call(request, Optional.empty(), caller.getRef()));
    }

    void call(ActorRef<HandleCommand> handle, Object request, Duration timeout) {
        handle.tell(Messages.call(request, Optional.of(timeout), caller.getRef()));
    }

    void call(ActorRef<HandleCommand> handle, Object request, CallChain chain) {
        handle.tell(new Call(
                request,
                Optional.empty(),
                caller.getRef(),
                new HandleCommand.Ticket(),
                CallContext.NONE,
                chain,
                false,
                null));
    }

    /** Lets replica r1 answer enough requests for the process to know its response time. */
    void learnResponseTime(ActorRef<HandleCommand> handle, Duration time) {
        route(handle, "r1");
        for (int i = 0; i < 20; i++) {
            call(handle, i);
            Execute execute = executed("r1", i);
            settle(handle);
            advance(time, handle);
            complete(execute, i);
            caller.receiveMessage();
        }
        settle(handle);
        advance(Duration.ofSeconds(1), handle);
    }

    /** Waits until the replica has a request with this content. */
    public Execute executed(String replica, Object content) {
        Execute execute = replica(replica).expectMessageClass(Execute.class);
        try {
            Object value = execute.request().decode(SerializationExtension.get(kit.system()));
            if (!value.equals(content)) {
                throw new AssertionError("replica " + replica + " got " + value + " instead of " + content);
            }
        } catch (NotSerializableException e) {
            throw new AssertionError(e);
        }
        return execute;
    }

    public static void complete(Execute execute, Object response) {
        execute.replyTo().tell(new RequestCompleted(execute.requestId(), Payload.of(response), false, false));
    }

    void end(ActorRef<HandleCommand> handle, String replica) {
        handle.tell(new ReplicaEnded(id(replica)));
    }

    /** The load in the handle's meter once the handle has processed all messages so far. */
    LoadSnapshot load(ActorRef<HandleCommand> handle) {
        settle(handle);
        return meterOf(handle).read(nanoTime.get());
    }

    LoadMeter meterOf(ActorRef<HandleCommand> handle) {
        return Objects.requireNonNull(meters.get(handle));
    }

    long nanoTime() {
        return nanoTime.get();
    }

    /** Advances the clock but not the scheduler, as if timers were late. */
    void advanceClockOnly(Duration time) {
        nanoTime.addAndGet(time.toNanos());
    }

    /** Advances clock and scheduler, then waits until the handle has processed the timers that became due. */
    void advance(Duration time, ActorRef<HandleCommand> handle) {
        nanoTime.addAndGet(time.toNanos());
        scheduler.timePasses(time);
        settle(handle);
    }

    /** Waits until the handle has processed all messages so far. */
    void settle(ActorRef<HandleCommand> handle) {
        declined(handle, List.of());
    }

    /** Sends these messages, waits until the handle has processed them, and returns those that it left unhandled. */
    List<Object> declined(ActorRef<HandleCommand> handle, List<HandleCommand> commands) {
        TestProbe<UnhandledMessage> unhandled = kit.createUnhandledMessageProbe();
        commands.forEach(handle::tell);
        Nonsense last = new Nonsense(++lastNonsense);
        handle.tell(last);
        List<Object> declined = new ArrayList<>();
        Object message = unhandled.receiveMessage().getMessage();
        while (!message.equals(last)) {
            // The guardian of the test kit leaves messages unhandled, too.
            if (message instanceof HandleCommand) {
                declined.add(message);
            }
            message = unhandled.receiveMessage().getMessage();
        }
        unhandled.stop();
        return declined;
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }

    private final class Registry implements HandleRegistry {
        @Override
        public void register(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> actor) {
            meters.put(actor, meter);
        }

        @Override
        public void urgent(DeploymentId deployment) {
            urgent.incrementAndGet();
        }

        @Override
        public long waitedAtPort(Object request, long nowNanos) {
            return waitsAtPort.getOrDefault(request, Duration.ZERO).toNanos();
        }

        @Override
        public void answered(AnsweredRequest request) {
            answered.add(request);
        }

        @Override
        public void slotUsed(DeploymentId deployment, long nanos, int requests) {
            slotsUsed.add(Duration.ofNanos(nanos));
        }

        @Override
        public void happened(DeploymentId deployment, CallEvent event) {
            events.add(event);
        }
    }
}
