package io.swell.shared.codec;

import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.ValueInput;
import io.swell.shared.codec.wire.ValueOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serializes one value for another process. Objects that are sent by their fields get a number, and only that is written when one
 * occurs again. So shared objects stay shared, and cycles arrive, if the reader can create each of their members before it has the
 * member's parts.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ValueWriter {

    private static final int DEEPEST = ValueInput.DEEPEST - 2;

    /** How the reader creates something that has parts. */
    enum Created {
        /** Before its parts, and with a number. */
        FIRST,
        /** A collection or array, which does not look into its elements until they are complete. */
        AS_CONTAINER,
        /** From parts that must be complete, as a record is. */
        FROM_PARTS
    }

    /** Something whose parts are being written. */
    private record Open(
            Object value,
            Created created,
            int depth,
            @Nullable Open outer) {}

    private final ValueCodecs codecs;
    private final boolean isInspecting;
    private boolean onlyWhole;
    private ValueOutput wire;
    private boolean onlyDeclared;
    private boolean isTrial;
    private boolean isInException;
    private int names;
    private @Nullable Open open;
    private @Nullable IdentityHashMap<Object, Integer> numbers;
    private final List<Object> numberedInTrial = new ArrayList<>();

    ValueWriter(ValueCodecs codecs, boolean onlyDeclared) {
        this(codecs, onlyDeclared, false);
    }

    private ValueWriter(ValueCodecs codecs, boolean onlyDeclared, boolean isInspecting) {
        this.codecs = codecs;
        this.isInspecting = isInspecting;
        this.wire = newOutput();
        this.onlyDeclared = onlyDeclared;
    }

    /** For an {@link Inspection}, whose bytes nobody reads. */
    static ValueWriter inspecting(ValueCodecs codecs) {
        return new ValueWriter(codecs, true, true);
    }

    /** For a value that need not travel, and so may not lose anything. */
    static ValueWriter whole(ValueCodecs codecs, boolean onlyDeclared) {
        ValueWriter out = new ValueWriter(codecs, onlyDeclared);
        out.onlyWhole = true;
        return out;
    }

    /** For one field of an exception. */
    static ValueWriter inException(ValueCodecs codecs, boolean onlyWhole) {
        ValueWriter out = onlyWhole ? whole(codecs, true) : new ValueWriter(codecs, false);
        out.isInException = true;
        return out;
    }

    boolean isInException() {
        return isInException;
    }

    private ValueOutput newOutput() {
        return isInspecting ? new ValueOutput(Inspection.MOST_BYTES) : codecs.newOutput();
    }

    /** Whether it only tries out a value that may be left out. */
    boolean isTrial() {
        return isTrial;
    }

    boolean isInspecting() {
        return isInspecting;
    }

    /** Notes which object it is, without reading it. */
    void passOver(Object value) throws IOException {
        wire.writeWhole(System.identityHashCode(value));
    }

    ValueOutput wire() {
        return wire;
    }

    /** Whether a class that this process does not declare is refused, as another process with the same code would refuse it. */
    boolean onlyDeclared() {
        return onlyDeclared;
    }

    /** Whether a value is refused if its copy would lack a field, or would no longer be shared. The write after a trial finds that. */
    boolean onlyWhole() {
        return onlyWhole && !isTrial;
    }

    void beginKind(Kind kind) throws IOException {
        if (!kind.isImplied()) {
            names++;
            requireDepth();
        }
        wire.beginKind(kind);
    }

    void endKind(Kind kind) {
        names -= kind.isImplied() ? 0 : 1;
    }

    /** Begins the parts of a value that has no number. */
    void enter(Object value, Created created) {
        for (Open it = open; it != null && it.created != Created.FIRST; it = it.outer) {
            if (it.value == value) {
                throw new ValueRefusal(
                        "is part of a cycle: this " + value.getClass().getTypeName()
                                + " contains itself; send an id in place of the reference back");
            }
        }
        push(value, created);
    }

    void leave() {
        open = open == null ? null : open.outer;
    }

    /** Numbers a new object, or refers to an earlier one. Returns whether its fields must follow; {@link #leave} ends them. */
    boolean beginObject(Object value, Created created) throws IOException {
        if (numbers == null) {
            numbers = new IdentityHashMap<>();
        }
        Integer known = numbers.get(value);
        if (known != null) {
            requireNoCycleThroughParts(value);
            wire.writeReference(known);
            return false;
        }
        push(value, created);
        numbers.put(value, wire.numberOfObject());
        if (isTrial) {
            numberedInTrial.add(value);
        }
        return true;
    }

    /** For an object that occurs again. If it is still open, all that lies between is a cycle. */
    private void requireNoCycleThroughParts(Object repeated) {
        Open fromParts = null;
        for (Open it = open; it != null; it = it.outer) {
            if (fromParts == null && it.created == Created.FROM_PARTS) {
                fromParts = it;
            }
            if (it.value == repeated && fromParts != null) {
                throw new ValueRefusal("is part of a cycle through a "
                        + fromParts.value.getClass().getTypeName()
                        + ", which can only be created from complete parts; send an id in place of the reference back,"
                        + " or make that field transient");
            } else if (it.value == repeated) {
                return;
            }
        }
    }

    private void push(Object value, Created created) {
        open = new Open(value, created, open == null ? 1 : open.depth + 1, open);
        requireDepth();
    }

    private void requireDepth() {
        if (names + (open == null ? 0 : open.depth) > DEEPEST) {
            throw new ValueRefusal(
                    "is nested more than " + DEEPEST + " levels deep; send a list in place of the chain");
        }
    }

    /** Whether every process could read this value here. Within a trial it is false, which keeps the time of trials linear. */
    boolean canWrite(Object value, TypeCodec codec) {
        if (isTrial) {
            return false;
        }
        ValueOutput real = wire;
        Open wasOpen = open;
        int hadNames = names;
        boolean wasOnlyDeclared = onlyDeclared;
        try {
            wire = newOutput();
            isTrial = true;
            onlyDeclared = true;
            codec.write(value, this);
            return true;
        } catch (ValueRefusal cannotBeSent) {
            if (cannotBeSent.isTooLarge()) {
                throw cannotBeSent;
            }
            return false;
        } finally {
            wire = real;
            open = wasOpen;
            names = hadNames;
            isTrial = false;
            onlyDeclared = wasOnlyDeclared;
            if (numbers != null) {
                numberedInTrial.forEach(numbers::remove);
            }
            numberedInTrial.clear();
        }
    }
}
