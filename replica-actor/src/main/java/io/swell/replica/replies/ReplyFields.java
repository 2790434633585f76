package io.swell.replica.replies;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.StatusReply;
import io.swell.shared.protocol.payload.GenericTypes;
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
 * Finds where the replies to one class of message go: its field {@code replyTo}, or else all its references to actors. It puts watched
 * ones in their place where nobody can tell: in a message that nobody else has, or in a copy of a value. Thread-safe.
 */
public final class ReplyFields {

    public static final String REFUSED = "its constructor refuses or changes a copy";

    private static final ClassValue<ReplyFields> BY_CLASS = new ClassValue<>() {
        @Override
        protected ReplyFields computeValue(Class<?> type) {
            return new ReplyFields(type);
        }
    };

    private final List<Field> fields;
    private final int[] refs;
    private final int[] replyTos;
    private final boolean hasNamedRef;
    private final @Nullable HiddenReplyTo hidden;
    private final AtomicBoolean owesAdvice = new AtomicBoolean(true);

    /** Null if the class has no references, or cannot be copied. */
    private final @Nullable MessageCopier copier;

    private ReplyFields(Class<?> type) {
        this.fields = fieldsOf(type);
        this.refs = IntStream.range(0, fields.size())
                .filter(i -> isRef(fields.get(i).getType()))
                .filter(i -> !type.isHidden() && fields.get(i).trySetAccessible())
                .toArray();
        int[] named = IntStream.of(refs)
                .filter(i -> fields.get(i).getName().equals("replyTo"))
                .toArray();
        this.replyTos = named.length > 0 ? named : refs;
        this.hasNamedRef = named.length > 0;
        this.hidden = hasNamedRef ? null : HiddenReplyTo.in(fields).orElse(null);
        this.copier = refs.length > 0 ? MessageCopier.of(type, fields) : null;
    }

    public static ReplyFields of(Object message) {
        return BY_CLASS.get(message.getClass());
    }

    public static ReplyFields of(Class<?> type) {
        return BY_CLASS.get(type);
    }

    static boolean isRef(Class<?> type) {
        return type == ActorRef.class || type == akka.actor.ActorRef.class;
    }

    static List<Field> fieldsOf(Class<?> type) {
        try {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
        } catch (LinkageError ofMissingLibrary) {
            return List.of();
        }
    }

    /** Whether the message has a reference to which a reply may go. */
    public boolean hasReplyTo(Object message) throws IllegalAccessException {
        for (int index : replyTos) {
            if (WatchedReplyTo.canWatch(fields.get(index).get(message))) {
                return true;
            }
        }
        return false;
    }

    /**
     * The message with stand-ins for its references; null if that would show.
     *
     * @param isShared false if it has just been decoded
     */
    public @Nullable Object withStandIns(
            Object message, boolean isShared, ReplyWay way, Consumer<@Nullable Throwable> onReply)
            throws IllegalAccessException {
        if (!isShared && !(message instanceof Record)) {
            for (int index : refs) {
                Field field = fields.get(index);
                field.set(message, standIn(index, field.get(message), way, onReply));
            }
            return message;
        }
        if (copier == null || !(copier.isValue() || way.replies().hasAkkaSerializer(message.getClass()))) {
            return null;
        }
        @Nullable Object[] values = copier.valuesOf(message);
        for (int index : refs) {
            values[index] = standIn(index, values[index], way, onReply);
        }
        return copier.createExactly(values);
    }

    private @Nullable Object standIn(
            int index, @Nullable Object ref, ReplyWay way, Consumer<@Nullable Throwable> onReply) {
        if (ref == null || !WatchedReplyTo.canWatch(ref) || Arrays.binarySearch(replyTos, index) < 0) {
            return WatchedReplyTo.unwatched(ref, way);
        }
        return ref instanceof ActorRef<?> typed
                ? WatchedReplyTo.of(typed, way, onReply)
                : WatchedReplyTo.of((akka.actor.ActorRef) ref, way, onReply);
    }

    /** The fields of a message from JSON that are for replies, and have no reference. */
    public List<Field> emptyReplyTos(Object message) throws IllegalAccessException {
        List<Field> empty = new ArrayList<>();
        for (int index : replyTos) {
            Field field = fields.get(index);
            if (field.get(message) == null) {
                empty.add(field);
            }
        }
        return empty;
    }

    /** Puts the reference into those fields. Only a record is copied for that, so the message must not be shared yet. */
    public Object withReplyTo(Object message, ActorRef<?> replyTo) throws ReflectiveOperationException {
        Map<Field, Object> supplied = new HashMap<>();
        for (Field field : emptyReplyTos(message)) {
            supplied.put(field, field.getType() == ActorRef.class ? replyTo : Adapter.toClassic(replyTo));
        }
        if (copier == null || !(message instanceof Record)) {
            for (Field field : supplied.keySet()) {
                field.set(message, supplied.get(field));
            }
            return message;
        }
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = supplied.getOrDefault(fields.get(i), fields.get(i).get(message));
        }
        return copier.create(values);
    }

    /** The declared type of the replies to this class, without a {@link StatusReply} around it; {@link Void} if it names no single one. */
    public static Type replyTypeOf(Class<?> type) {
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

    /**
     * Why a reply to the message may go unseen; null if there is no sign of that. Beside a reference that is watched, only a field named
     * {@code replyTo} is such a sign.
     *
     * @param isUncopied whether it has a reference, but no stand-in
     */
    public @Nullable String whyUnwatched(Object message, boolean isUncopied, boolean hasSender) {
        if (hidden != null && (hidden.isNamed() || (refs.length == 0 && !hasSender))) {
            return "its " + hidden.path() + " is no ActorRef of the message itself";
        }
        if (!isUncopied || (hasSender && !hasNamedRef)) {
            return null;
        }
        return message instanceof Record ? REFUSED : "a copy could be told from it";
    }

    /** True once. */
    public boolean takeAdvice() {
        return owesAdvice.get() && owesAdvice.getAndSet(false);
    }
}
