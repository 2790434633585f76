package io.swell.shared.transport;

import akka.Done;
import akka.actor.ActorIdentity;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.LargeMessage.Piece;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to replicas, responses to handles, replies of actors to their recipients, and commands to replica hosts, without
 * overflowing Akka's queues. Within the process they are sent at once.
 *
 * <h2>Design notes</h2>
 *
 * <p><b>First contact.</b> A frame beyond the receiver's limit resets the connection, so this process first asks the other for its
 * {@link Frames}. The answer is the name of an actor, found with {@code Identify}. Until it comes, only frames are sent that every
 * process takes.
 *
 * <p><b>Three ways.</b> A small message takes the ordinary connection. One above 64 KiB goes to the other side's {@link LargeMessages}, on
 * Artery's connection for large messages if both have that, so that it delays no small ones. What fits no shared frame goes in pieces.
 *
 * <p><b>Window.</b> Artery drops what its queue cannot hold. So each connection has an {@link Outlet}, which fills only a part of that
 * queue, and keeps the rest waiting in order. It sends marks between the messages, which Akka answers on the other side. An answer
 * proves that all before the mark have arrived or are lost, and opens the window by as much. A mark is repeated until it is answered, or
 * the cluster has removed the process.
 *
 * <p><b>Pieces.</b> The receiver sets the pace, and takes memory for a payload only when it begins to fetch that:
 *
 * <pre>
 * OutgoingTransfers                   IncomingTransfers
 *     Offer(sizes)            ──►     waits for memory, or answers Declined
 *                             ◄──     Fetch(0, 0) each second while it waits
 *                             ◄──     Fetch(from, to), two at a time
 *     Piece, Piece, ...       ──►
 *                             ◄──     Fetch(end, end)
 *     envelope, or Withdrawn  ──►     passes the message on
 * </pre>
 *
 * <p>The offer and each {@code Fetch} are repeated after a second of silence. Either side gives up after a minute of it, or after three
 * seconds if the other is no member.
 *
 * <p><b>Replies.</b> Each reply of a router's actor passes its {@link ReplyOutbox}, and reaches the recipient on the ordinary connection,
 * which keeps the order. One that fits no ordinary frame is sent ahead, and parked on the other side. Once a mark confirms that, a
 * {@link ReplyTicket} takes its place in the line, and is read as the reply. Later replies to that recipient wait behind the ticket.
 *
 * <p><b>Back-pressure.</b> No thread blocks. A handle sends nothing while the window is closed, and a replica keeps the slot of an answer
 * that waits. Replies cannot be refused so easily, since the actor has already made them: {@link UnsentReplies} counts them, pauses the
 * actors between two messages at its limit, and turns replies into dead letters only at its ceiling.
 *
 * <p><b>Losses.</b> A broken connection loses frames without notice, and this class does not find them. A handle asks the replica about a
 * router's message once its {@link Passage} is over, and sends a missing one again, a few times at most. A call has its timeout. A reply is
 * sent at most once, as in Akka; the loss of a large one shows when its ticket arrives. Small replies and tickets travel as a
 * {@link CountedReply} where {@link ReplyLosses} allows it, and {@link SentReplies} asks the other side how many have arrived.
 */
public final class PayloadChannel implements Extension {

    private enum Way {
        ORDINARY,
        LARGE,
        PIECES
    }

    /** How the {@link LargeMessages} of another process is reached. */
    private record Route(Outlet outlet, akka.actor.ActorRef relay) {}

    private static final ExtensionId<PayloadChannel> ID = new ExtensionId<>() {
        @Override
        public PayloadChannel createExtension(akka.actor.typed.ActorSystem<?> system) {
            return new PayloadChannel(system);
        }
    };

    private static final String ARTERY = "akka.remote.artery.";
    private static final String NAME = "swell-large-messages";

    /** Has its own connection if it is in {@code large-message-destinations}, as in {@code swell-node.conf}. */
    public static final String PATH = "/system/" + NAME;

    /** The same actor on the ordinary connection, since Artery chooses the connection by the path as it is written. */
    private static final String ORDINARY_PATH = "/system/.." + PATH;

