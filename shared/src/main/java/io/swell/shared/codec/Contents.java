package io.swell.shared.codec;

import java.lang.reflect.Array;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** What the objects of one class hold, as a {@link ValueSnapshot} sees it: the values of their fields, and then their entries. Thread-safe. */
interface Contents {

    /** An array of primitives. Its one entry stands for all elements, so that a large upload is not on the heap twice. */
    Contents OF_PRIMITIVES = new Contents() {
        @Override
        public Object[] of(Object array) {
            if (array instanceof byte[] bytes) {
                CRC32C checksum = new CRC32C();
                checksum.update(bytes);
                return new Object[] {checksum.getValue()};
            }
            Object copy = Array.newInstance(array.getClass().getComponentType(), Array.getLength(array));
            InPlace.overwrite(copy, array);
            return new Object[] {copy};
        }

        @Override
        public Object with(Object copy, @Nullable Object[] content) {
            return copy;
        }
    };

    /** A new array. */
    @Nullable
    Object[] of(Object value);

    /** The copy itself, or one like it, with this content. */
    Object with(Object copy, @Nullable Object[] content);

    default List<SentField> fields() {
        return List.of();
    }

    /** Null if the entry is not looked into. A map has two entries for each key. */
    default @Nullable TypeCodec codecOfEntry(int index) {
        return null;
    }
}
