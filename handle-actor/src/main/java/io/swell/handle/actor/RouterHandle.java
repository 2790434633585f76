package io.swell.handle.actor;

import akka.Done;
import akka.actor.DeadLetterSuppression;
import akka.actor.Identify;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.Patterns;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.routing.Arrivals;
import io.swell.handle.routing.MessageRouting;
import io.swell.handle.routing.OngoingRequests;
import io.swell.handle.routing.RequestDispatcher;
import io.swell.handle.routing.Seats;
import io.swell.handle.routing.SpareCopies;
import io.swell.handle.routing.StreamLoad;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The part of a {@link HandleActor} that only the handle of a {@code RouterGroup} has. It connects {@link MessageRouting} with Akka. */
public final class RouterHandle {

    sealed interface Command extends HandleCommand.Local
            permits Pass,
                    Finish,
                    StreamLook,
                    StreamEnded,
                    Undeliverable,
                    CaughtUp,
                    BacklogTransfer.Searched,
                    BacklogTransfer.Confirmed,
                    Listed,
                    Signal {}

    /** The first message of the handle. Routers join and leave the set later. */
    public record Open(RouterTraits traits, Set<akka.actor.ActorRef> routers, Arrivals arrivals)
            implements HandleActor.Own {}

    /** Ends a {@linkplain Arrivals#hold hold} of the arrivals. */
    public record Pass(Runnable release) implements Command, DeadLetterSuppression {}

    /** Asks to run the action once the router's earlier messages have ended. */
    public record Finish(RoutedMessage.Source router, Runnable action) implements Command {}

    /** See {@link StreamLoad}. */
    public record StreamLook(StreamLoad stream, StreamLoad.Hindrance hindrance, long remaining)
            implements Command, DeadLetterSuppression {}

    public record StreamEnded(StreamLoad stream) implements Command, DeadLetterSuppression {}

    /** A message that only has to be counted as failed. */
    public record Undeliverable(RoutedMessage message, RequestOutcome.Failure why) implements Command {}

    /** All that was told to the routers before this order has arrived. */
    private record CaughtUp(HandleActor.HandOver order) implements Command {}

    private record Listed(ListedRoutees routees) implements Command {}

    /** An order whose messages have left, and which waits for the replies up to that piece. */
    private record HandedOver(ActorRef<Done> replyTo, long pieceId) {}

    public enum Signal implements Command, DeadLetterSuppression {
        /** A router has added to the {@link Arrivals}. */
        MESSAGES_ARRIVED,
        /** A local actor has news. */
        LOOK,
        TICK,
        /** The backlog needs a {@link CopySender}, which only the handle's own thread can start. */
        NEEDS_COPIES,
        COPIES_ENDED,
        PATIENCE_IS_OVER,
        TRY_AGAIN
    }

    /** No message announces that a connection has room again, or that an expected answer is late. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Messages that have waited for less are no backlog, and a transfer would only delay them. */
    private static final long BACKLOG_NANOS = 1_000_000_000;

    private static final Duration LONGEST_MAILBOX = Duration.ofMinutes(1);

    private final ActorContext<HandleCommand> context;
    private final OngoingRequests ongoing;
    private final RequestDispatcher dispatcher;
    private final MessageRouting routing;
    private final Arrivals arrivals;
    private final Seats seats;
    private final List<ActorRef<Done>> awaitingHandOver = new ArrayList<>(0);

    private final List<HandedOver> handedOver = new ArrayList<>(0);
    private final Set<akka.actor.ActorRef> routers;
    private final RouterTraits traits;
    private final HandleRegistry process;
    private HandleActor.@Nullable PassOnBacklog passingOn;
    private @Nullable BacklogTransfer transfer;

    private @Nullable ActorRef<Object> copySender;
    private boolean needsCopies;
    private boolean isHandingOver;
    private boolean triesAgain;
    private int catchingUp;

    RouterHandle(
            ActorContext<HandleCommand> context,
            OngoingRequests ongoing,
            RequestDispatcher dispatcher,
            Open open,
            Seats.Handle handle,
            HandleRegistry process,
            long now) {
        this.context = context;
        this.ongoing = ongoing;
        this.routing = new MessageRouting(dispatcher, open.traits().timeoutNanos(), CallContext::random);
        this.dispatcher = dispatcher;
        this.arrivals = open.arrivals();
        this.seats = routing.seatLocalActors(arrivals, handle, now);
        this.traits = open.traits();
        this.process = process;
        this.routers = open.routers();
        ServiceKey<?> key = open.traits().key();
        if (key != null) {
            subscribe(key);
        }
    }

