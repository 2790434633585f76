package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.WireFormat;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a call and its answer while a node joins its cluster. Jackson builds its codecs on first use, which would
 * otherwise add some hundred milliseconds to the first real call. Nothing is sent, and no handler runs.
 */
public final class SampleCall {

    private final ActorSystem<?> system;
    private final Serialization serialization;
    private final WireFormat format;

    SampleCall(ActorSystem<?> system, WireFormat format) {
        this.format = format;
        this.system = system;
        this.serialization = SerializationExtension.get(system);
    }

    public static void runInBackground(ActorSystem<?> system) {
        system.dispatchers().lookup(DispatcherSelector.blocking()).execute(() -> {
            try {
                for (WireFormat format : List.of(WireFormat.PACKED, WireFormat.CBOR)) {
                    new SampleCall(system, format).echo("sample");
                }
            } catch (NotSerializableException | RuntimeException e) {
                system.log().debug("A sample call could not be encoded; the first real call will be slower.", e);
            }
        });
    }

    /** Passes the text through a call in JSON and a call from Java, and returns the latter's result. */
    @Nullable
    Object echo(String text) throws NotSerializableException {
        request(JsonMethodCall.of("echo", JsonCall.of(text)));
        response(JsonCall.Reply.of(text));
        DeclaredType type = PayloadFormat.get(system).text();
        ServiceCall call = (ServiceCall) request(new ServiceCall("echo", List.of(type.of(text))));
        Returned answer = (Returned)
                response(new Returned(type.of(call.arguments().getFirst().as(type))));
        return answer.result().as(type);
    }

    private Object request(Object content) throws NotSerializableException {
        Payload payload = Payload.of(content).encode(serialization, format);
        Execute sent = new Execute(
                1, payload, Duration.ofSeconds(1), system.ignoreRef(), 0, 0, CallContext.NONE, CallChain.NONE);
        return ((Execute) copy(sent)).request().decode(serialization);
    }

    private Object response(Object content) throws NotSerializableException {
        RequestCompleted sent =
                new RequestCompleted(1, Payload.of(content).encode(serialization, format), false, false);
        return ((RequestCompleted) copy(sent)).response().decode(serialization);
    }

    private Object copy(WireMessage sent) {
        Object message = format == WireFormat.PACKED ? new PackedCalls(sent, 0) : sent;
        Serializer serializer = serialization.findSerializerFor(message);
        byte[] bytes = serialization.serialize(message).get();
        return serialization
                .deserialize(bytes, serializer.identifier(), Serializers.manifestFor(serializer, message))
                .get();
    }
}
