package io.swell.handle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.handle.routing.PendingRequest;
import io.swell.shared.id.HandleId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.Unsent;
import java.io.NotSerializableException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Sends a handle's messages to replicas and decodes their answers. Only messages to other JVMs are encoded. */
final class ReplicaMessages {

    private static final String TOO_MUCH_WAITS =
            "large requests that wait to be sent take an eighth of this process's memory already";

    private final HandleId id;
    private final Serialization serialization;
    private final PayloadFormat format;
    private final PayloadChannel channel;
    private final LongSupplier nanoTime;
    private final ActorRef<HandleCommand> self;

    ReplicaMessages(ActorContext<HandleCommand> context, HandleId id, LongSupplier nanoTime) {
        this.id = id;
        this.nanoTime = nanoTime;
        this.serialization = SerializationExtension.get(context.getSystem());
        this.format = PayloadFormat.get(context.getSystem());
        this.channel = PayloadChannel.get(context.getSystem());
        this.self = context.getSelf();
    }

    /**
     * Sends a request, or returns why it cannot be sent.
     *
     * @param nextWaitedNanos how long the next request of this process has waited; 0 if none waits
     */
    Optional<RequestOutcome.Failure> execute(
            PendingRequest request, ActorRef<ReplicaCommand> replica, long nextWaitedNanos, long nowNanos) {
        try {
            Payload payload = Payload.of(request.content());
            if (replica.path().address().hasLocalScope()) {
                format.prove(request.content());
            } else {
                payload = payload.encode(serialization);
                Optional<String> tooLarge = channel.whyTooLarge("request", payload);
                if (tooLarge.isPresent()) {
                    HandleLog.unsendable(id, tooLarge.get());
                    return Optional.of(
                            new HandlerFailed(id.deployment(), HandlerFailed.REQUEST_TOO_LARGE, tooLarge.get()));
                }
                if (!channel.takes(payload)) {
                    return Optional.of(new Rejected(id.deployment(), 0, TOO_MUCH_WAITS));
                }
            }
            Payload content = payload;
            long attempt = request.id();
            // A request that is served before older ones takes their place in the replica's queue of processes.
            long waitedNanos = Math.max(request.waitedNanos(nowNanos), nextWaitedNanos);
            Unsent unsent = channel.send(
                    payload,
                    () -> new Execute(
                            attempt,
                            content,
                            request.remaining(nanoTime.getAsLong()),
                            self,
                            1 + waitedNanos / 1_000,
                            nextWaitedNanos == 0 ? 0 : 1 + nextWaitedNanos / 1_000,
                            request.context(),
                            request.isRepeat() ? request.chain().again() : request.chain()),
                    replica);
            if (unsent != null) {
                request.waitsToBeSent(unsent::withdraw);
            }
            return Optional.empty();
        } catch (Throwable e) { // also from the request's own methods, such as equals: the handle must go on
            String why = message(e);
            HandleLog.unsendable(id, why);
            return Optional.of(new HandlerFailed(id.deployment(), HandlerFailed.REQUEST_UNSENDABLE, why));
        }
    }

    /** Returns a slot that the replica reserved: this process has no request for it. */
    void declineSlot(ActorRef<ReplicaCommand> replica) {
        channel.sendIfRoom(new ReplicaCommand.DeclineSlot(self), replica);
    }

    /** Asks whether the replica has a request whose caller has given up. */
    void abandon(PendingRequest request, ActorRef<ReplicaCommand> replica) {
        HandleLog.abandoned(id, request.replica().replica(), request.id());
        channel.sendIfRoom(new ReplicaCommand.Abandon(request.id(), self), replica);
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
    private static String message(Throwable e) {
        String type = e instanceof NotSerializableException ? "" : e.getClass().getName() + ": ";
        try {
            String message = e.getMessage();
            return type + (message == null ? "no message" : message);
        } catch (Throwable unreadable) {
            return type + "no readable message";
        }
    }
}
