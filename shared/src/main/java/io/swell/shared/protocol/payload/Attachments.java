package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps files beside the document that Jackson writes or reads, with a placeholder for each. Jackson would copy a large array twice
 * each time, which takes more CPU than all the rest of an upload.
 */
public final class Attachments {

    /** Shorter arrays stay in the document. */
    static final int SHORTEST = 64 * 1_024;

    private Attachments() {}

    /** The string that stands for the attachment with this index. Base64 has no such first character. */
    public static String placeholder(int index) {
        return "@file" + index;
    }

    /** Returns the document, and adds the value's large arrays of bytes to the list. */
    public static byte[] write(ObjectWriter writer, Object value, List<byte[]> attachments) throws IOException {
        ByteArrayOutputStream document = new ByteArrayOutputStream();
        try (JsonGenerator out = new JsonGeneratorDelegate(writer.createGenerator(document), false) {
            @Override
            public void writeBinary(Base64Variant variant, byte[] bytes, int offset, int length) throws IOException {
                if (length < SHORTEST || length != bytes.length) {
                    super.writeBinary(variant, bytes, offset, length);
                } else {
                    writeString(placeholder(attachments.size()));
                    attachments.add(bytes);
                }
            }
        }) {
            writer.writeValue(out, value);
        }
        return document.toByteArray();
    }

    /** A parser that reads each placeholder as its attachment. */
    public static JsonParser read(JsonParser document, List<byte[]> attachments) {
        if (attachments.isEmpty()) {
            return document;
        }
        Map<String, byte[]> byPlaceholder = new HashMap<>();
        attachments.forEach(file -> byPlaceholder.put(placeholder(byPlaceholder.size()), file));
        return new JsonParserDelegate(document) {
            @Override
            public byte[] getBinaryValue(Base64Variant variant) throws IOException {
                byte[] file = hasToken(JsonToken.VALUE_STRING) ? byPlaceholder.get(getText()) : null;
                return file != null ? file : super.getBinaryValue(variant);
            }
        };
    }
}
