package io.swell.shared.codec;

import io.swell.shared.codec.ValueSnapshot.Piece;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What a method has changed in its copy of a value, so that the caller's original can follow: call by copy-restore. The value comes back
 * whole, and says for each of its parts which part of the original it was. So the caller keeps its own objects, wherever the method has
 * moved them, and only what the method has changed is written.
 *
 * @param roots the value, and then the changed parts that it no longer holds
 * @param kept pairs of {@linkplain ValueSnapshot ids}: of a part in a root, and of that part in the original
 * @param changed the id of a part in a root, mixed with the hash of a field's name or with {@link #ENTRIES}
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public record ValueChanges(List<Root> roots, long[] kept, long[] changed) {

    /** @param origin its id in the original */
    record Root(long origin, byte[] bytes) {}

    private static final long ENTRIES = Long.MIN_VALUE;

    static ValueChanges since(ValueSnapshot snapshot) throws IOException {
        List<Piece> all = snapshot.numbered(0);
        IdentityHashMap<Object, Piece> before = new IdentityHashMap<>();
        all.forEach(piece -> before.putIfAbsent(piece.value, piece));
        Set<Object> sent = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Root> roots = new ArrayList<>();
        LongStream.Builder kept = LongStream.builder();
        LongStream.Builder changed = LongStream.builder();
        for (Piece root : all) {
            if (!roots.isEmpty() && (sent.contains(root.value) || !root.isChanged())) {
                continue;
            }
            roots.add(new Root(root.id, root.place.toBytes(root.value, false)));
            for (Piece now : new ValueSnapshot(root.value, root.place).numbered(roots.size())) {
                Piece was = before.get(now.value);
                if (was != null) {
                    kept.add(now.id).add(was.id);
                    if (sent.add(now.value)) {
                        compare(was, now, changed);
                    }
                }
            }
        }
        return new ValueChanges(roots, kept.build().toArray(), changed.build().toArray());
    }

    private static void compare(Piece was, Piece now, LongConsumer changed) {
        List<SentField> fields = was.contents.fields();
        for (int i = 0; i < fields.size(); i++) {
            if (!was.holdsAt(i, now.held[i])) {
                changed.accept(ValueSnapshot.mix(now.id, fields.get(i).name().hashCode()));
            }
        }
        if (!was.holdsFrom(fields.size(), now.held)) {
            if (!InPlace.canOverwrite(now.value.getClass())) {
                throw InPlace.refusal(now.value);
            }
            changed.accept(ValueSnapshot.mix(now.id, ENTRIES));
        }
    }

    /** Changes the value whose copy the method had. Throws a {@link ValueRefusal} if it cannot. */
    public void applyTo(@Nullable Object original, TypeCodec codec) throws IOException {
        Map<Long, Piece> own = new HashMap<>();
        new ValueSnapshot(original, codec).numbered(0).forEach(piece -> own.put(piece.id, piece));
        Map<Long, Piece> originals = new HashMap<>();
        for (int i = 0; i < kept.length; i += 2) {
            originals.put(kept[i], own.get(kept[i + 1]));
        }
        Restoring restoring =
                new Restoring(originals, Arrays.stream(changed).boxed().collect(Collectors.toSet()));
        List<Piece> copies = new ArrayList<>();
        for (int i = 0; i < roots.size(); i++) {
            Piece origin = own.get(roots.get(i).origin);
            if (origin != null) { // otherwise this version of a class does not have it
                Object copy = origin.place.fromBytes(roots.get(i).bytes);
                new ValueSnapshot(copy, origin.place)
                        .numbered(i + 1).stream().findFirst().ifPresent(copies::add);
            }
        }
        try {
            copies.forEach(restoring::resolve);
        } catch (RuntimeException e) {
            throw ValueRefusal.because(e, "changed as the method has changed its copy");
        }
    }

    /** Writes the changes into the original. */
    private static final class Restoring {

        /** By the id of the copy. */
        private final Map<Long, Piece> originals;

        private final Set<Long> changed;
        private final Map<Piece, Object> resolved = new HashMap<>();

        Restoring(Map<Long, Piece> originals, Set<Long> changed) {
            this.originals = originals;
            this.changed = changed;
        }

        /** What takes the place of this copy: its original, or a new part that holds originals. The inner parts come first. */
        Object resolve(Piece copy) {
            Piece original = originals.get(copy.id);
            Object known = resolved.putIfAbsent(copy, original == null ? copy.value : original.value);
            if (known != null) {
                return known;
            }
            @Nullable Object[] content = copy.held.clone();
            boolean holdsOriginals = false;
            for (int i = 0; i < content.length; i++) {
                Piece inner = copy.inner[i];
                if (inner != null) {
                    content[i] = resolve(inner);
                    holdsOriginals |= content[i] != copy.held[i];
                }
            }
            if (original == null) {
                return holdsOriginals ? copy.contents.with(copy.value, content) : copy.value;
            }
            if (changed.contains(ValueSnapshot.mix(copy.id, ENTRIES))) {
                InPlace.overwrite(original.value, copy.contents.with(copy.value, content));
            }
            List<SentField> fields = copy.contents.fields();
            for (int i = 0; i < fields.size(); i++) {
                if (changed.contains(
                        ValueSnapshot.mix(copy.id, fields.get(i).name().hashCode()))) {
                    fields.get(i).set(original.value, content[i]);
                }
            }
            return original.value;
        }
    }
}
