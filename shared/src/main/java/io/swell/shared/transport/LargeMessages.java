package io.swell.shared.transport;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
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

    private final OutgoingTransfers outgoing;
    private final IncomingTransfers incoming;
    private final ParkedReplies parked;
    private final Predicate<Address> isGone;

    private LargeMessages(
            OutgoingTransfers outgoing, IncomingTransfers incoming, ParkedReplies parked, Predicate<Address> isGone) {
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
                    outgoing,
                    incoming.apply(context.getSelf().narrow()),
                    ParkedReplies.of(context.getSystem()),
                    isGone);
            return Behaviors.receiveMessage(message -> {
                if (message instanceof LargeMessage.ReplyEnvelope envelope) {
                    actor.onReply(envelope, context);
                } else {
                    actor.onMessage(message);
                }
                if ((outgoing.bytes() > 0 || !actor.incoming.isEmpty() || !actor.parked.isEmpty())
                        && !timers.isTimerActive(Signal.TICK)) {
                    timers.startSingleTimer(Signal.TICK, IncomingTransfers.TICK);
                }
                return Behaviors.same();
            });
        }));
    }

    private void onReply(LargeMessage.ReplyEnvelope envelope, ActorContext<Object> context) {
        incoming.end(envelope.id()).ifPresent(arrays -> {
            Try<Object> reply = SerializationExtension.get(context.getSystem())
                    .deserialize(arrays.getFirst(), ReplySerializer.IDENTIFIER, envelope.manifest());
            if (reply.isFailure()) {
                LOG.warn(
                        "A large reply cannot be read: {}", reply.failed().get().getMessage());
            } else {
                onMessage(reply.get());
            }
        });
    }

    private void onMessage(Object message) {
        if (message instanceof LargeMessage.WithFiles files) {
            onMessage(files.message());
        } else if (message instanceof LargeMessage.Request request) {
            request.replica().tell(request.execute());
        } else if (message instanceof LargeMessage.Response response) {
            response.handle().tell(response.completed());
        } else if (message instanceof ParkedReplies.Parked reply) {
            parked.park(reply);
        } else if (message instanceof Offer offer) {
            incoming.onOffer(offer);
        } else if (message instanceof Piece piece) {
            incoming.onPiece(piece);
        } else if (message instanceof LargeMessage.RequestEnvelope envelope) {
            incoming.end(envelope.id()).map(envelope.request()::withArrays).ifPresent(this::onMessage);
        } else if (message instanceof LargeMessage.ResponseEnvelope envelope) {
            incoming.end(envelope.id()).map(envelope.response()::withArrays).ifPresent(this::onMessage);
        } else if (message instanceof Withdrawn withdrawn) {
            incoming.end(withdrawn.id());
        } else if (message instanceof Fetch fetch) {
            outgoing.onFetch(fetch);
        } else if (message instanceof Declined declined) {
            outgoing.remove(declined.id()).ifPresent(it -> it.declined().accept(declined.why()));
        } else if (message == Signal.TICK) {
            outgoing.tick(isGone);
            incoming.tick(isGone);
            parked.tick();
        }
    }
}
