package io.swell.shared.codec.wire;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link CborOutput} or version 0.4 wrote. */
public final class CborInput implements ValueInput {

    private final byte[] bytes;
    private final CBORParser cbor;

    /** Of the objects by their numbers; filled at the first need. */
    private final Map<Integer, Integer> offsets;

    private Token token = Token.ABSENT;
    private @Nullable Kind kind;

    /** Whether the search for an object's number has met its first field or its end. */
    private boolean isAhead;

    public CborInput(byte[] bytes) throws IOException {
        this(bytes, 1, new HashMap<>());
    }

    private CborInput(byte[] bytes, int offset, Map<Integer, Integer> offsets) throws IOException {
        this.bytes = bytes;
        this.cbor = CborOutput.CBOR.createParser(bytes, offset, bytes.length - offset);
        this.offsets = offsets;
    }

    @Override
    public Token next() throws IOException {
        token = switch (Objects.requireNonNullElse(cbor.nextToken(), JsonToken.NOT_AVAILABLE)) {
            case VALUE_NULL -> Token.NULL;
            case VALUE_TRUE -> Token.TRUE;
            case VALUE_FALSE -> Token.FALSE;
            case VALUE_NUMBER_INT -> Token.WHOLE;
            case VALUE_NUMBER_FLOAT -> Token.FRACTION;
            case VALUE_STRING -> Token.TEXT;
            case VALUE_EMBEDDED_OBJECT -> Token.BYTES;
            case START_OBJECT -> Token.FIELDS;
            case START_ARRAY -> cbor.getCurrentTag() == CborOutput.NAMED ? Token.WRAPPED : Token.LIST;
            case END_ARRAY -> Token.END;
            default -> throw new EOFException("the value is cut off");
        };
        kind = token == Token.WRAPPED
                ? new Kind(Kind.Shape.OPAQUE, false, String.valueOf(cbor.nextTextValue()), List.of())
                : null;
        return token;
    }

    @Override
    public Token token() {
        return token;
    }

    @Override
    public @Nullable Kind kind() {
        return kind;
    }

    @Override
    public void endKind() throws IOException {
        if (next() != Token.END) {
            throw new StreamCorruptedException("a class has two values");
        }
    }

    @Override
    public long whole() throws IOException {
        return cbor.getLongValue();
    }

    @Override
    public double fraction() throws IOException {
        return cbor.getDoubleValue();
    }

    @Override
    public byte[] bytes() throws IOException {
        return cbor.getBinaryValue();
    }

    @Override
    public @Nullable String text() throws IOException {
        return switch (token) {
            case TEXT -> cbor.getText();
            case BYTES -> ByteBuffer.wrap(bytes()).asCharBuffer().toString();
            default -> null;
        };
    }

    @Override
    public long @Nullable [] longs() throws IOException {
        if (token != Token.LIST) {
            return null;
        }
        LongStream.Builder numbers = LongStream.builder();
        while (next() == Token.WHOLE) {
            numbers.add(whole());
        }
        return token == Token.END ? numbers.build().toArray() : null;
    }

    @Override
    public int reference() throws IOException {
        return token == Token.WHOLE ? cbor.getIntValue() : NONE;
    }

    @Override
    public int numberOfObject() throws IOException {
        isAhead = !CborOutput.NUMBER.equals(nextName());
        return isAhead ? NONE : cbor.nextIntValue(NONE);
    }

    @Override
    public @Nullable String nextName() throws IOException {
        JsonToken found = isAhead ? cbor.currentToken() : cbor.nextToken();
        isAhead = false;
        return found == JsonToken.FIELD_NAME ? cbor.currentName() : null;
    }

    @Override
    public void skip() throws IOException {
        if (token == Token.WRAPPED) {
            cbor.nextToken();
            cbor.skipChildren();
            endKind();
        } else if (token == Token.FIELDS) {
            while (nextName() != null) {
                cbor.nextToken();
                cbor.skipChildren();
            }
        } else {
            cbor.skipChildren();
        }
    }

    @Override
    public ValueInput at(int number) throws IOException {
        if (offsets.isEmpty()) {
            findObjects();
        }
        Integer offset = offsets.get(number);
        if (offset == null) {
            throw new StreamCorruptedException("it refers to an object that the message does not contain");
        }
        CborInput again = new CborInput(bytes, offset, offsets);
        if (again.next() != Token.FIELDS) {
            throw new StreamCorruptedException("it refers to something that is no object");
        }
        return again;
    }

    private void findObjects() throws IOException {
        try (CBORParser all = CborOutput.CBOR.createParser(bytes, 1, bytes.length - 1)) {
            while (all.nextToken() != null) {
                if (all.currentToken() == JsonToken.FIELD_NAME
                        && all.currentName().equals(CborOutput.NUMBER)) {
                    // The object begins with the one byte before its first key.
                    int offset = (int) all.currentTokenLocation().getByteOffset() - 1;
                    offsets.put(all.nextIntValue(NONE), offset);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        cbor.close();
    }
}