    /** Bytes of one reply, as of a large frame. Many actors may reply before any of them pauses, so it is less than for values. */
    private static final long LONGEST_REPLY = 8_196 * 1_024;

    /** From this size on, a message would noticeably delay those behind it on the same connection. */
    private static final long LARGE = 64 * 1_024;

    /** Bytes under way to one process: enough for a fast network, and soon delivered on a slow one. */
    private static final long ORDINARY_BYTES = 4 << 20;

    private static final long LARGE_BYTES = 32 << 20;

    /** Messages that wait to be sent may take this part of the heap. */
    private static final int HEAP_SHARE = 8;

    /** Until an unanswered mark is repeated. Later pauses add a share of the wait so far. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    private static final int PAUSES_IN_WAIT = 16;
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(8);

    /** Bytes of a piece, unless an ordinary frame holds fewer. */
    private static final int PIECE = 128 * 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(PayloadChannel.class);

    private static final List<byte[]> NO_ARRAYS = List.of(new byte[0]);

    private final ActorSystem system;
    private final int longestInPieces;
    private final OutgoingTransfers transfers;
    private final ActorRef<Object> largeMessages;
    private final ActorRefResolver resolver;
    private final boolean isCluster;
    private final Frames own;
    private final Outlet.Limits ordinaryLimits;
    private final Outlet.Limits largeLimits;
    private final int lanes;
    private final Map<Address, Peer> peers = new ConcurrentHashMap<>();
    private final UnsentReplies unsentReplies;
    private final ReplyLosses replyLosses;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final long mostWaitingBytes = Runtime.getRuntime().maxMemory() / HEAP_SHARE;

