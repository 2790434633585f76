package io.swell.shared.codec;

import io.swell.shared.codec.wire.Token;
import io.swell.shared.codec.wire.ValueInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Deserializes one value that a {@link ValueWriter} wrote. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ValueReader {

    /** Fills a set or a map, whose keys may not have had their hash codes yet when they were read. */
    interface Filling {
        void fill();

        /** Throws a {@link ValueRefusal} if a key cannot be found in it. */
        void verify();
    }

    private static final int NO_CYCLE = Integer.MAX_VALUE;

    /** A queue allocates its capacity at once, however few bytes state it. */
    private static final int MOST_CAPACITY = 1 << 22;

    private static final class Numbered {
        private Object object;
        private boolean isReferredTo;

        /** Among the objects whose fields are being read; {@link #NO_CYCLE} once it is complete. */
        private int depth;

        Numbered(Object object, int depth) {
            this.object = object;
            this.depth = depth;
        }
    }

    private final Map<Integer, Numbered> objects = new HashMap<>();
    private final List<Filling> fillings = new ArrayList<>();
    private ValueInput wire;
    private int levels;
    private long capacity;
    private int depth;

    /** The depth of the outermost incomplete object that one of its own parts refers to. */
    private int cycleStart = NO_CYCLE;

    private int referencesInCycles;

    /** The fillings before this one are done. */
    private int filled;

    private ValueReader(ValueInput wire) {
        this.wire = wire;
    }

    static @Nullable Object valueOf(ValueInput wire, TypeCodec codec) throws IOException {
        try {
            ValueReader in = new ValueReader(wire);
            Object value = in.next(codec);
            in.fillings.forEach(Filling::verify);
            return value;
        } catch (RuntimeException e) {
            throw ValueRefusal.because(e, "read");
        } catch (StackOverflowError _) {
            throw new ValueRefusal("is nested too deeply for this thread's stack; send a list in place of the chain");
        }
    }

    ValueInput wire() {
        return wire;
    }

    @Nullable
    Object next(TypeCodec codec) throws IOException {
        wire.next();
        return codec.read(this);
    }

    /** Goes to the next element of a list, and returns whether there is one. */
    boolean hasElement() throws IOException {
        return wire.next() != Token.END;
    }

    void descend() {
        if (++levels > ValueInput.DEEPEST) {
            throw new ValueRefusal("is nested more than " + ValueInput.DEEPEST + " levels deep");
        }
    }

    void ascend() {
        levels--;
    }

    void allocate(int places) {
        capacity += places;
        if (capacity > MOST_CAPACITY) {
            throw new ValueRefusal("has a capacity of more than " + MOST_CAPACITY
                    + ", with the value's other queues; send a LinkedBlockingQueue");
        }
    }

    void expect(Token token, Class<?> type) {
        if (wire.token() != token) {
            throw mismatch(type);
        }
    }

    ValueRefusal mismatch(Class<?> type) {
        return new ValueRefusal(
                "does not fit a " + type.getTypeName()
                        + "; the sender declares another type for it, so add a new field or method in place of changing a type");
    }

    /** The object with this number, if it has been read. */
    @Nullable
    Object known(int number) {
        Numbered known = number == ValueInput.NONE ? null : objects.get(number);
        if (known == null) {
            return null;
        }
        known.isReferredTo = true;
        cycleStart = Math.min(cycleStart, known.depth);
        referencesInCycles += cycleStart == NO_CYCLE ? 0 : 1;
        return known.object;
    }

    /** Reads an object whose first occurrence was skipped, since this version of a class does not have that field. */
    Object skipped(int number, Codec codec) throws IOException {
        ValueInput outer = wire;
        descend();
        try {
            wire = outer.at(number);
            return codec.read(this);
        } finally {
            wire = outer;
            ascend();
        }
    }

    /** From now on, references to the number give this object. */
    void begin(int number, Object object) {
        depth++;
        if (number >= 0) {
            objects.put(number, new Numbered(object, depth));
        }
    }

    /** @param resolved the object itself, or what its {@code readResolve} has returned */
    void end(int number, Object resolved) {
        if (number >= 0) {
            Numbered ended = Objects.requireNonNull(objects.get(number));
            if (ended.object != resolved && ended.isReferredTo) {
                throw new ValueRefusal(
                        "is part of a cycle, and its readResolve replaces it; send an id in place of the reference back");
            }
            ended.object = resolved;
            ended.depth = NO_CYCLE;
        }
        if (cycleStart == depth--) {
            cycleStart = NO_CYCLE;
            fillFrom(filled);
            filled = fillings.size();
        }
    }

    /** Grows when something is read that may lead to an incomplete object. */
    int referencesInCycles() {
        return referencesInCycles;
    }

    boolean isInCycle() {
        return cycleStart != NO_CYCLE;
    }

    /** Fills when the cycle is complete. */
    void fillLater(Filling filling) {
        fillings.add(filling);
    }

    /** A mark for {@link #fillFrom}. */
    int fillings() {
        return fillings.size();
    }

    /** For parts that a constructor is about to get. A filling may run more than once. */
    void fillFrom(int mark) {
        for (int i = Math.max(mark, filled); i < fillings.size(); i++) {
            fillings.get(i).fill();
        }
    }
}
