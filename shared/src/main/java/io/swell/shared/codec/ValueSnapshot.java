package io.swell.shared.codec;

import java.io.IOException;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What each part of a value holds at one moment. A part is an object, a record, a collection or an array, or a class of a library that
 * holds such parts or can be changed. Texts and numbers are none, and nor is what the application or Jackson converts: running that code
 * again might consume the value.
 *
 * <p>A part has the same id in each process that has a copy of the value. The id is a hash of the way to the part: the names of fields, so
 * that the classes may differ in others, and the places in lists. In a hash table, whose order a copy need not keep, the texts and numbers
 * of an entry take the role of its place.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class ValueSnapshot {

    /** One part, with what it held. */
    static final class Piece {
        final Object value;
        final TypeCodec place;
        final Contents contents;
        final @Nullable Object[] held;

        /** Null where the content is no part. */
        final @Nullable Piece[] inner;

        private final @Nullable Piece outer;
        private final int index;

        /** Whether a conversion may have made it, so that the next look finds another object in its place. */
        private final boolean isInForm;

        long id;

        private Piece(Object value, TypeCodec place, Contents contents, @Nullable Piece outer, int index) {
            this.value = value;
            this.place = place;
            this.contents = contents;
            this.held = contents.of(value);
            this.inner = new Piece[held.length];
            this.outer = outer;
            this.index = index;
            this.isInForm = outer != null
                    && !(contents instanceof ObjectCodec)
                    && (outer.isInForm || outer.contents instanceof Conversion.Converting);
        }

        boolean isChanged() {
            return !holdsFrom(0, contents.of(value));
        }

        boolean holdsFrom(int first, @Nullable Object[] now) {
            if (now.length != held.length) {
                return false;
            }
            for (int i = first; i < now.length; i++) {
                if (!holdsAt(i, now[i])) {
                    return false;
                }
            }
            return true;
        }

        boolean holdsAt(int i, @Nullable Object now) {
            Piece was = inner[i];
            if (now == held[i]
                    || (i < contents.fields().size()
                            && !contents.fields().get(i).isWatched())) {
                return true;
            } else if (was == null) {
                return Objects.deepEquals(held[i], now);
            }
            return was.isInForm
                    && now != null
                    && now.getClass() == was.value.getClass()
                    && was.holdsFrom(0, was.contents.of(now));
        }

        private long stepTo(int i) {
            int entry = i - contents.fields().size();
            if (entry < 0) {
                return contents.fields().get(i).name().hashCode();
            } else if (value instanceof Map) {
                return mix(printOf(i - entry % 2), entry % 2);
            }
            boolean keepsOrder = !isInForm && (value instanceof List || value instanceof Object[]);
            return keepsOrder ? entry : printOf(i);
        }

        /** A hash of the texts and numbers that this content is, or has in its fields. */
        private long printOf(int i) {
            Piece piece = inner[i];
            if (piece == null) {
                return switch (held[i]) {
                    case Enum<?> constant -> constant.name().hashCode();
                    case String _, Number _, Boolean _, Character _, UUID _, Temporal _ ->
                        held[i].toString().hashCode();
                    case null, default -> 0;
                };
            }
            long sum = 0;
            List<SentField> fields = piece.contents.fields();
            for (int at = 0; at < fields.size(); at++) {
                if (piece.inner[at] == null && !fields.get(at).isIgnoredInJson()) {
                    sum += mix(piece.stepTo(at), piece.printOf(at));
                }
            }
            return sum;
        }
    }

    /** Each one before those that it holds. */
    private final List<Piece> pieces = new ArrayList<>();

    private @Nullable IdentityHashMap<Object, Piece> objects;

    ValueSnapshot(@Nullable Object value, TypeCodec codec) {
        visit(value, codec, null, 0);
    }

    /** An object is one part wherever it occurs. A collection is one in each place, as it is in a copy. */
    private @Nullable Piece visit(@Nullable Object given, TypeCodec place, @Nullable Piece outer, int index) {
        Object value = given == null ? null : place.loaded(given);
        Contents contents = value == null ? null : place.contentsOf(value);
        if (value == null || contents == null) {
            return null;
        }
        Piece known = objects == null ? null : objects.get(value);
        if (known != null) {
            return known;
        }
        Piece piece = new Piece(value, place, contents, outer, index);
        pieces.add(piece);
        if (contents instanceof ObjectCodec) {
            objects = objects == null ? new IdentityHashMap<>() : objects;
            objects.put(value, piece);
        }
        List<SentField> fields = contents.fields();
        for (int i = 0; i < piece.held.length; i++) {
            TypeCodec codec = i >= fields.size()
                    ? contents.codecOfEntry(i - fields.size())
                    : fields.get(i).isWatched() ? fields.get(i).codec() : null;
            piece.inner[i] = codec == null ? null : visit(piece.held[i], codec, piece, i);
        }
        return piece;
    }

    /** Whether nothing in the value can change. */
    public boolean isEmpty() {
        return pieces.isEmpty();
    }

    /**
     * What has happened to the value since, for the process that has its original.
     *
     * @throws ValueRefusal if that cannot be sent
     */
    public Optional<ValueChanges> changes() throws IOException {
        try {
            return pieces.stream().anyMatch(Piece::isChanged)
                    ? Optional.of(ValueChanges.since(this))
                    : Optional.empty();
        } catch (ConcurrentModificationException | ValueRefusal e) {
            if (e instanceof ConcurrentModificationException
                    || e.getCause() instanceof ConcurrentModificationException) {
                return Optional.empty(); // another thread is still at it, so no caller could rely on what it sees
            }
            throw e;
        }
    }

    /** With their ids, which begin at this one. */
    List<Piece> numbered(long rootId) {
        Map<Long, Integer> occurrences = new HashMap<>();
        for (Piece piece : pieces) {
            long way = piece.outer == null ? rootId : mix(piece.outer.id, piece.outer.stepTo(piece.index));
            piece.id = mix(way, occurrences.merge(way, 1, Integer::sum));
        }
        return pieces;
    }

    /** The finalizer of SplitMix64. */
    static long mix(long way, long step) {
        long bits = (way + 1) * 0x9E3779B97F4A7C15L + step;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