    MessageRouting routing() {
        return routing;
    }

    /** @param refusal why the handle takes no messages; empty if it does */
    void onCommand(Command command, Optional<RequestOutcome.Failure> refusal, long now) {
        switch (command) {
            case Signal.MESSAGES_ARRIVED -> onArrivals(refusal, now);
            case Signal.LOOK -> dispatcher.slotFreed(now);
            case Signal.TICK -> {
                seats.tick(now);
                takeArrivals(refusal, now); // a router may have relied on an actor until now
                dispatcher.slotFreed(now);
            }
            case Pass pass -> {
                pass.release().run();
                takeArrivals(refusal, now);
            }
            case Finish finish -> finish.router().afterLastMessage(finish.action());
            case StreamLook look -> routing.review(look.stream(), look.hindrance(), look.remaining(), now);
            case StreamEnded ended -> {
                takeArrivals(refusal, now);
                routing.withdraw(ended.stream(), now);
            }
            case Undeliverable it -> routing.fail(it.message(), it.why(), now);
            case CaughtUp caughtUp -> onCaughtUp(caughtUp.order());
            case BacklogTransfer.Searched result -> {
                if (transfer != null) {
                    transfer.onSearched(result, now);
                }
            }
            case BacklogTransfer.Confirmed taken -> {
                if (transfer != null) {
                    transfer.onConfirmed(taken, now);
                }
            }
            case Listed listed -> routing.shareWith(listed.routees());
            case Signal.NEEDS_COPIES -> startCopies(now);
            case Signal.COPIES_ENDED -> {
                copySender = null;
                needsCopies = false;
                routing.endSpareCopies();
                dispatcher.slotFreed(now);
            }
            case Signal.PATIENCE_IS_OVER -> isHandingOver = true;
            case Signal.TRY_AGAIN -> triesAgain = false;
        }
    }

    private void startCopies(long now) {
        SpareCopies copies = routing.beginSpareCopies(this::wakeCopySender, now);
        copySender = context.spawnAnonymous(
                CopySender.create(context.getSelf(), traits, copies, process), DefaultThreads.props());
        context.watchWith(copySender, Signal.COPIES_ENDED);
    }

    private void wakeCopySender() {
        if (copySender != null) {
            copySender.tell(CopySender.Signal.DROP);
        }
    }

    /** Other routees would get a message without a look at its copy. */
    private void followCopies(long now) {
        if (copySender != null && (isHandingOver || transfer != null)) {
            copySender.tell(CopySender.Signal.DISMISS);
            copySender = null;
        } else if (!needsCopies
                && !isHandingOver
                && transfer == null
                && traits.key() == null
                && routing.needsSpareCopies(now)) {
            needsCopies = true;
            context.getSelf().tell(Signal.NEEDS_COPIES);
        }
    }

    /** They gather until the next event if that is near. A handle that keeps up would else be woken for runs of a few (Nagle's algorithm). */
    private void onArrivals(Optional<RequestOutcome.Failure> refusal, long now) {
        if (refusal.isEmpty() && routing.expectsAnswerSoon() && !isHandingOver) {
            tryAgainSoon();
        } else {
            takeArrivals(refusal, now);
        }
    }

    /** To be called before each event: takes in what local actors and routers have done since the last one. */
    void catchUp(boolean withArrivals, Optional<RequestOutcome.Failure> refusal, long now) {
        seats.applyAnswers(now);
        routing.routeLeftovers(now);
        if (withArrivals) {
            takeArrivals(refusal, now);
        }
    }

    private void takeArrivals(Optional<RequestOutcome.Failure> refusal, long now) {
        for (Arrivals.Batch batch = arrivals.poll(); batch != null; batch = arrivals.poll()) {
            if (refusal.isPresent()) {
                routing.reject(batch.messages, refusal.get(), now);
            } else {
                routing.route(batch.messages, batch.nested, batch.arrivedBy(now), now);
            }
            if (batch.arrivedBy(now) == now) { // routers may add as fast as it takes
                context.getSelf().tell(Signal.LOOK);
                return;
            }
        }
    }

