package io.swell.handle.router;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.actor.HandleLink;
import io.swell.handle.actor.HandleLog;
import io.swell.handle.actor.HandleThreads;
import io.swell.handle.actor.RouterHandle;
import io.swell.handle.actor.RouterTraits;
import io.swell.handle.calls.LateCalls;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.routing.Arrivals;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.TraceLimit;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.trace.NestedCall;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The routers that share one {@code HandleActor}, and their way to it. Thread-safe. */
public final class RouterGroup {

    private record Entrance(ActorRef<HandleCommand> handle, Arrivals arrivals) {}

    /** With any other error, the actor has had the message. */
    private static final Set<String> UNDELIVERED = Set.of(
            HandlerFailed.REQUEST_UNSENDABLE,
            HandlerFailed.REQUEST_TOO_LARGE,
            HandlerFailed.REQUEST_UNREADABLE,
            HandlerFailed.REPLICA_STOPPED,
            HandlerFailed.TRY_AGAIN);

    public final RouterTraits traits;
    public final Set<akka.actor.ActorRef> routers = ConcurrentHashMap.newKeySet();
    public final HandleLink link;

    /** Guarded by its {@link RouterGroups}. */
    int streams;

    private final TraceLimit warnings = new TraceLimit();
    private final Supplier<@Nullable NestedCall> nest = this::nest;

    /** Of the latest handle. */
    private volatile @Nullable Entrance entrance;

    public RouterGroup(
            RouterTraits traits, LastingNode node, Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        this.traits = traits;
        this.link = new HandleLink(node, node.system(), () -> {
            LateCalls.get(node.system());
            ActorRef<HandleCommand> handle = newHandle.apply(traits.deployment());
            Arrivals arrivals = new Arrivals();
            handle.tell(new RouterHandle.Open(traits, routers, arrivals));
            entrance = new Entrance(handle, arrivals);
            return handle;
        });
    }

    /** If its router has no other message open, no further one is worth waiting for, and this thread runs the handle. */
    void send(RoutedMessage message) {
        Entrance way = entrance();
        Arrivals.Added added = way.arrivals().add(message, traits.owner(), nest, System.nanoTime());
        if (added == Arrivals.Added.WAKE_HANDLE
                && message.own == null
                && message.source.sendsAlone()
                && traits.owner() == null) {
            HandleThreads.tellAndRun(way.handle(), RouterHandle.Signal.MESSAGES_ARRIVED);
        } else if (added != Arrivals.Added.DONE) {
            follow(added, List.of(message), way);
        }
    }

    private Entrance entrance() {
        var _ = link.actor(); // starts a handle if there is none
        return Objects.requireNonNull(entrance);
    }

    private @Nullable NestedCall nest() {
        return link.nest(traits.owner(), traits.deployment(), false);
    }

    private void follow(Arrivals.Added added, List<RoutedMessage> messages, Entrance way) {
        if (added == Arrivals.Added.WAKE_HANDLE) {
            way.handle().tell(RouterHandle.Signal.MESSAGES_ARRIVED);
        } else if (added == Arrivals.Added.TOO_LATE) {
            RequestOutcome why = new RequestOutcome.NotRunning(traits.deployment(), "the handle has stopped");
            messages.forEach(message -> message.end(why));
        }
    }

    /** The next message reaches the handle behind all that it has been told so far. */
    void keepOrderWithHandle() {
        Entrance way = entrance();
        way.handle().tell(new RouterHandle.Pass(way.arrivals().hold()));
    }

    /** Counts a failure that its finder reports itself. */
    void countFailure(String errorType, String why) {
        RoutedMessage.Source silent = new RoutedMessage.Source() {
            @Override
            public void failed(RoutedMessage message, RequestOutcome.Failure reported) {}
        };
        link.actor()
                .tell(new RouterHandle.Undeliverable(
                        new RoutedMessage(why, null, silent, null),
                        new HandlerFailed(traits.deployment(), errorType, why)));
    }

    /** Passes on messages that have waited so long on another node. */
    public void adopt(List<RoutedMessage> messages, long waitedNanos) {
        Entrance way = entrance();
        follow(way.arrivals().addAll(messages, System.nanoTime() - waitedNanos), messages, way);
    }

    /** A message that a replica has still runs when its handle stops. */
    public static boolean isGivenUp(RoutedMessage message, RequestOutcome.Failure failure) {
        return failure instanceof HandlerFailed failed
                ? message.wasProbe() || UNDELIVERED.contains(failed.errorType())
                : !(failure instanceof RequestOutcome.NotRunning && failure.begun());
    }

    /** Publishes a dead letter in the system of the router. */
    public void giveUp(Object message, @Nullable Object sender, ActorRef<?> router, ActorSystem<?> system, String why) {
        akka.actor.ActorRef deadLetters = system.classicSystem().deadLetters();
        deadLetters.tell(
                new DeadLetter(
                        message,
                        sender instanceof akka.actor.ActorRef known ? known : deadLetters,
                        Adapter.toClassic(router)),
                akka.actor.ActorRef.noSender());
        nextWarning().ifPresent(leftOut -> HandleLog.deadLetter(traits.deployment(), message, why, leftOut));
    }

    private OptionalLong nextWarning() {
        synchronized (warnings) {
            return warnings.next(System.nanoTime());
        }
    }
}
