package io.swell.shared.json;

import akka.util.ByteString;
import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.value.Blob;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Keeps binary values out of the text of a JSON response, so that files need no Base64 between nodes. */
@SuppressWarnings("serial") // never serialized
final class BinaryJson {

    /** Shorter values, such as hashes, stay in the text. */
    private static final int SHORTEST_SPLIT = 1_024;

    private BinaryJson() {}

    /** Treats Akka's {@code ByteString} as an array of bytes. */
    static SimpleModule module() {
        return new SimpleModule("swell-byte-strings")
                .addSerializer(ByteString.class, new StdSerializer<ByteString>(ByteString.class) {
                    @Override
                    public void serialize(ByteString value, JsonGenerator out, SerializerProvider provider)
                            throws IOException {
                        out.writeBinary(value.toArray());
                    }
                })
                .addDeserializer(ByteString.class, new StdDeserializer<ByteString>(ByteString.class) {
                    @Override
                    public ByteString deserialize(JsonParser in, DeserializationContext context) throws IOException {
                        return ByteString.fromArrayUnsafe(context.readValue(in, byte[].class));
                    }
                });
    }

    /** @param kind of the value's declared type */
    static SplitJson split(ObjectWriter writer, Object value, BinaryKind kind) throws IOException {
        StringWriter text = new StringWriter();
        List<byte[]> binaries = new ArrayList<>(0);
        try (JsonGenerator out = new JsonGeneratorDelegate(writer.createGenerator(text), false) {
            @Override
            public void writeBinary(Base64Variant variant, byte[] bytes, int offset, int length) throws IOException {
                if (kind == BinaryKind.NONE
                        && (length < SHORTEST_SPLIT || !variant.equals(Base64Variants.getDefaultVariant()))) {
                    super.writeBinary(variant, bytes, offset, length);
                } else {
                    binaries.add(length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length));
                    writeRawValue(String.valueOf(SplitJson.GAP));
                }
            }
        }) {
            writer.writeValue(out, value instanceof ByteBuffer buffer ? remaining(buffer) : value);
        }
        BinaryKind whole =
                binaries.size() == 1 ? kind : BinaryKind.NONE; // the application may have a serializer of its own
        return value instanceof Blob blob
                ? new SplitJson(text.toString(), binaries, whole, blob.mediaType(), blob.fileName())
                : new SplitJson(text.toString(), binaries, whole, Blob.ANY_TYPE, "");
    }

    /** Jackson writes a direct buffer through a stream. */
    private static byte[] remaining(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
