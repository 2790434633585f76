package io.swell.shared.protocol.service;

import akka.util.ByteString;
import io.swell.value.Blob;
import java.nio.ByteBuffer;

/** Whether a type stands for a file, which HTTP can send without JSON around it. */
public enum BinaryKind {
    NONE,
    /** Bytes alone. They are Base64 unless the caller asks for bytes. */
    BYTES,
    /** Bytes with a media type. They are sent as they are unless the caller asks for JSON. */
    BLOB;

    public static BinaryKind of(Class<?> type) {
        if (type == Blob.class) {
            return BLOB;
        }
        return type == byte[].class || type == ByteBuffer.class || type == ByteString.class ? BYTES : NONE;
    }
}