    /** Whether {@link #advance} may need the actor's context, which other threads must not use. */
    boolean isStopping() {
        return passingOn != null || isHandingOver || transfer != null || !awaitingHandOver.isEmpty();
    }

    private <T> void subscribe(ServiceKey<T> key) {
        ActorRef<Receptionist.Listing> subscriber = context.messageAdapter(
                Receptionist.Listing.class,
                listing -> new Listed(new ListedRoutees(context.getSystem(), listing.getServiceInstances(key))));
        context.getSystem().receptionist().tell(Receptionist.subscribe(key, subscriber));
    }

    /** Messages may still be in a router's mailbox. Akka answers an {@link Identify} behind them, or at once if the router has stopped. */
    void handOver(HandleActor.HandOver order) {
        catchingUp++;
        context.pipeToSelf(
                CompletableFuture.allOf(routers.stream()
                        .map(router -> Patterns.ask(router, new Identify(this), LONGEST_MAILBOX)
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new)),
                (identity, failure) -> new CaughtUp(order));
    }

    private void onCaughtUp(HandleActor.HandOver order) {
        catchingUp--;
        awaitingHandOver.add(order.replyTo());
        if (order.patience().isZero() || !ongoing.hasUnsent()) {
            isHandingOver = true;
        } else {
            context.scheduleOnce(order.patience(), context.getSelf(), Signal.PATIENCE_IS_OVER);
        }
    }

    /** Whether an order is still to be answered, so that the handle must not stop. */
    boolean owesHandOver() {
        return catchingUp > 0 || !handedOver.isEmpty();
    }

    /** The handle has stopped. */
    void stop(Optional<RequestOutcome.Failure> refusal, long now) {
        catchUp(true, refusal, now);
        RequestOutcome why = new RequestOutcome.NotRunning(traits.deployment(), "the handle has stopped");
        arrivals.close().forEach(message -> message.end(why));
        seats.close(now);
        if (transfer != null) {
            transfer.giveUp(now);
        }
    }

    void passOn(HandleActor.PassOnBacklog order) {
        passingOn = order;
    }

    /** To be called after each message of the handle. */
    void advance(long now) {
        HandleActor.PassOnBacklog order = passingOn;
        if (order != null && routing.longestWaitNanos(now) > BACKLOG_NANOS) {
            isHandingOver |= order.orToMailboxes();
            transfer = transfer == null ? newTransfer(now) : transfer;
        }
        if (isHandingOver && ongoing.hasUnsent() && !routing.isHandingOver()) {
            transfer = transfer == null || transfer.hasFoundNoTaker() ? newTransfer(now) : transfer;
            routing.handOver();
        } else if (transfer != null && transfer.hasTaker()) {
            routing.handOver();
        }
        routing.advance(now);
        followCopies(now);
        if (transfer != null) {
            transfer.advance(now);
        }
        isHandingOver |= !awaitingHandOver.isEmpty() && !ongoing.hasUnsent();
        if ((transfer != null && transfer.isUnderWay()) || (isHandingOver && routing.canHandOverMore())) {
            tryAgainSoon();
        } else if (isHandingOver) {
            answerOrders(now);
        }
    }

    private @Nullable BacklogTransfer newTransfer(long now) {
        return routing.holdBacklog(now)
                .map(backlog -> new BacklogTransfer(context, traits, backlog, now))
                .orElse(null);
    }

    /** An order does not wait for the replies to later messages, since entities go on sending until the node shuts down. */
    private void answerOrders(long now) {
        BacklogTransfer its = transfer;
        awaitingHandOver.forEach(
                replyTo -> handedOver.add(new HandedOver(replyTo, its == null ? 0 : its.lastWithReplyId())));
        awaitingHandOver.clear();
        while (!handedOver.isEmpty()
                && (its == null || !its.awaitsEndOf(handedOver.getFirst().pieceId(), now))) {
            handedOver.remove(0).replyTo().tell(Done.getInstance());
        }
        if (!handedOver.isEmpty()) {
            tryAgainSoon();
        }
    }

    private void tryAgainSoon() {
        if (!triesAgain) {
            triesAgain = true;
            context.scheduleOnce(PAUSE, context.getSelf(), Signal.TRY_AGAIN);
        }
    }
}
