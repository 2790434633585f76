package io.swell.shared.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.swell.value.ValueTypes;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** Sends generated messages of protobuf in their own encoding. Loaded only if the application has protobuf. */
final class ProtobufConversions {

    private ProtobufConversions() {}

    static void register(ValueTypes types) {
        types.convert(ByteString.class, byte[].class, ByteString::toByteArray, ByteString::copyFrom);
    }

    /** Empty for other classes, and for a {@code DynamicMessage}, which a receiver could not parse. */
    static Optional<Conversion> of(Class<?> type) {
        if (!MessageLite.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            return Optional.empty();
        }
        try {
            Parser<?> parser =
                    ((MessageLite) type.getMethod("getDefaultInstance").invoke(null)).getParserForType();
            return Optional.of(new Conversion(
                    type, byte[].class, it -> ((MessageLite) it).toByteArray(), it -> parse(parser, (byte[]) it)));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    private static Object parse(Parser<?> parser, byte[] bytes) {
        try {
            return parser.parsePartialFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}
