package io.swell.shared.codec.wire;

import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Writes the format of version 0.4: CBOR, with the names of the fields in each object. */
public final class CborOutput implements ValueOutput {

    /** Reserved in CBOR, so that no message that Jackson writes begins with it. */
    public static final byte FIRST_BYTE = (byte) 0xFC;

    /** Registered with IANA for an array of a type's name and its value. */
    static final int NAMED = 27;

    /** The key of an object's number, which precedes its fields. */
    static final String NUMBER = "#";

    static final CBORFactory CBOR = new CBORFactory();

    private final ByteArrayOutputStream written = new ByteArrayOutputStream(1);
    private final CBORGenerator cbor;
    private int objects;

    public CborOutput() throws IOException {
        written.write(FIRST_BYTE);
        cbor = CBOR.createGenerator(written);
    }

    @Override
    public void writeNull() throws IOException {
        cbor.writeNull();
    }

    @Override
    public void writeBoolean(boolean value) throws IOException {
        cbor.writeBoolean(value);
    }

    @Override
    public void writeWhole(long value) throws IOException {
        cbor.writeNumber(value);
    }

    @Override
    public void writeFloat(float value) throws IOException {
        cbor.writeNumber(value);
    }

    @Override
    public void writeDouble(double value) throws IOException {
        cbor.writeNumber(value);
    }

    @Override
    public void writeText(String text) throws IOException {
        if (ValueOutput.isUnicode(text)) {
            cbor.writeString(text);
        } else {
            cbor.writeBinary(CompactOutput.unitsOf(text));
        }
    }

    @Override
    public void writeConstant(Kind constant) throws IOException {
        cbor.writeString(constant.name());
    }

    @Override
    public void writeBytes(byte[] bytes) throws IOException {
        cbor.writeBinary(bytes);
    }

    @Override
    public void writeLongs(long[] numbers) throws IOException {
        cbor.writeArray(numbers, 0, numbers.length);
    }

    @Override
    public void beginKind(Kind kind) throws IOException {
        if (!kind.isImplied()) {
            cbor.writeTag(NAMED);
            cbor.writeStartArray();
            cbor.writeString(kind.name());
        }
    }

    @Override
    public void endKind(Kind kind) throws IOException {
        if (!kind.isImplied()) {
            cbor.writeEndArray();
        }
    }

    @Override
    public void beginList() throws IOException {
        cbor.writeStartArray();
    }

    @Override
    public void endList() throws IOException {
        cbor.writeEndArray();
    }

    @Override
    public void beginFields() throws IOException {
        cbor.writeStartObject();
    }

    @Override
    public int writeNumberOfObject() throws IOException {
        cbor.writeNumberField(NUMBER, objects);
        return objects++;
    }

    @Override
    public void beginField(String name) throws IOException {
        cbor.writeFieldName(name);
    }

    @Override
    public void omitField() {}

    @Override
    public void endFields() throws IOException {
        cbor.writeEndObject();
    }

    @Override
    public void writeReference(int number) throws IOException {
        cbor.writeNumber(number);
    }

    @Override
    public byte[] finish() throws IOException {
        cbor.close();
        return written.toByteArray();
    }
}
