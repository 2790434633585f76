package io.swell.replica.inspection;

import akka.actor.StashSupport;
import akka.actor.typed.Behavior;
import akka.actor.typed.internal.InterceptorImpl;
import akka.actor.typed.javadsl.StashBuffer;
import akka.dispatch.Envelope;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;

/** Finds an actor's stashes by reading its fields, since Akka keeps no list of them. It runs none of the actor's code. */
public final class Stashes {

    /** Bounds the time of a search. It goes breadth first, and a stash is near its behavior. */
    private static final int MOST_OBJECTS = 200;
    /** Of an array, such as the cases of a behavior. */
    private static final int MOST_ELEMENTS = 32;

    /** From these, the whole actor system can be reached. */
    private static final List<Class<?>> EXITS = List.of(
            akka.actor.typed.TypedActorContext.class,
            akka.actor.typed.ActorRef.class,
            akka.actor.ActorRef.class,
            akka.actor.ActorRefFactory.class,
            org.slf4j.Logger.class);

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            if (EXITS.stream().anyMatch(exit -> exit.isAssignableFrom(type))) {
                return List.of();
            }
            try {
                return Stream.<Class<?>>iterate(type, it -> it != null, Class::getSuperclass)
                        .flatMap(it -> Stream.of(it.getDeclaredFields()))
                        .filter(it -> !Modifier.isStatic(it.getModifiers())
                                && !it.getType().isPrimitive())
                        .filter(Field::trySetAccessible)
                        .toList();
            } catch (LinkageError ofAbsentLibrary) {
                return List.of();
            }
        }
    };

    private Stashes() {}

    /** The buffers that a typed behavior refers to, and that were made with this context. On the actor's thread. */
    static List<StashBuffer<?>> ofTyped(Behavior<?> behavior, Object context) {
        List<StashBuffer<?>> found = new ArrayList<>(0);
        List<Object> reached = new ArrayList<>(List.of(behavior));
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int i = 0; i < Math.min(MOST_OBJECTS, reached.size()); i++) {
            Object next = reached.get(i);
            if (next instanceof InterceptorImpl<?, ?> layer) {
                reached.add(layer.nestedBehavior()); // a supervisor's own stash gets no request
            } else if (!(next instanceof StashBuffer<?> buffer)) {
                valuesOf(next).filter(seen::add).forEach(reached::add);
            } else if (valuesOf(buffer).anyMatch(context::equals)) {
                found.add(buffer);
            }
        }
        return found;
    }

    /** What a classic actor has stashed; null if it has no stash. */
    @SuppressWarnings("unchecked") // as declared in StashSupport
    public static @Nullable Vector<Envelope> ofClassic(@Nullable Object actor) {
        if (actor instanceof StashSupport) {
            for (Field field : FIELDS.get(actor.getClass())) {
                if (field.getName().endsWith("$theStash")) {
                    return (Vector<Envelope>) read(field, actor);
                }
            }
        }
        return null;
    }

    private static Stream<Object> valuesOf(Object owner) {
        if (owner instanceof Object[] elements) {
            return Stream.of(elements).limit(MOST_ELEMENTS).filter(Objects::nonNull);
        }
        return FIELDS.get(owner.getClass()).stream().flatMap(field -> Stream.ofNullable(read(field, owner)));
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible: " + field, e);
        }
    }
}
