package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.handle.directory.Routes;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.routing.ReplicaSender;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.payload.PackedRun;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.ValueTooLarge;
import io.swell.shared.protocol.payload.WireFormat;
import io.swell.shared.protocol.runs.LocalActor;
import io.swell.shared.protocol.runs.LocalActor.Taker;
import io.swell.shared.transport.LocalActors;
import io.swell.shared.transport.Passage;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.Peer;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends a handle's messages to replicas and decodes their answers. Only messages to other JVMs are encoded. */
final class ReplicaMessages implements ReplicaSender {

    /** An actor may take any time for a router's message. */
    static final Duration NO_DEADLINE = Duration.ofDays(3_650);

    private final HandleId id;
    private final HandleRegistry process;
    private final Serialization serialization;
    private final PayloadFormat format;
    private final PayloadChannel channel;
    private final LongSupplier nanoTime;
    private final ActorRef<HandleCommand> self;
    private final LocalActors localActors;
    private Routes routes = Routes.NOT_KNOWN_YET;
    private Map<ReplicaId, Taker> takers = Map.of();

    /** The local actors that were offered a request, and have not admitted it yet. Null until a local actor has joined. */
    private volatile @Nullable Queue<Taker> withOffers;

    /** What {@link #pack} has made for the next request. */
    private @Nullable Payload packed;

    private boolean hasLocalReplica;
    private boolean isOfLocalPool;

    /** Null until there is one. */
    private @Nullable UnsendableClasses unsendable;

    ReplicaMessages(ActorContext<HandleCommand> context, HandleId id, HandleRegistry process, LongSupplier nanoTime) {
        this.process = process;
        this.id = id;
        this.nanoTime = nanoTime;
        this.serialization = SerializationExtension.get(context.getSystem());
        this.format = PayloadFormat.get(context.getSystem());
        this.channel = PayloadChannel.get(context.getSystem());
        this.self = context.getSelf();
        this.localActors = LocalActors.of(context.getSystem());
    }

    /** The messages of a local pool are never copied, not even in tests. */
    void serveLocalPool() {
        isOfLocalPool = true;
    }

    List<ActorRef<ReplicaCommand>> running() {
        return routes.replicas().replicas().stream()
                .flatMap(it -> routes.find(it.replica()).stream())
                .toList();
    }

    void use(Routes newer) {
        routes = newer;
        List<ReplicaLoad> replicas = newer.replicas().replicas();
        hasLocalReplica = replicas.stream().anyMatch(ReplicaLoad::isHere);
        if (unsendable != null) {
            unsendable.keepOnly(replicas.stream()
                    .flatMap(it -> newer.find(it.replica()).stream())
                    .map(ref -> ref.path().address())
                    .collect(Collectors.toSet()));
        }
    }

