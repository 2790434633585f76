package io.swell.shared.json;

import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes the results of a method or a handler, or the elements of its streams, for calls in JSON. Thread-safe. */
public final class JsonResults {

    private final PayloadJson json;
    private final PayloadFormat format;
    private final Type type;
    private final @Nullable JsonRouting routing;

    /** @param type of a result or an element */
    public JsonResults(ActorSystem<?> system, Type type, JsonRouting routing) {
        this.json = PayloadJson.get(system);
        this.format = PayloadFormat.get(system);
        this.type = type;
        this.routing = routing.equals(JsonRouting.PLAIN) ? null : routing;
    }

    /** For the elements of streams that are files. */
    public static DeclaredType pieces(PayloadFormat format) {
        return format.declared(SplitJson.class, "a piece of a file");
    }

    /** Null for the plain routing. */
    public @Nullable JsonRouting routing() {
        return routing;
    }

    public JsonCall.Reply reply(@Nullable Object result, JsonCall call) throws NotSerializableException {
        SplitJson value = result == null ? SplitJson.of("null") : json.split(result, type);
        return (call.readsBytes() ? JsonCall.Reply.of(value) : JsonCall.Reply.of(value.json())).with(routing);
    }

    /** A stream of such elements. Its errors are converted as in {@link OutgoingStream}. */
    public OutgoingStream stream(Flow.Publisher<?> publisher, JsonCall call, Function<Throwable, Object> errors) {
        BinaryKind kind = BinaryKind.of(GenericTypes.rawClass(type));
        if (kind != BinaryKind.NONE && call.readsBytes()) {
            DeclaredType pieces = pieces(format);
            JsonRouting withKind =
                    Objects.requireNonNullElse(routing, JsonRouting.PLAIN).withElements(kind);
            return new OutgoingStream(publisher, element -> pieces.of(json.split(element, type)), errors, withKind);
        }
        // Only a raw value can have a line break, which is then white space.
        return new OutgoingStream(
                publisher,
                element -> format.text()
                        .of(json.write(element, type).replace('\n', ' ').replace('\r', ' ')),
                errors,
                routing);
    }

    /** The answer to {@link JsonCall#EXAMPLES}. */
    public JsonCall.Reply examples(JsonParameters parameters) {
        ObjectNode examples = JsonNodeFactory.instance.objectNode();
        examples.set("request", parameters.example());
        examples.set("response", json.exampleOfResult(type));
        return JsonCall.Reply.of(examples.toString());
    }
}
