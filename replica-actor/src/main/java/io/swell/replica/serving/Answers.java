package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.replica.TryAgain;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.serving.GuardedHandler.Outcome;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.TraceLimit;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.payload.ValueTooLarge;
import io.swell.shared.protocol.payload.WireFormat;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.text.ShortText;
import io.swell.shared.transport.PayloadChannel;
import java.io.NotSerializableException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends answers to handles and logs why user code failed. A response that cannot be encoded becomes a failure.
 *
 * <p>If a connection has no room, an answer waits in this process. Methods return whether it was sent at once; otherwise
 * {@code whenSent} runs later.
 */
public final class Answers {

    /**
     * What an answer tells the handle beside its result.
     *
     * @param inLine whether the handle's process must not send requests until it is offered a slot
     * @param streaming whether the request keeps its slot for the streams in its response
     * @param waitedMicros for the replica's thread, a CPU and connections
     * @param nodeLoad as in {@link RequestCompleted}, and so is {@code receipt}
     */
    record Notes(boolean inLine, boolean streaming, long waitedMicros, int nodeLoad, Optional<RunReceipt> receipt) {}

    /** Fails a message of a run whose replica stops. */
    static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        Stopped(String why) {
            super(why, null, false, false);
        }
    }

    /** In characters, so that the errors of a whole run fit into a frame. */
    private static final int LONGEST_ERROR_IN_RUN = 200;

    private final ReplicaId replica;
    private final Serialization serialization;
    private final PayloadChannel channel;
    private final ReplicaLog log;
    private final LongSupplier nanoTime;
    private final Runnable whenSent;
    private final TraceLimit traces = new TraceLimit();

    /** Null unless the replica is an actor of routers. */
    private @Nullable LocalHandles local;

    /** @param whenSent runs on any thread, once for each answer that had to wait */
    public Answers(ReplicaId replica, ActorSystem<?> system, ReplicaLog log, LongSupplier nanoTime, Runnable whenSent) {
        this.replica = replica;
        this.serialization = SerializationExtension.get(system);
        this.channel = PayloadChannel.get(system);
        this.log = log;
        this.nanoTime = nanoTime;
        this.whenSent = whenSent;
    }

    /** The handles that have seats there get their answers through those. */
    void preferSeatsOf(LocalHandles handles) {
        local = handles;
    }

    Object read(Execute execute) throws UnreadableRequest {
        try {
            return execute.request().decode(serialization);
        } catch (NotSerializableException e) {
            throw new UnreadableRequest(e);
        }
    }

    /** Sends the response or failure of user code. */
    boolean answer(Execute execute, Outcome outcome, Notes notes) {
        Object response = outcome.value();
        Throwable failure = outcome.failure();
        try {
            if (failure != null) {
                return fail(execute, failure, notes);
            } else if (response == null) {
                return fail(
                        execute,
                        new NullPointerException("the handler answered null; one without a result answers akka.Done"),
                        notes);
            } else {
                return complete(execute, response, notes);
            }
        } catch (ValueTooLarge e) {
            return undeliverable(execute, HandlerFailed.RESPONSE_TOO_LARGE, e, notes);
        } catch (Throwable e) { // from the response's serializer
            return undeliverable(execute, HandlerFailed.RESPONSE_UNSENDABLE, e, notes);
        }
    }

    private boolean complete(Execute execute, Object response, Notes notes) throws NotSerializableException {
        Payload payload = Payload.of(response);
        if (execute.replyTo().path().address().hasLocalScope()) {
            payload = PayloadFormat.get(serialization.system()).local(response);
        } else {
            payload = payload.encode(serialization, WireFormat.PACKED);
            Optional<String> tooLarge = channel.whyTooLarge("response", payload.encodedSize());
            if (tooLarge.isPresent()) {
                return fail(execute, HandlerFailed.RESPONSE_TOO_LARGE, tooLarge.get(), notes);
            }
        }
        return answer(
                new RequestCompleted(
                        execute.requestId(),
                        payload,
                        notes.inLine(),
                        notes.streaming(),
                        notes.waitedMicros(),
                        notes.nodeLoad(),
                        notes.receipt()),
                execute.replyTo(),
                whenSent);
    }

    /** Fails a request though its handler has not. */
    private boolean undeliverable(Execute execute, String errorType, Throwable failure, Notes notes) {
        String event = errorType.equals(HandlerFailed.REQUEST_UNREADABLE)
                ? "Request cannot be read"
                : "Response cannot be sent";
        String why = failure instanceof NotSerializableException || failure instanceof UnreadableRequest
                ? Failures.message(failure)
                : Failures.type(failure) + ": " + Failures.message(failure);
        traces.next(nanoTime.getAsLong())
                .ifPresent(leftOut -> log.undeliverable(event, execute.callId(), leftOut, why));
        return fail(execute, errorType, why, notes);
    }

    private boolean fail(Execute execute, Throwable wrapped, Notes notes) {
        Throwable failure = Failures.unwrap(wrapped);
        if (failure instanceof TryAgain) {
            return fail(execute, HandlerFailed.TRY_AGAIN, Failures.message(failure), notes);
        }
        if (failure instanceof UnreadableRequest) {
            return undeliverable(execute, HandlerFailed.REQUEST_UNREADABLE, failure, notes);
        }
        logFailure(execute, failure);
        Optional<Thrown> thrown = execute.method().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        wrapped instanceof Thrown.Described described
                                ? described.thrown().encode(serialization)
                                : Thrown.of(failure));
        return answer(
                new RequestFailed(
                        execute.requestId(),
                        Failures.type(failure),
                        Failures.message(failure),
                        notes.inLine(),
                        false,
                        thrown,
                        notes.waitedMicros()),
                execute.replyTo(),
                whenSent);
    }

    /** For one message of a run. */
    RunReceipt.FailedMessage describe(Execute execute, int index, Throwable wrapped) {
        Throwable failure = Failures.unwrap(wrapped);
        String type = Failures.type(failure);
        if (failure instanceof Stopped) {
            type = HandlerFailed.REPLICA_STOPPED;
        } else if (failure instanceof TryAgain) {
            type = HandlerFailed.TRY_AGAIN;
        } else {
            type = failure instanceof UnreadableRequest ? HandlerFailed.REQUEST_UNREADABLE : type;
            logFailure(execute, failure);
        }
        return new RunReceipt.FailedMessage(index, type, ShortText.of(Failures.message(failure), LONGEST_ERROR_IN_RUN));
    }

    void logFailure(Execute execute, Throwable failure) {
        traces.next(nanoTime.getAsLong()).ifPresent(leftOut -> log.handlerFailed(execute.context(), leftOut, failure));
    }

    /** The replica stops before the request has ended. */
    void stopped(Execute execute, String message, boolean crashed) {
        answer(
                new RequestFailed(
                        execute.requestId(), HandlerFailed.REPLICA_STOPPED, message, false, crashed, Optional.empty()),
                execute.replyTo(),
                whenSent);
    }

    private boolean fail(Execute execute, String errorType, String message, Notes notes) {
        return answer(
                new RequestFailed(
                        execute.requestId(),
                        errorType,
                        message,
                        notes.inLine(),
                        false,
                        Optional.empty(),
                        notes.waitedMicros()),
                execute.replyTo(),
                whenSent);
    }

    /** Answers a caller of a replica that runs jobs. */
    public void cannotBeCalled(ReplicaCommand message) {
        if (message instanceof Execute execute) {
            String why = replica.deployment()
                    + " cannot be called: it takes jobs from its queue, or requests at its own port";
            fail(execute, new UnsupportedOperationException(why), new Notes(false, false, 0, 0, Optional.empty()));
        } else if (message instanceof Abandon order) {
            doesNotHave(order);
        }
    }

    /** A refusal that waits takes no slot. */
    public void refuse(Execute execute, boolean draining, boolean inLine) {
        answer(new RequestRefused(execute.requestId(), replica, draining, inLine), execute.replyTo(), () -> {});
    }

    void giveBack(Execute execute, boolean draining, int kept) {
        send(new RequestRefused(execute.requestId(), replica, draining, false, kept), execute.replyTo());
    }

    void paceChanged(ActorRef<HandleCommand> handle, ReplicaPace pace) {
        send(new HandleCommand.PaceChanged(replica, pace), handle);
    }

    /** A lost offer ends after {@link SlotLine#HOLD}. */
    void offerSlot(ActorRef<HandleCommand> handle, boolean othersWait) {
        sendIfRoom(new SlotOffered(replica, othersWait), handle);
    }

    /** The handle repeats its question until it gets an answer. */
    void doesNotHave(Abandon order) {
        sendIfRoom(new RequestUnknown(order.requestId()), order.replyTo());
    }

    /** The same for a router's message, which has either ended or never arrived. */
    void isNotRunning(ReplicaCommand.Inquire question, boolean isMissing) {
        long id = question.requestId();
        sendIfRoom(
                isMissing ? new RequestRefused(id, replica, false, false, 0, true) : new RequestUnknown(id),
                question.replyTo());
    }

    /** If this is lost, the handle counts the slot as taken until the request ends. */
    void setAside(Execute execute) {
        send(new RequestUnknown(execute.requestId(), false, true), execute.replyTo());
    }

    /** If this is lost, the handle asks. */
    void streamsEnded(Execute execute, boolean hasFailed) {
        sendIfRoom(new RequestUnknown(execute.requestId(), hasFailed), execute.replyTo());
    }

    /** Whether answers that wait take so much memory that no more requests should begin. */
    boolean areTooMany() {
        return channel.isFull();
    }

    private boolean answer(HandleCommand answer, ActorRef<HandleCommand> handle, Runnable later) {
        return wentToSeat(answer, handle) || channel.answer(answer, handle, later);
    }

    private void send(HandleCommand answer, ActorRef<HandleCommand> handle) {
        if (!wentToSeat(answer, handle)) {
            channel.send(answer, handle);
        }
    }

    private void sendIfRoom(HandleCommand answer, ActorRef<HandleCommand> handle) {
        if (!wentToSeat(answer, handle)) {
            channel.sendIfRoom(answer, handle);
        }
    }

    private boolean wentToSeat(HandleCommand answer, ActorRef<HandleCommand> handle) {
        return local != null && local.answer(handle, answer);
    }
}
