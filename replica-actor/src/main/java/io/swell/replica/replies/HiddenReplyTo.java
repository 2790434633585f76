package io.swell.replica.replies;

import akka.actor.typed.ActorRef;
import io.swell.shared.codec.KnownClasses;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * A way to reply that a class of message declares where Swell cannot watch it: within another object, or as a future or callback.
 *
 * @param path of the field, such as {@code header.replyTo}
 */
record HiddenReplyTo(String path) {

    /** Of objects within each other. It bounds the search through a large model. */
    private static final int DEEPEST = 3;

    /** Whether its name says that it is for replies. */
    boolean isNamed() {
        return List.of(path.split("\\.")).contains("replyTo");
    }

    /** One with that name, or else any. */
    static Optional<HiddenReplyTo> in(List<Field> fields) {
        try {
            return fields.stream()
                    .filter(field -> !ReplyFields.isRef(field.getType()))
                    .flatMap(field -> isCallback(field)
                            ? Stream.of(field.getName())
                            : pathsIn(field.getGenericType(), field.getName(), DEEPEST))
                    .map(HiddenReplyTo::new)
                    .min(Comparator.comparing(it -> !it.isNamed()));
        } catch (LinkageError | TypeNotPresentException ofMissingLibrary) {
            return Optional.empty();
        }
    }

    /** A field of that name may also be data, such as an email's address. */
    private static boolean isCallback(Field field) {
        Class<?> type = field.getType();
        return field.getName().equals("replyTo")
                && (Future.class.isAssignableFrom(type)
                        || type == scala.concurrent.Promise.class
                        || type == scala.Function1.class
                        || type.isAnnotationPresent(FunctionalInterface.class));
    }

    private static Stream<String> pathsIn(Type type, String path, int depth) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == ActorRef.class
                    ? Stream.of(path)
                    : Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                            .flatMap(it -> pathsIn(it, path, depth));
        }
        if (!(type instanceof Class<?> raw)) {
            return Stream.empty();
        } else if (ReplyFields.isRef(raw)) {
            return Stream.of(path);
        } else if (raw.isArray()) {
            return pathsIn(raw.getComponentType(), path, depth);
        }
        return depth == 0 || !KnownClasses.isOfApplication(raw)
                ? Stream.empty()
                : ReplyFields.fieldsOf(raw).stream()
                        .flatMap(field -> pathsIn(field.getGenericType(), path + "." + field.getName(), depth - 1));
    }
}
