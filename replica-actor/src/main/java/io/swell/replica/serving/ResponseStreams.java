package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.stream.SinkRef;
import akka.stream.SourceRef;
import akka.stream.StreamRefResolver;
import io.swell.shared.protocol.service.StreamCall;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link SourceRef}s and {@link SinkRef}s in a response: in its fields, collections, maps, arrays and optionals. Only
 * fields whose declared types can hold one are read, so most responses cost one look-up.
 */
final class ResponseStreams {

    /** Limits the time for a large response, or one that contains itself. */
    private static final int MOST_VALUES = 1_000;

    private static final ClassValue<Boolean> MAY_HOLD = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isRef(type)
                    || isContainer(type)
                    || (type.isArray() && mayHold(type, new HashSet<>()))
                    || !FIELDS.get(type).isEmpty();
        }
    };

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return fieldsOf(type)
                    .filter(field -> mayHold(field.getGenericType(), new HashSet<>()) && field.trySetAccessible())
                    .toList();
        }
    };

    private ResponseStreams() {}

    /** The actors at this end of the streams. Each ends with its stream, or when nobody has subscribed to it in time. */
    static Set<ActorRef<Void>> of(@Nullable Object response, ActorSystem<?> system) {
        if (response instanceof StreamCall.Opened opened) {
            return Set.of(opened.sender().narrow());
        }
        try {
            return response != null && MAY_HOLD.get(response.getClass()) ? search(response, system) : Set.of();
        } catch (IllegalAccessException | RuntimeException | LinkageError _) {
            return Set.of(); // a response that cannot be read fails when it is encoded
        }
    }

    private static Set<ActorRef<Void>> search(Object response, ActorSystem<?> system) throws IllegalAccessException {
        Set<ActorRef<Void>> actors = new HashSet<>();
        List<@Nullable Object> values = new ArrayList<>(List.of(response));
        for (int i = 0; i < values.size(); i++) {
            Object value = values.get(i);
            if (value == null || !MAY_HOLD.get(value.getClass())) {
                continue;
            }
            if (isRef(value.getClass())) {
                actors.add(actorOf(value, system));
            } else {
                for (Iterator<?> parts = partsOf(value).iterator(); values.size() < MOST_VALUES && parts.hasNext(); ) {
                    values.add(parts.next());
                }
            }
        }
        return actors;
    }

    private static ActorRef<Void> actorOf(Object ref, ActorSystem<?> system) {
        StreamRefResolver streams = StreamRefResolver.get(system);
        return ActorRefResolver.get(system)
                .resolveActorRef(
                        ref instanceof SourceRef<?> source
                                ? streams.toSerializationFormat(source)
                                : streams.toSerializationFormat((SinkRef<?>) ref));
    }

    private static Collection<?> partsOf(Object value) throws IllegalAccessException {
        if (value instanceof Collection<?> elements) {
            return elements;
        } else if (value instanceof Map<?, ?> map) {
            return map.values();
        } else if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (value instanceof Object[] array) {
            return Arrays.asList(array);
        }
        List<@Nullable Object> parts = new ArrayList<>();
        for (Field field : FIELDS.get(value.getClass())) {
            parts.add(field.get(value));
        }
        return parts;
    }

    private static boolean mayHold(Type declared, Set<Type> visited) {
        if (!visited.add(declared)) {
            return false;
        }
        if (declared instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            return isContainer(raw)
                    ? Stream.of(generic.getActualTypeArguments()).anyMatch(element -> mayHold(element, visited))
                    : mayHold(raw, visited);
        }
        if (!(declared instanceof Class<?> type)) {
            return true;
        }
        if (type.isArray()) {
            return mayHold(type.getComponentType(), visited);
        }
        return type == Object.class
                || isRef(type)
                || isContainer(type)
                || (isOfApplication(type) && Modifier.isAbstract(type.getModifiers()))
                || fieldsOf(type).anyMatch(field -> mayHold(field.getGenericType(), visited));
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && isOfApplication(each), Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
    }

    private static boolean isOfApplication(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isEnum()
                && !ActorRef.class.isAssignableFrom(type)
                && !akka.actor.ActorRef.class.isAssignableFrom(type);
    }

    private static boolean isRef(Class<?> type) {
        return SourceRef.class.isAssignableFrom(type) || SinkRef.class.isAssignableFrom(type);
    }

    private static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type) || type == Optional.class;
    }
}
