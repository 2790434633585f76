package io.swell.shared.protocol;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.payload.PackedInput;
import io.swell.shared.protocol.payload.PackedOutput;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.ThreadContext;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the two messages of a successful call, for which Jackson takes a fifth of the call's CPU time.
 */
final class PackedCallSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {

    private static final List<ReplicaPace.Work> WORK = List.of(ReplicaPace.Work.values());

    private static final int IDENTIFIER = 7305;

    private static final String REQUEST = "q";
    private static final String RESPONSE = "r";

    /** Enough for a message with a small payload. */
    private static final int MESSAGE_BYTES = 256;

    private final ExtendedActorSystem system;
    private volatile @Nullable ActorRefResolver resolver;

    PackedCallSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object packed) {
        return ((PackedCalls) packed).hasRequests() ? REQUEST : RESPONSE;
    }

    @Override
    public byte[] toBinary(Object packed) {
        return write((PackedCalls) packed).toBytes();
    }

    @Override
    public void toBinary(Object packed, ByteBuffer buffer) {
        write((PackedCalls) packed).copyTo(buffer);
    }

    private PackedOutput write(PackedCalls packed) {
        List<WireMessage> messages = packed.close();
        PackedOutput out = new PackedOutput(MESSAGE_BYTES * messages.size());
        for (WireMessage message : messages) {
            if (message instanceof Execute request) {
                writeRequest(request, out);
            } else {
                writeResponse((RequestCompleted) message, out);
            }
        }
        return out;
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer buffer, String manifest) throws NotSerializableException {
        try {
            PackedInput in = new PackedInput(buffer);
            List<WireMessage> messages = new ArrayList<>();
            do {
                messages.add(read(in, manifest));
            } while (in.hasMore());
            return messages.size() == 1 ? messages.getFirst() : new PackedCalls.Arrived(messages);
        } catch (IllegalArgumentException e) {
            throw new NotSerializableException("a call's message cannot be read: " + e.getMessage());
        }
    }

    private WireMessage read(PackedInput in, String manifest) {
        return switch (manifest) {
            case REQUEST -> readRequest(in);
            case RESPONSE -> readResponse(in);
            default -> throw new IllegalArgumentException("its manifest is unknown: " + manifest);
        };
    }

    private void writeRequest(Execute request, PackedOutput out) {
        out.number(request.requestId());
        out.payload(request.request());
        out.number(request.remaining().toNanos());
        writeRef(request.replyTo(), out);
        out.number(request.waitedMicros());
        out.number(request.nextWaitedMicros());
        out.text(request.callId());
        out.text(request.traceparent());
        out.text(request.tracestate());
        out.text(request.method());
        out.list(request.callers(), out::text);
        out.text(request.cycle());
        out.flag(request.repeated());
        out.number(request.priority());
        out.textsByName(request.baggage());
        out.text(request.callerName());
        out.textsByName(request.callerHeaders());
        out.flag(request.routed().isPresent());
        request.routed().ifPresent(routed -> writeRouted(routed, out));
        out.textsByName(request.thread().toWire());
    }

    private Execute readRequest(PackedInput in) {
        return new Execute(
                /* requestId= */ in.number(),
                /* request= */ in.payload(),
                /* remaining= */ Duration.ofNanos(in.number()),
                /* replyTo= */ readRef(in),
                /* waitedMicros= */ in.number(),
                /* nextWaitedMicros= */ in.number(),
                /* callId= */ in.text(),
                /* traceparent= */ in.text(),
                /* tracestate= */ in.text(),
                /* method= */ in.text(),
                /* callers= */ in.list(in::text),
                /* cycle= */ in.text(),
                /* repeated= */ in.flag(),
                /* priority= */ (int) in.number(),
                /* baggage= */ in.textsByName(),
                /* callerName= */ in.text(),
                /* callerHeaders= */ in.textsByName(),
                /* routed= */ in.flag() ? Optional.of(readRouted(in)) : Optional.empty(),
                /* thread= */ ThreadContext.fromWire(in.textsByName()));
    }

    private void writeRouted(Routed routed, PackedOutput out) {
        out.number(routed.after());
        out.flag(routed.forced());
        out.flag(routed.sender().isPresent());
        routed.sender().ifPresent(sender -> writeRef(sender, out));
        out.number(routed.messages());
        out.flag(routed.broadcast());
        out.list(routed.keys(), out::number);
        out.list(routed.numbers(), out::number);
    }

    private Routed readRouted(PackedInput in) {
        return new Routed(
                in.number(),
                in.flag(),
                in.flag() ? Optional.of(readRef(in)) : Optional.empty(),
                (int) in.number(),
                in.flag(),
                in.list(in::number),
                in.list(in::number));
    }

    private static void writeResponse(RequestCompleted response, PackedOutput out) {
        out.number(response.requestId());
        out.payload(response.response());
        out.flag(response.inLine());
        out.flag(response.streaming());
        out.number(response.waitedMicros());
        out.number(response.nodeLoad());
        out.flag(response.receipt().isPresent());
        response.receipt().ifPresent(receipt -> writeReceipt(receipt, out));
    }

    private static RequestCompleted readResponse(PackedInput in) {
        return new RequestCompleted(
                in.number(),
                in.payload(),
                in.flag(),
                in.flag(),
                in.number(),
                (int) in.number(),
                in.flag() ? Optional.of(readReceipt(in)) : Optional.empty());
    }

    private static void writeReceipt(RunReceipt receipt, PackedOutput out) {
        ReplicaPace pace = receipt.pace();
        out.text(pace.state() == ServingState.SERVING ? "" : pace.state().name());
        out.number(pace.turnNanos());
        out.number(pace.lanes());
        out.flag(pace.replies());
        out.number(receipt.heldNanos());
        out.number(receipt.taken());
        out.list(receipt.failures(), failure -> {
            out.number(failure.index());
            out.text(failure.errorType());
            out.text(failure.error());
        });
        out.number(pace.cap());
        out.flag(pace.occupied());
        out.number(WORK.indexOf(pace.work()));
        out.flag(pace.throwing());
    }

    private static RunReceipt readReceipt(PackedInput in) {
        String name = in.text();
        ServingState state = name.isEmpty() ? ServingState.SERVING : ServingState.valueOf(name);
        long turnNanos = in.number();
        int lanes = (int) in.number();
        boolean replies = in.flag();
        long heldNanos = in.number();
        int taken = (int) in.number();
        List<RunReceipt.FailedMessage> failures =
                in.list(() -> new RunReceipt.FailedMessage((int) in.number(), in.text(), in.text()));
        int cap = (int) in.number();
        boolean occupied = in.flag();
        ReplicaPace.Work work = WORK.get((int) in.number());
        boolean throwing = in.flag();
        return new RunReceipt(
                new ReplicaPace(state, turnNanos, lanes, replies, false, cap, occupied, work, throwing),
                heldNanos,
                taken,
                failures);
    }

    private void writeRef(ActorRef<?> ref, PackedOutput out) {
        out.text(resolver().toSerializationFormat(ref));
    }

    private <T> ActorRef<T> readRef(PackedInput in) {
        return resolver().resolveActorRef(in.text());
    }

    /** Serializers are created before the system can have extensions. */
    private ActorRefResolver resolver() {
        ActorRefResolver known = resolver;
        if (known == null) {
            known = ActorRefResolver.get(Adapter.toTyped(system));
            resolver = known;
        }
        return known;
    }
}
