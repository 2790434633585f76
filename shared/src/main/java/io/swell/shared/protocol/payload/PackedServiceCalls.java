package io.swell.shared.protocol.payload;

import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The payloads of a service's call and of its result in {@link WireFormat#PACKED}. Their values must be encoded already. */
final class PackedServiceCalls {

    /** Used in place of the id of an Akka serializer. */
    static final int IDENTIFIER = 7306;

    private static final String CALL = "call";
    private static final String RESULT = "result";

    /** Usually enough for a method's name, or for what surrounds a value. */
    private static final int SPARE_BYTES = 32;

    private PackedServiceCalls() {}

    /** Null for any other message. */
    static @Nullable Encoded encode(TypedValue.Holder message) {
        if (message instanceof ServiceCall call) {
            PackedOutput out = outputFor(call);
            out.text(call.method());
            out.list(call.arguments(), argument -> out.encoded(argument.toWire()));
            return new Encoded(IDENTIFIER, CALL, out.toBytes());
        } else if (message instanceof Returned returned) {
            PackedOutput out = outputFor(returned);
            out.encoded(returned.result().toWire());
            out.list(returned.changes(), changes -> out.encoded(changes.toWire()));
            return new Encoded(IDENTIFIER, RESULT, out.toBytes());
        }
        return null;
    }

    private static PackedOutput outputFor(TypedValue.Holder message) {
        int bytes = SPARE_BYTES;
        for (TypedValue value : message.typedValues()) {
            bytes += SPARE_BYTES + value.encodedSize();
        }
        return new PackedOutput(bytes);
    }

    static Object decode(Encoded encoded) {
        PackedInput in = new PackedInput(ByteBuffer.wrap(encoded.bytes()));
        return switch (encoded.manifest()) {
            case CALL -> new ServiceCall(in.text(), in.list(() -> new TypedValue(in.encoded())));
            case RESULT -> new Returned(new TypedValue(in.encoded()), in.list(() -> new TypedValue(in.encoded())));
            default -> throw new IllegalArgumentException("this version of Swell does not know it");
        };
    }
}
