package io.swell.shared.transport;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.transport.UnsentReplies.Account;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the replies of one actor to other processes, in order for each recipient. {@link PayloadChannel} describes their way.
 * Thread-safe.
 */
public final class ReplyOutbox {

    /** Bytes that a waiting reply takes beside its content. */
    private static final int OVERHEAD = 256;

    /** @param message that takes the reply's place on the ordinary connection; empty if sending it ahead has failed */
    private record Waiting(
            CompletableFuture<Optional<Object>> message,
            int bytes,
            Consumer<Object> tell,
            Outlet outlet,
            Runnable whenSent) {}

    private final DeploymentId deployment;
    private final PayloadChannel channel;
    private final UnsentReplies unsent;
    private final ReplyLosses losses;
    private final Executor executor;

    /** By recipient: a large reply that is under way, and the replies behind it. */
    private final Map<ActorRef, Deque<Waiting>> lines = new HashMap<>();

    ReplyOutbox(
            DeploymentId deployment,
            PayloadChannel channel,
            UnsentReplies unsent,
            ReplyLosses losses,
            Executor executor) {
        this.deployment = deployment;
        this.channel = channel;
        this.unsent = unsent;
        this.losses = losses;
        this.executor = executor;
    }

    /** Whether the actor must get no further message now. */
    public boolean isFull() {
        return unsent.holdsBack(deployment);
    }

    /** Runs the action once, on another thread, when the outbox is no longer full. */
    public void whenFree(Runnable action) {
        unsent.whenFree(deployment, action);
    }

    /**
     * Sends a reply now or later. Returns why it is refused; empty if it is not.
     *
     * @param reply an {@link EncodedReply}, or one for Akka's serializers, which must fit an ordinary frame
     * @param bytes its size, or an estimate
     */
    public Optional<String> send(Object reply, int bytes, ActorRef recipient, @Nullable ActorRef sender) {
        Peer peer = Objects.requireNonNull(channel.peerOf(Adapter.toTyped(recipient)));
        EncodedReply large =
                reply instanceof EncodedReply encoded && !PayloadChannel.fitsAnyFrame(bytes) ? encoded : null;
        // A reply for Akka's serializers that may fit no frame is left as it is, so that Akka names its class.
        SentReplies count = large != null
                        || PayloadChannel.fitsAnyFrame(bytes)
                        || peer.frames().known().fitsOrdinary(bytes)
                ? losses.countFor(deployment, recipient, peer)
                : null;
        Consumer<Object> tell = message -> recipient.tell(count == null ? message : count.count(message), sender);
        Waiting waiting;
        synchronized (this) {
            boolean isFirst = lines.isEmpty() || !lines.containsKey(recipient);
            if (isFirst && large == null && peer.ordinary().trySend(bytes, () -> tell.accept(reply))) {
                return Optional.empty();
            }
            Account account = new Account(deployment, recipient.path().address());
            long taken = (long) bytes + OVERHEAD;
            if (!unsent.add(account, taken)) {
                return Optional.of("the unsent replies of this node take " + unsent.ceiling()
                        + " bytes, a quarter of its heap; let the actor reply less to one message");
            }
            waiting = new Waiting(
                    large == null ? CompletableFuture.completedFuture(Optional.of(reply)) : new CompletableFuture<>(),
                    bytes,
                    tell,
                    peer.ordinary(),
                    () -> unsent.remove(account, taken));
            if (isFirst && large == null) {
                pass(waiting);
            } else {
                lines.computeIfAbsent(recipient, first -> new ArrayDeque<>()).add(waiting);
            }
        }
        if (large != null) {
            // An outlet completes the stage under its own lock, which is otherwise taken after this one.
            var _ = channel.sendAhead(large, recipient)
                    .whenCompleteAsync(
                            (message, failure) -> {
                                waiting.message().complete(Optional.ofNullable(message));
                                moveUp(recipient);
                            },
                            executor);
        }
        return Optional.empty();
    }

    private synchronized void moveUp(ActorRef recipient) {
        Deque<Waiting> line = lines.get(recipient);
        while (line != null && !line.isEmpty() && line.peek().message().isDone()) {
            pass(line.remove());
        }
        if (line != null && line.isEmpty()) {
            lines.remove(recipient);
        }
    }

    private static void pass(Waiting reply) {
        Object message = reply.message().join().orElse(null);
        int bytes = message instanceof ReplyTicket ? 0 : reply.bytes();
        if (message == null
                || reply.outlet().send(bytes, () -> reply.tell().accept(message), reply.whenSent()) == null) {
            reply.whenSent().run();
        }
    }
}
