package io.swell.shared.codec;

import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serializes arrays of objects. */
record ArrayCodec(Class<?> type, TypeCodec elements) implements Codec, Contents {

    @Override
    public void write(Object value, ValueWriter out) throws IOException {
        out.enter(value, ValueWriter.Created.AS_CONTAINER);
        writeAll(Arrays.asList((Object[]) value), elements, out);
        out.wire().endList();
        out.leave();
    }

    @Override
    public void inspect(Object value, ValueWriter out) throws IOException {
        write(value, out);
    }

    @Override
    public Object read(ValueReader in) throws IOException {
        in.expect(Token.LIST, type);
        CollectionCodec.skipSetting(in);
        List<@Nullable Object> all = readAll(elements, in);
        return all.toArray((Object[]) Array.newInstance(type.getComponentType(), all.size()));
    }

    @Override
    public Shape shape() {
        return Shape.LIST;
    }

    @Override
    public List<Part> parts() {
        return List.of(new Part("[]", elements));
    }

    @Override
    public TypeCodec codecOfEntry(int index) {
        return elements;
    }

    @Override
    public @Nullable Object[] of(Object value) {
        Object[] all = (Object[]) value;
        return Arrays.copyOf(all, all.length, Object[].class);
    }

    @Override
    public Object with(Object copy, @Nullable Object[] content) {
        InPlace.overwrite(copy, content);
        return copy;
    }

    static void writeAll(Iterable<?> all, TypeCodec codec, ValueWriter out) {
        int index = 0;
        for (Object element : all) {
            try {
                codec.write(element, out);
            } catch (ValueRefusal e) {
                throw e.in("[" + index + "]");
            }
            index++;
        }
    }

    /** To the end of the array. */
    static List<@Nullable Object> readAll(TypeCodec codec, ValueReader in) throws IOException {
        List<@Nullable Object> all = new ArrayList<>();
        try {
            while (in.hasElement()) {
                all.add(codec.read(in));
            }
        } catch (ValueRefusal e) {
            throw e.in("[" + all.size() + "]");
        }
        return all;
    }
}