    @Override
    public Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos) {
        ActorRef<ReplicaCommand> replica =
                routes.find(attempt.replica().replica()).orElseThrow();
        Call call = attempt.call();
        Payload ready = packed;
        packed = null;
        if (!channel.takes(attempt.encodedBytes(), replica)) {
            return noRoom();
        }
        try {
            Payload payload = ready != null ? ready : payloadOf(call, replica);
            int bytes = 0;
            if (!isLocal(replica)) {
                bytes = payload.encodedSize() + call.context().bytes();
                Optional<String> tooLarge = channel.whyTooLarge("request", bytes);
                if (tooLarge.isPresent()) {
                    logUnsendable(call, tooLarge.get());
                    return Optional.of(
                            new HandlerFailed(id.deployment(), HandlerFailed.REQUEST_TOO_LARGE, tooLarge.get()));
                }
                attempt.encodedAs(bytes);
                if (!channel.takes(bytes, replica)) {
                    return noRoom();
                }
            }

            Supplier<Execute> request = requestOf(attempt, payload, waitedNanos, nextWaitedNanos);
            Taker taker = takers.isEmpty() || !call.isMessage()
                    ? null
                    : takers.get(attempt.replica().replica());
            if (taker != null) {
                taker.offer(request.get());
                Objects.requireNonNull(withOffers).add(taker);
                return Optional.empty();
            }
            Passage passage = channel.send(bytes, request, replica);
            if (passage != null) {
                attempt.travels(passage);
            }
            return Optional.empty();
        } catch (Throwable e) { // also from the request's own methods, such as equals: the handle must go on
            return Optional.of(unsendable(call, e));
        }
    }

    /** It is made when it leaves, since its deadline counts from then. */
    private Supplier<Execute> requestOf(Attempt attempt, Payload payload, long waitedNanos, long nextWaitedNanos) {
        Call call = attempt.call();
        long requestId = attempt.id();
        Optional<Routed> routed = call.isMessage()
                ? Optional.of(new OutgoingRun(call.run().messages())
                        .routed(attempt.afterId(), attempt.isForced(), carriesState(call)))
                : Optional.empty();
        return () -> new Execute(
                requestId,
                payload,
                routed.isEmpty() ? Duration.ofNanos(call.remainingNanos(nanoTime.getAsLong())) : NO_DEADLINE,
                self,
                1 + waitedNanos / 1_000,
                nextWaitedNanos == 0 ? 0 : 1 + nextWaitedNanos / 1_000,
                call.context(),
                attempt.isRepeat() ? call.chain().again() : call.chain(),
                routed);
    }

    @Override
    public @Nullable Taker join(ReplicaId replica, LocalActor.Seat seat) {
        LocalActor actor = localActors.find(replica);
        if (actor == null) {
            return null;
        }
        if (withOffers == null) {
            takers = new HashMap<>();
            withOffers = new ConcurrentLinkedQueue<>();
        }
        return takers.computeIfAbsent(replica, _ -> actor.join(self, seat));
    }

    @Override
    public void admitLocally() {
        Queue<Taker> waiting = withOffers;
        if (waiting != null) {
            for (Taker taker = waiting.poll(); taker != null; taker = waiting.poll()) {
                taker.admit();
            }
        }
    }

    @Override
    public void leave(ReplicaId replica) {
        Objects.requireNonNull(takers.remove(replica)).leave();
    }

    @Override
    public Optional<HandleCommand> adopt(Attempt attempt) {
        ReplicaId replica = attempt.replica().replica();
        Execute request = requestOf(attempt, Payload.of(attempt.call().firstContent()), 0, 0)
                .get();
        return Objects.requireNonNull(takers.get(replica)).adopt(request)
                ? Optional.empty()
                : Optional.of(new HandleCommand.RequestFailed(
                        attempt.id(),
                        HandlerFailed.REPLICA_STOPPED,
                        "replica " + replica + " ended while it had the request",
                        false,
                        false,
                        Optional.empty()));
    }

    @Override
    public boolean copiesLocally() {
        return format.copiesLocalValues() && !isOfLocalPool;
    }

    private boolean carriesState(Call message) {
        return message.run().first().isAddressed()
                && !routes.replicas().limits().routing().statelessBroadcasts();
    }

    /** A router's message is logged when it stays, or as a dead letter. */
    private void logUnsendable(Call call, String why) {
        if (!call.isMessage()) {
            HandleLog.unsendable(id, why);
        }
    }

    private HandlerFailed unsendable(Call call, Throwable e) {
        String why = message(e);
        logUnsendable(call, why);
        return new HandlerFailed(
                id.deployment(),
                e instanceof ValueTooLarge ? HandlerFailed.REQUEST_TOO_LARGE : HandlerFailed.REQUEST_UNSENDABLE,
                why);
    }

    private Payload payloadOf(Call single, ActorRef<ReplicaCommand> replica) throws NotSerializableException {
        Object request = single.firstContent();
        if (request instanceof Payload encoded) {
            return encoded;
        }
        if (isOfLocalPool) {
            return Payload.of(request);
        }
        if (isLocal(replica)) {
            return single.isMessage() ? format.localMessage(request) : format.local(request);
        }
        if (!single.isMessage() || !mayStay(single.run().first())) {
            return Payload.of(request).encode(serialization, WireFormat.PACKED);
        }
        String why = whyItIsKept(single.run().first(), replica);
        if (why != null) {
            throw new NotSerializableException(why);
        }
        return format.encodeDeclared(request);
    }

    /**
     * Whether a local actor could take the message instead, now or once it has started. This process then has the actor's code, so a class that it does not declare is
     * one that the others do not know.
     */
    private boolean mayStay(RoutedMessage message) {
        return mayRunActorHere() && !message.isAddressed() && !(message.content() instanceof Payload);
    }

    @Override
    public boolean mayRunActorHere() {
        return hasLocalReplica || process.mayRun(id.deployment());
    }

    private static boolean isLocal(ActorRef<ReplicaCommand> replica) {
        return replica.path().address().hasLocalScope();
    }

    @Override
    public int pack(List<RoutedMessage> messages, ReplicaId replica) {
        ActorRef<ReplicaCommand> ref = routes.find(replica).orElseThrow();
        boolean staysHere = isLocal(ref) && !(messages.getFirst().content() instanceof Payload);
        boolean isChecked = !staysHere && mayStay(messages.getFirst());
        List<RoutedMessage> offered = isChecked ? readableFront(messages, ref) : messages;
        if (offered.isEmpty()) {
            return 1;
        }
        if (isOfLocalPool) {
            packed = Payload.of(new OutgoingRun(offered));
            return offered.size();
        }
        try {
            PackedRun.Front front = isChecked
                    ? format.packDeclared(new OutgoingRun(offered))
                    : format.pack(new OutgoingRun(offered), staysHere);
            packed = front.payload();
            return front.size();
        } catch (Throwable failsAgainWhenSentAlone) {
            return 1;
        }
    }

    private List<RoutedMessage> readableFront(List<RoutedMessage> messages, ActorRef<ReplicaCommand> replica) {
        return unsendable == null
                ? messages
                : messages.stream()
                        .takeWhile(it -> whyItIsKept(it, replica) == null)
                        .toList();
    }

    /** Null unless earlier messages of its class speak against this replica. For its replies, it stays only if a local actor can take it. */
    private @Nullable String whyItIsKept(RoutedMessage message, ActorRef<ReplicaCommand> replica) {
        if (unsendable == null) {
            return null;
        }
        String why = unsendable.whyRepliesLose(message.content());
        return why != null
                        && !message.isOvertaken()
                        && routes.replicas().replicas().stream().anyMatch(it -> it.isHere() && it.isUsable())
                ? why
                : unsendable.whyUnreadable(message.content(), replica.path().address());
    }

    void keep(HandleCommand.KeepMessages request) {
        unsendableClasses().hadLossyReply(request.type(), request.why());
    }

    @Override
    public boolean mustStay(RoutedMessage message) {
        Object content = message.content();
        if (!mayStay(message) || format.hasAkkaSerializer(content.getClass())) {
            return false;
        }
        try {
            format.encodeDeclared(content);
            return false;
        } catch (Throwable e) { // also from the message's own methods
            return true;
        }
    }

    @Override
    public void wasUnreadable(RoutedMessage message, ReplicaId replica, String error) {
        if (mayStay(message)) {
            routes.find(replica)
                    .ifPresent(ref -> unsendableClasses()
                            .wasUnreadable(message.content(), ref.path().address(), error));
        }
    }

    @Override
    public void stays(RoutedMessage message, ReplicaId keeper, String why) {
        if (message.content() instanceof Payload) { // from a node that has stopped; its class is not known here
            return;
        }
        Class<?> type = message.content().getClass();
        if (unsendableClasses().isNewToLog(type)) {
            HandleLog.stays(id.deployment(), type, why);
        }
        if (unsendableClasses().isNewTo(keeper, type)) {
            routes.find(keeper).ifPresent(ref -> ref.tell(new ReplicaCommand.MessagesStay(type)));
        }
    }

    private UnsendableClasses unsendableClasses() {
        if (unsendable == null) {
            unsendable = new UnsendableClasses(format);
        }
        return unsendable;
    }

    @Override
    public void askForPace(ReplicaId replica) {
        routes.find(replica).ifPresent(ref -> channel.sendIfRoom(new ReplicaCommand.Inquire(0, self), ref));
    }

    private Optional<RequestOutcome.Failure> noRoom() {
        return Optional.of(new Rejected(id.deployment(), 0, "the connection for large requests is full"));
    }

    @Override
    public void declineSlot(ReplicaId replica) {
        routes.find(replica).ifPresent(ref -> channel.sendIfRoom(new ReplicaCommand.DeclineSlot(self), ref));
    }

    @Override
    public void abandon(Attempt attempt) {
        ReplicaId replica = attempt.replica().replica();
        HandleLog.abandoned(id, replica, attempt.id());
        ReplicaCommand.Abandon order = new ReplicaCommand.Abandon(attempt.id(), self, attempt.isSuperseded());
        routes.find(replica).ifPresent(ref -> channel.sendIfRoom(order, ref));
    }

    @Override
    public void inquire(Attempt attempt) {
        routes.find(attempt.replica().replica())
                .ifPresent(ref -> channel.sendIfRoom(new ReplicaCommand.Inquire(attempt.id(), self), ref));
    }

    @Override
    public Optional<Passage> roundTrip(ReplicaId replica) {
        return routes.find(replica).map(channel::peerOf).map(Peer::roundTrip);
    }

    @Override
    public boolean reaches(ReplicaId replica) {
        return routes.find(replica).isPresent();
    }

    /** The response, or why it cannot be decoded. */
    RequestOutcome read(Payload response) {
        try {
            return new RequestOutcome.Completed(response.decode(serialization));
        } catch (Throwable e) { // also errors of the response's class or serializer
            String why = message(e);
            HandleLog.unreadable(id, why);
            return new HandlerFailed(id.deployment(), HandlerFailed.RESPONSE_UNREADABLE, why);
        }
    }

    /** With the class of an exception that only its name explains. Does not throw, even if the exception's own method does. */
    static String message(Throwable e) {
        String type = e instanceof NotSerializableException ? "" : e.getClass().getName() + ": ";
        try {
            String message = e.getMessage();
            return type + (message == null ? "no message" : message);
        } catch (Throwable unreadable) {
            return type + "no readable message";
        }
    }
}
