package io.swell.replica.running;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.StatusReply;
import io.swell.shared.protocol.payload.GenericTypes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where the replies to one class of message go: its field {@code replyTo}, or else all its references to actors. Only a record or a
 * case class is copied with watched ones, since only there does a copy equal its original. Thread-safe.
 */
final class ReplyFields {

    private static final ClassValue<ReplyFields> BY_CLASS = new ClassValue<>() {
        @Override
        protected ReplyFields computeValue(Class<?> type) {
            return new ReplyFields(type);
        }
    };

    private final List<Field> fields;
    private final int[] refs;
    private final int[] replyTos;
    private final AtomicBoolean owesAdvice;

    /** Null if the class cannot be watched. */
    private volatile @Nullable Constructor<?> constructor;

    private ReplyFields(Class<?> type) {
        this.fields = fieldsOf(type);
        this.refs = IntStream.range(0, fields.size())
                .filter(i -> fields.get(i).getType() == ActorRef.class
                        || fields.get(i).getType() == akka.actor.ActorRef.class)
                .toArray();
        int[] named = IntStream.of(refs)
                .filter(i -> fields.get(i).getName().equals("replyTo"))
                .toArray();
        this.replyTos = named.length > 0 ? named : refs;
        this.owesAdvice = new AtomicBoolean(refs.length > 0
                || fields.stream().anyMatch(it -> it.getName().equals("replyTo") && it.getType() != String.class));
        this.constructor = refs.length > 0 ? copierOf(type, fields) : null;
    }

    static ReplyFields of(Object message) {
        return BY_CLASS.get(message.getClass());
    }

    private static List<Field> fieldsOf(Class<?> type) {
        try {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
        } catch (LinkageError ofMissingLibrary) {
            return List.of();
        }
    }

    private static @Nullable Constructor<?> copierOf(Class<?> type, List<Field> fields) {
        if (!(type.isRecord() || scala.Product.class.isAssignableFrom(type))
                || !fields.stream().allMatch(it -> Modifier.isFinal(it.getModifiers()) && it.trySetAccessible())) {
            return null;
        }
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(
                    fields.stream().map(Field::getType).toArray(Class<?>[]::new));
            return canonical.trySetAccessible() ? canonical : null;
        } catch (NoSuchMethodException hasFurtherFields) {
            return null;
        }
    }

    /** An equal message whose replies are noted; the message itself if it has no reference that can be watched. */
    Object watch(Object message, RouteeReplies replies, Consumer<@Nullable Throwable> onReply) {
        Constructor<?> copier = constructor;
        try {
            return copier == null || !hasReference(message) ? message : copy(message, copier, replies, onReply);
        } catch (ReflectiveOperationException changesOrRefusesItsArguments) {
            constructor = null;
            return message;
        }
    }

    /** The fields of a message from JSON that are for replies, and have no reference. */
    List<Field> emptyReplyTos(Object message) throws IllegalAccessException {
        List<Field> empty = new ArrayList<>();
        for (int index : replyTos) {
            Field field = fields.get(index);
            if (field.trySetAccessible() && field.get(message) == null) {
                empty.add(field);
            }
        }
        return empty;
    }

    /** Puts the reference into those fields. Only a record is copied for that, so the message must not be shared yet. */
    Object withReplyTo(Object message, ActorRef<?> replyTo) throws ReflectiveOperationException {
        Map<Field, Object> supplied = new HashMap<>();
        for (Field field : emptyReplyTos(message)) {
            supplied.put(field, field.getType() == ActorRef.class ? replyTo : Adapter.toClassic(replyTo));
        }
        Constructor<?> copier = message instanceof Record ? copierOf(message.getClass(), fields) : null;
        if (copier == null) {
            for (Field field : supplied.keySet()) {
                field.set(message, supplied.get(field));
            }
            return message;
        }
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = supplied.getOrDefault(fields.get(i), fields.get(i).get(message));
        }
        return copier.newInstance(values);
    }

    /** The declared type of the replies to this class, without a {@link StatusReply} around it; {@link Void} if it names no single one. */
    static Type replyTypeOf(Class<?> type) {
        ReplyFields own = BY_CLASS.get(type);
        Type reply = own.replyTos.length == 1
                ? argumentOf(own.fields.get(own.replyTos[0]).getGenericType())
                : Void.class;
        return GenericTypes.rawClass(reply) == StatusReply.class ? argumentOf(reply) : reply;
    }

    private static Type argumentOf(Type type) {
        Type argument = type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Void.class;
        return argument instanceof Class || argument instanceof ParameterizedType ? argument : Void.class;
    }

    /** For a message that cannot be copied, but has just been decoded, and so is not shared. */
    void replaceReferences(Object decoded, RouteeReplies replies) throws IllegalAccessException {
        for (int index : refs) {
            Field field = fields.get(index);
            if (!decoded.getClass().isRecord() && field.trySetAccessible()) {
                field.set(decoded, WatchedReplyTo.unwatched(field.get(decoded), replies));
            }
        }
    }

    private boolean hasReference(Object message) throws IllegalAccessException {
        for (int index : replyTos) {
            if (WatchedReplyTo.canWatch(fields.get(index).get(message))) {
                return true;
            }
        }
        return false;
    }

    private Object copy(
            Object message, Constructor<?> copier, RouteeReplies replies, Consumer<@Nullable Throwable> onReply)
            throws ReflectiveOperationException {
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).get(message);
        }
        for (int i : replyTos) {
            if (WatchedReplyTo.canWatch(values[i])) {
                values[i] = values[i] instanceof ActorRef<?> typed
                        ? WatchedReplyTo.of(typed, replies, onReply)
                        : WatchedReplyTo.of((akka.actor.ActorRef) values[i], replies, onReply);
            }
        }
        for (int i : refs) {
            values[i] = WatchedReplyTo.unwatched(values[i], replies);
        }
        Object copy = copier.newInstance(values);
        for (int i = 0; i < values.length; i++) {
            if (!Objects.equals(values[i], fields.get(i).get(copy))) {
                throw new InstantiationException(fields.get(i).getName());
            }
        }
        return copy;
    }

    /** True once, if the class has a reference that cannot be watched. */
    boolean takeAdvice() {
        return constructor == null && owesAdvice.get() && owesAdvice.getAndSet(false);
    }
}
