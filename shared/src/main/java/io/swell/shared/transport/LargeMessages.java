package io.swell.shared.transport;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.LargeMessage.Declined;
import io.swell.shared.protocol.LargeMessage.Fetch;
import io.swell.shared.protocol.LargeMessage.Offer;
import io.swell.shared.protocol.LargeMessage.Piece;
import io.swell.shared.protocol.LargeMessage.Withdrawn;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.util.Try;

/** The actor at the end of the connection for large messages. It passes them on, and serves both sides of transfers in pieces. */
final class LargeMessages {

    enum Signal {
        /** This process has begun a transfer. */
        OFFERED,
        TICK
    }

    private static final Logger LOG = LoggerFactory.getLogger(LargeMessages.class);

    private final Serialization serialization;
    private final OutgoingTransfers outgoing;
    private final IncomingTransfers incoming;
    private final ParkedReplies parked;
    private final Predicate<Address> isGone;

    private LargeMessages(
            Serialization serialization,
            OutgoingTransfers outgoing,
            IncomingTransfers incoming,
            ParkedReplies parked,
            Predicate<Address> isGone) {
        this.serialization = serialization;
        this.outgoing = outgoing;
        this.incoming = incoming;
        this.parked = parked;
        this.isGone = isGone;
    }

    /** Its timer runs only during transfers. */
    static Behavior<Object> create(
            OutgoingTransfers outgoing,
            Function<ActorRef<LargeMessage>, IncomingTransfers> incoming,
            Predicate<Address> isGone) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            LargeMessages actor = new LargeMessages(
                    SerializationExtension.get(context.getSystem()),
                    outgoing,
                    incoming.apply(context.getSelf().narrow()),
                    ParkedReplies.of(context.getSystem()),
                    isGone);
            return Behaviors.receiveMessage(message -> {
                actor.receive(message);
                if ((outgoing.bytes() > 0 || !actor.incoming.isEmpty() || !actor.parked.isEmpty())
                        && !timers.isTimerActive(Signal.TICK)) {
                    timers.startSingleTimer(Signal.TICK, IncomingTransfers.TICK);
                }
                return Behaviors.same();
            });
        }));
    }

    /** A reply that is sent ahead arrives as what its serializer has read, which is no {@link LargeMessage}. */
    private void receive(Object message) {
        switch (message) {
            case LargeMessage large -> onMessage(large);
            case ParkedReplies.Parked reply -> parked.park(reply);
            case Signal.TICK -> {
                outgoing.tick(isGone);
                incoming.tick(isGone);
                parked.tick();
            }
            default -> {} // such as OFFERED, which only starts the timer
        }
    }

    private void onMessage(LargeMessage message) {
        switch (message) {
            case LargeMessage.Request request -> request.replica().tell(request.execute());
            case LargeMessage.Response response -> response.handle().tell(response.completed());
            case LargeMessage.WithFiles files -> onMessage(files.message());
            case Piece piece -> incoming.onPiece(piece);
            case Fetch fetch -> outgoing.onFetch(fetch);
            case Offer offer -> incoming.onOffer(offer);
            case LargeMessage.RequestEnvelope envelope ->
                incoming.end(envelope.id()).map(envelope.request()::withArrays).ifPresent(this::onMessage);
            case LargeMessage.ResponseEnvelope envelope ->
                incoming.end(envelope.id()).map(envelope.response()::withArrays).ifPresent(this::onMessage);
            case LargeMessage.ReplyEnvelope envelope ->
                incoming.end(envelope.id()).ifPresent(arrays -> readReply(arrays.getFirst(), envelope.manifest()));
            case Withdrawn withdrawn -> incoming.end(withdrawn.id());
            case Declined declined ->
                outgoing.remove(declined.id()).ifPresent(it -> it.declined().accept(declined.why()));
        }
    }

    private void readReply(byte[] bytes, String manifest) {
        Try<Object> reply = serialization.deserialize(bytes, ReplySerializer.IDENTIFIER, manifest);
        if (reply.isFailure()) {
            LOG.warn("A large reply cannot be read: {}", reply.failed().get().getMessage());
        } else {
            receive(reply.get());
        }
    }
}
