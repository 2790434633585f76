package io.swell.shared.codec;

import akka.event.LoggingAdapter;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the fields whose values a receiver gets by itself: lazy values, loggers and cached hash codes. */
final class Caches {

    /** What Scala, ScalaPB and Immutables generate. */
    private static final Pattern GENERATED = Pattern.compile("\\$lzy|bitmap\\$|^__serializedSize|^lazyInitBitmap");

    private static final List<String> LOGGING = List.of(
            "org.slf4j.",
            "java.util.logging.Logger",
            "java.lang.System$Logger",
            "org.apache.logging.log4j.",
            "org.apache.log4j.",
            "org.apache.commons.logging.",
            "org.jboss.logging.",
            "com.google.common.flogger.",
            "com.typesafe.scalalogging.",
            "io.github.oshai.kotlinlogging.",
            "play.api.Logger",
            "play.Logger");

    private Caches() {}

    /** Whatever it holds. */
    static boolean isOne(Field field) {
        return isLazy(field) || isLogger(field.getType());
    }

    private static boolean isLazy(Field field) {
        String ofScala2 = field.getName() + "$lzycompute";
        return GENERATED.matcher(field.getName()).find()
                || field.getType().getName().equals("kotlin.Lazy")
                || field.getDeclaringClass().getName().matches("kotlin\\.\\w*LazyImpl")
                || Stream.of(field.getDeclaringClass().getDeclaredMethods())
                        .anyMatch(it -> it.getName().equals(ofScala2));
    }

    private static boolean isLogger(Class<?> type) {
        return LoggingAdapter.class.isAssignableFrom(type) || LOGGING.stream().anyMatch(type.getName()::startsWith);
    }

    /** The name alone does not tell, since the hash of a password is data. */
    static boolean holdsHashCode(Field field, @Nullable Object value, Object owner) {
        return value instanceof Integer number
                && field.getName().toLowerCase(Locale.ROOT).contains("hash")
                && number == owner.hashCode();
    }
}