    private PayloadChannel(akka.actor.typed.ActorSystem<?> typed) {
        this.system = Adapter.toClassic(typed);
        this.resolver = ActorRefResolver.get(typed);
        Config config = typed.settings().config();
        this.isCluster = system.settings().HasCluster();
        boolean isRemote = config.hasPath(ARTERY + "advanced.maximum-frame-size");
        this.own = Frames.of(config);
        this.ordinaryLimits = new Outlet.Limits(
                isRemote ? config.getInt(ARTERY + "advanced.outbound-message-queue-size") / 2 : 1, ORDINARY_BYTES);
        this.largeLimits = new Outlet.Limits(
                isRemote ? config.getInt(ARTERY + "advanced.outbound-large-message-queue-size") / 2 : 1, LARGE_BYTES);
        this.lanes = isRemote ? config.getInt(ARTERY + "advanced.outbound-lanes") : 1;
        this.longestInPieces = PayloadFormat.maxSize(config);
        this.unsentReplies = new UnsentReplies(
                Runtime.getRuntime().maxMemory(),
                this::isReachable,
                DefaultThreads.context(system),
                task -> after(FIRST_PAUSE, task));
        this.transfers = new OutgoingTransfers(this::longestPiece, this::sendStep);
        this.replyLosses = new ReplyLosses(system, this::after);
        typed.systemActorOf(ArrivedReplies.answering(), ArrivedReplies.NAME, DefaultThreads.props());
        this.largeMessages = typed.systemActorOf(
                LargeMessages.create(
                        transfers,
                        self -> new IncomingTransfers(longestInPieces, mostWaitingBytes, self, this::sendStep),
                        this::isGone),
                NAME,
                DefaultThreads.props());
        // Other processes take the sign to mean that the actors above exist.
        typed.systemActorOf(Behaviors.ignore(), own.sign(), DefaultThreads.props());
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeClusterShutdown(), "swell-large-replies", this::repliesSent);
        DroppedMessages.sendAgain(typed, this::isGone);
        SourceRefRelay.start(typed, this);
    }

    public static PayloadChannel get(akka.actor.typed.ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Why so many bytes of payload and baggage cannot be sent to another process; empty if they can. */
    public Optional<String> whyTooLarge(String what, int bytes) {
        return bytes <= longestInPieces
                ? Optional.empty()
                : Optional.of("the " + what + " takes " + bytes + " bytes, more than the " + longestInPieces
                        + " of swell.values.max-size");
    }

    /** Whether a request of this size may be sent now: a large one needs room on its connection, or in memory to wait for that. */
    public boolean takes(int bytes, ActorRef<?> replica) {
        Peer peer = !fitsAnyFrame(bytes) && isFull() ? peerOf(replica) : null;
        return peer == null
                || switch (wayOf(bytes, peer)) {
                    case ORDINARY -> true;
                    case LARGE -> peer.large().hasRoom();
                    case PIECES -> false;
                };
    }

    private static Way wayOf(int bytes, Peer peer) {
        if (fitsAnyFrame(bytes)) {
            return Way.ORDINARY;
        }
        Frames frames = peer.frames().known();
        if (frames.fitsOrdinary(bytes) && (bytes <= LARGE || !frames.fitsLarge(bytes))) {
            return Way.ORDINARY;
        }
        return frames.fitsLarge(bytes) ? Way.LARGE : Way.PIECES;
    }

    private int longestPiece(ActorRef<?> receiver) {
        Frames frames = Objects.requireNonNull(peerOf(receiver)).frames().known();
        return (int) Math.min(PIECE, frames.ordinaryPayload());
    }

    /** Whether messages that wait to be sent take so much memory that no more should be begun. */
    public boolean isFull() {
        // One payload in pieces must never suffice, or it would hold up small calls.
        return waitingBytes.get() > mostWaitingBytes || transfers.bytes() > Math.max(mostWaitingBytes, longestInPieces);
    }

    /** The process of an actor; null for this one. */
    public @Nullable Peer peerOf(ActorRef<?> actor) {
        Address address = actor.path().address();
        return address.hasLocalScope() ? null : peers.computeIfAbsent(address, this::newPeer);
    }

    /**
     * Sends a request.
     *
     * @param bytes of its encoded payload and its baggage
     * @param request creates it when it is sent
     * @return null for a replica in this process
     */
    public @Nullable Passage send(int bytes, Supplier<Execute> request, ActorRef<ReplicaCommand> replica) {
        Peer peer = peerOf(replica);
        if (peer == null) {
            replica.tell(request.get());
            return null;
        }
        return switch (wayOf(bytes, peer)) {
            case ORDINARY -> peer.ordinary().follow(bytes, () -> tell(request.get(), bytes, replica, peer));
            case LARGE ->
                peer.large().follow(bytes, () -> {
                    Execute execute = request.get();
                    sendLarge(new LargeMessage.Request(execute, replica), execute.request(), replica);
                });
            case PIECES -> requestInPieces(request, replica);
        };
    }

    private Passage requestInPieces(Supplier<Execute> request, ActorRef<ReplicaCommand> replica) {
        Execute first = request.get();
        AtomicReference<BooleanSupplier> isOver = new AtomicReference<>(() -> false);
        long transfer = offer(
                first.request().arrays(),
                replica,
                new OutgoingTransfers.Ending(
                        id -> isOver.set(sendStep(
                                new LargeMessage.RequestEnvelope(
                                        id, new LargeMessage.Request(request.get(), replica).withArrays(NO_ARRAYS)),
                                largeMessagesAt(replica))::isOver),
                        why -> first.replyTo()
                                .tell(new RequestFailed(
                                        first.requestId(),
                                        HandlerFailed.REQUEST_TOO_LARGE,
                                        "the request " + why,
                                        false)),
                        () -> isOver.set(() -> true)));
        return new Passage() {
            @Override
            public boolean withdraw() {
                return transfers.remove(transfer).isPresent();
            }

            @Override
            public boolean isOver() {
                return Objects.requireNonNull(isOver.get()).getAsBoolean();
            }
        };
    }

    private void answerInPieces(RequestCompleted answer, ActorRef<HandleCommand> handle, Runnable whenSent) {
        LargeMessage.Response emptied = new LargeMessage.Response(answer, handle).withArrays(NO_ARRAYS);
        offer(
                answer.response().arrays(),
                handle,
                new OutgoingTransfers.Ending(
                        id -> {
                            sendStep(new LargeMessage.ResponseEnvelope(id, emptied), largeMessagesAt(handle));
                            whenSent.run();
                        },
                        why -> {
                            send(
                                    new RequestFailed(
                                            answer.requestId(),
                                            HandlerFailed.RESPONSE_TOO_LARGE,
                                            "the response " + why,
                                            answer.inLine()),
                                    handle);
                            whenSent.run();
                        },
                        whenSent));
    }

    private long offer(List<byte[]> arrays, ActorRef<?> receiver, OutgoingTransfers.Ending ending) {
        long id = transfers.offer(arrays, largeMessages.narrow(), largeMessagesAt(receiver), ending);
        largeMessages.tell(LargeMessages.Signal.OFFERED);
        return id;
    }

    private Passage sendStep(LargeMessage step, ActorRef<LargeMessage> receiver) {
        Route route = routeTo(receiver);
        return route.outlet()
                .follow(
                        step instanceof Piece piece ? piece.bytes().length : 0,
                        () -> route.relay().tell(step, akka.actor.ActorRef.noSender()));
    }

    private Route routeTo(ActorRef<LargeMessage> relay) {
        Peer peer = Objects.requireNonNull(peerOf(relay));
        if (peer.frames().known().hasLarge()) {
            return new Route(peer.large(), Adapter.toClassic(relay));
        }
        return new Route(
                peer.pieces(),
                own.hasLarge() ? actor(relay.path().address() + ORDINARY_PATH) : Adapter.toClassic(relay));
    }

    private ActorRef<LargeMessage> largeMessagesAt(ActorRef<?> neighbour) {
        return resolver.resolveActorRef(neighbour.path().address() + PATH);
    }

    /**
     * Answers a request.
     *
     * @param whenSent called once, on any thread, if the answer has to wait
     * @return whether it was sent at once
     */
    public boolean answer(HandleCommand answer, ActorRef<HandleCommand> handle, Runnable whenSent) {
        int bytes = answer instanceof RequestCompleted completed
                ? completed.response().encodedSize()
                : 0;
        Peer peer = fitsAnyFrame(bytes) ? null : peerOf(handle);
        Way way = peer == null ? Way.ORDINARY : wayOf(bytes, peer);
        if (peer != null && way != Way.ORDINARY && answer instanceof RequestCompleted completed) {
            if (way == Way.PIECES) {
                answerInPieces(completed, handle, whenSent);
                return false;
            }
            return peer.large()
                            .send(
                                    bytes,
                                    () -> sendLarge(
                                            new LargeMessage.Response(completed, handle), completed.response(), handle),
                                    whenSent)
                    == null;
        }
        return send(answer, bytes, handle, whenSent);
    }

    /** Why a reply of a router's actor cannot be sent to another process; empty if it can. */
    public Optional<String> whyReplyIsTooLarge(int bytes) {
        long limit = Math.max(Math.max(own.ordinary(), own.large()) - Frames.OVERHEAD, LONGEST_REPLY);
        return bytes <= limit
                ? Optional.empty()
                : Optional.of("it takes " + bytes + " bytes, more than the " + limit
                        + " that a reply may have; send it in parts");
    }

    /** Whether Akka sends a message of so many bytes, by the settings of this process. */
    public boolean fitsOwnFrame(long bytes) {
        return own.fitsOrdinary(bytes);
    }

    /** Whether a plain {@code tell} can carry so many bytes to another process, whatever its settings. */
    public static boolean fitsAnyFrame(long bytes) {
        return Frames.SMALLEST.fitsOrdinary(bytes);
    }

    /** Whether the actor is on a member with the role {@code handle}, which can read an {@link EncodedReply}. */
    public boolean isAtCaller(akka.actor.ActorRef actor) {
        return isCluster
                && Cluster.get(system)
                        .state()
                        .members()
                        .exists(member -> member.hasRole("handle")
                                && member.address().equals(actor.path().address()));
    }

    /** For the replies of one actor. */
    public ReplyOutbox newOutbox(DeploymentId deployment) {
        return new ReplyOutbox(deployment, this, unsentReplies, replyLosses, DefaultThreads.context(system));
    }

    /**
     * Sends a reply ahead if it fits no ordinary frame. Completes with what must then be sent to the recipient: the reply if it fits, or else
     * its ticket.
     */
    CompletionStage<Object> sendAhead(EncodedReply reply, akka.actor.ActorRef recipient) {
        ActorRef<Object> typed = Adapter.toTyped(recipient);
        Peer peer = Objects.requireNonNull(peerOf(typed));
        return peer.frames()
                .answer()
                .exceptionally(silence -> own.sharedWithSilent())
                .thenCompose(frames -> {
                    if (frames.fitsOrdinary(reply.size())) {
                        return CompletableFuture.completedFuture(reply);
                    }
                    ReplyTicket ticket = new ReplyTicket(
                            reply.deployment(), ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
                    EncodedReply ahead = reply.aheadOf(ticket);
                    CompletableFuture<Object> rest = new CompletableFuture<>();
                    Runnable whenOver = () -> rest.complete(ticket);
                    if (frames.fitsLarge(reply.size())) {
                        akka.actor.ActorRef relay = Adapter.toClassic(largeMessagesAt(typed));
                        peer.large()
                                .sendWithReceipt(
                                        reply.size(),
                                        () -> relay.tell(ahead, akka.actor.ActorRef.noSender()),
                                        whenOver);
                    } else {
                        replyInPieces(ahead, typed, whenOver);
                    }
                    return rest;
                });
    }

    private void replyInPieces(EncodedReply reply, ActorRef<?> recipient, Runnable whenOver) {
        ReplySerializer serializer = new ReplySerializer((ExtendedActorSystem) system);
        String manifest = serializer.manifest(reply);
        DeploymentId deployment = reply.deployment();
        Consumer<String> lost = why -> {
            LOG.warn("A reply is lost: it {}. deployment={} recipient={}", why, deployment, recipient.path());
            whenOver.run();
        };
        offer(
                List.of(serializer.toBinary(reply)),
                recipient,
                new OutgoingTransfers.Ending(
                        id -> {
                            Route route = routeTo(largeMessagesAt(recipient));
                            LargeMessage envelope = new LargeMessage.ReplyEnvelope(id, manifest);
                            route.outlet()
                                    .sendWithReceipt(
                                            0,
                                            () -> route.relay().tell(envelope, akka.actor.ActorRef.noSender()),
                                            whenOver);
                        },
                        lost,
                        () -> lost.accept("was not fetched by its recipient's node")));
    }

    /** A replica ends once it has replied, and its node must stay until the replies have left. */
    private CompletionStage<Done> repliesSent() {
        Duration phase = Duration.ofNanos(CoordinatedShutdown.get(system)
                .timeout(CoordinatedShutdown.PhaseBeforeClusterShutdown())
                .toNanos());
        CompletableFuture<Done> sent = new CompletableFuture<>();
        unsentReplies.whenAllSent(() -> sent.complete(Done.done()));
        return sent.completeOnTimeout(Done.done(), phase.toMillis() * 9 / 10, TimeUnit.MILLISECONDS);
    }

    /** Sends a message that is not repeated soon, perhaps later. */
    public <T> void send(T message, ActorRef<T> receiver) {
        send(message, 0, receiver, () -> {});
    }

    private <T> boolean send(T message, int bytes, ActorRef<T> receiver, Runnable whenSent) {
        Peer peer = peerOf(receiver);
        if (peer == null) {
            receiver.tell(message);
            return true;
        }
        return peer.ordinary().send(bytes, () -> tell(message, bytes, receiver, peer), whenSent) == null;
    }

    private static <T> void tell(T message, int bytes, ActorRef<T> receiver, Peer peer) {
        peer.open().send(message, bytes + Frames.OVERHEAD, receiver, System.nanoTime());
    }

    /** Sends a message that its sender repeats; does nothing if the connection has no room. */
    public <T> void sendIfRoom(T message, ActorRef<T> receiver) {
        Peer peer = peerOf(receiver);
        if (peer == null || peer.hasRoom()) {
            send(message, receiver);
        }
    }

    private void sendLarge(LargeMessage message, Payload payload, ActorRef<?> receiver) {
        largeMessagesAt(receiver).tell(payload.hasAttachments() ? new LargeMessage.WithFiles(message) : message);
    }

    /** Marks are answered by Akka itself. The number after a path chooses one of Artery's lanes. */
    private Peer newPeer(Address address) {
        List<akka.actor.ActorRef> ordinary = IntStream.range(0, lanes)
                .mapToObj(lane -> actor(address + "/system" + (lanes == 1 ? "" : "#" + (lanes + lane))))
                .toList();
        // Artery connects on first use, in each direction. With this question and its answer, no call has to wait for
        // that.
        Patterns.ask(ordinary.getFirst(), new Identify("connect"), LONGEST_TIMEOUT);
        List<akka.actor.ActorRef> large = List.of(actor(address + PATH));
        List<akka.actor.ActorRef> pieces = own.hasLarge() ? List.of(actor(address + ORDINARY_PATH)) : large;
        // Pieces on the ordinary connection share its queue, and must leave a quarter of it to the program.
        Outlet.Limits pieceLimits = new Outlet.Limits(
                Math.max(1, Math.min(largeLimits.messages(), ordinaryLimits.messages() / 2)), LARGE_BYTES);
        OpenFrames open = new OpenFrames(Frames.SMALLEST.ordinaryPayload());
        return new Peer(
                new Outlet(ordinaryLimits, outlet -> mark(address, ordinary, outlet, Duration.ZERO), waitingBytes),
                new Outlet(largeLimits, outlet -> mark(address, large, outlet, Duration.ZERO), waitingBytes),
                new Outlet(pieceLimits, outlet -> mark(address, pieces, outlet, Duration.ZERO), waitingBytes),
                new SharedFrames(
                        () -> incarnationAt(address),
                        () -> askForFrames(address).thenApply(frames -> {
                            open.resize(Math.min(LARGE, frames.ordinaryPayload()));
                            return frames;
                        })),
                open);
    }

    /** Fails while Swell has not started there. A selection always takes the ordinary connection. */
    private CompletionStage<Frames> askForFrames(Address address) {
        String signs = address + "/system/" + Frames.SIGN + "*";
        return Patterns.ask(system.actorSelection(signs), new Identify(signs), LONGEST_TIMEOUT)
                .thenApply(answer -> ((ActorIdentity) answer).getActorRef().orElseThrow())
                .thenApply(sign -> own.sharedWith(sign.path().name()));
    }

    /** 0 if it is no member. */
    private long incarnationAt(Address address) {
        if (isCluster) {
            for (Member member : Cluster.get(system).state().getMembers()) {
                if (member.address().equals(address)) {
                    return member.uniqueAddress().longUid();
                }
            }
        }
        return 0;
    }

    private akka.actor.ActorRef actor(String path) {
        return Adapter.toClassic(resolver.resolveActorRef(path));
    }

    /** A mark may be lost with its connection, so it is repeated. The pauses grow slowly, since a working link must be noticed soon. */
    private void mark(Address address, List<akka.actor.ActorRef> actors, Outlet outlet, Duration waited) {
        long mark = outlet.sent();
        var _ = CompletableFuture.allOf(actors.stream()
                        .map(actor -> Patterns.ask(actor, new Identify(mark), LONGEST_TIMEOUT)
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .thenRun(() -> outlet.confirmed(mark));
        Duration pause = Collections.min(List.of(LONGEST_TIMEOUT, FIRST_PAUSE.plus(waited.dividedBy(PAUSES_IN_WAIT))));
        Runnable repeat = () -> {
            if (!outlet.awaits(mark)) {
                return;
            }
            if (isGone(address)) {
                peers.remove(address);
                outlet.close();
            } else {
                mark(address, actors, outlet, waited.plus(pause));
            }
        };
        after(pause, repeat);
    }

    private void after(Duration pause, Runnable task) {
        try {
            system.scheduler().scheduleOnce(pause, task, DefaultThreads.context(system));
        } catch (IllegalStateException hasTerminated) {
            // Nothing is sent any more.
        }
    }

    private boolean isReachable(Address address) {
        return !isCluster
                || !Cluster.get(system)
                        .state()
                        .unreachable()
                        .exists(member -> member.address().equals(address));
    }

    /** Whether the cluster has removed the process. Before this one has joined, nothing is known. */
    private boolean isGone(Address address) {
        if (!isCluster) {
            return false;
        }
        Set<Address> members = StreamSupport.stream(
                        Cluster.get(system).state().getMembers().spliterator(), false)
                .map(Member::address)
                .collect(Collectors.toSet());
        return !members.isEmpty() && !members.contains(address);
    }
}
