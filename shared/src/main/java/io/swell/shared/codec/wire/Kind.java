package io.swell.shared.codec.wire;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** What a message says once about all values of one class: its name, its shape, and the names of its fields. Immutable. */
@SuppressWarnings("EnumOrdinal")
public final class Kind {

    /** What follows the kind in a message. The ordinals are sent. */
    public enum Shape {
        /** A number or a text, which needs a kind only where the declared type leaves a choice. */
        PLAIN(Token.WRAPPED),
        /** A value that means the same without its kind, as the text of a URI does. */
        TRANSPARENT(Token.WRAPPED),
        /** A value that only this class can interpret, such as the two numbers of an {@code Instant}. */
        OPAQUE(Token.WRAPPED),
        /** A value for each field, the elements, and an end mark. */
        LIST(Token.LIST),
        /** As a list of keys and values in turn. */
        MAP(Token.LIST),
        /** A value for each field, or a reference to an earlier object. */
        FIELDS(Token.FIELDS),
        /** Nothing: the name is that of an enum's constant. */
        CONSTANT(Token.TEXT);

        final Token token;

        Shape(Token token) {
            this.token = token;
        }
    }

    /** The JVM allows it in no name. */
    private static final String SEPARATOR = ";";

    /** Saves parsing the same kinds in each message. Threads may overwrite each other's entries. */
    private static final @Nullable Kind[] RECENT = new Kind[1_024];

    private static final int LONGEST_RECENT = 2_048;

    private final Shape shape;
    private final boolean isImplied;
    private final String name;
    private final List<String> fields;
    private final int hash;
    final byte[] encoded;

    /** @param isImplied whether it is the class that the sender declares, and no subclass of that */
    public Kind(Shape shape, boolean isImplied, String name, List<String> fields) {
        this.shape = shape;
        this.isImplied = isImplied;
        this.name = name;
        this.fields = List.copyOf(fields);
        StringBuilder text = new StringBuilder()
                .append((char) (2 * shape.ordinal() + (isImplied ? 1 : 0)))
                .append(name);
        fields.forEach(field -> text.append(SEPARATOR).append(field));
        this.encoded = text.toString().getBytes(StandardCharsets.UTF_8);
        this.hash = Arrays.hashCode(encoded);
    }

    static Kind parse(byte[] bytes, int from, int length) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(bytes, from, length);
        int slot = (int) (checksum.getValue() % RECENT.length);
        Kind recent = RECENT[slot];
        if (recent != null && Arrays.equals(recent.encoded, 0, recent.encoded.length, bytes, from, from + length)) {
            return recent;
        } else if (length == 0 || bytes[from] < 0 || bytes[from] / 2 >= Shape.values().length) {
            throw new StreamCorruptedException("a class has an unknown shape");
        }
        List<String> names =
                List.of(new String(bytes, from + 1, length - 1, StandardCharsets.UTF_8).split(SEPARATOR, -1));
        Kind kind = new Kind(
                Shape.values()[bytes[from] / 2],
                bytes[from] % 2 == 1,
                names.getFirst(),
                names.subList(1, names.size()));
        if (length <= LONGEST_RECENT) {
            RECENT[slot] = kind;
        }
        return kind;
    }

    public Shape shape() {
        return shape;
    }

    public boolean isImplied() {
        return isImplied;
    }

    public String name() {
        return name;
    }

    public List<String> fields() {
        return fields;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Kind it && hash == it.hash && Arrays.equals(encoded, it.encoded));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
