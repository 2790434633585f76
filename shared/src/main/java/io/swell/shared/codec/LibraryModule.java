package io.swell.shared.codec;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ValueModule} that comes with Swell, for a language or library. Those have open-ended families of classes, so it is asked about
 * each class instead of registering all. The application's conversions take precedence. Thread-safe.
 */
public interface LibraryModule extends ValueModule {

    /** Evaluates the defaults that the source of one class declares. */
    interface Defaults {
        /**
         * Returns values for some or all of the missing fields, by name.
         *
         * @param fields all, with zero, null or an empty value for the missing ones
         */
        Map<String, @Nullable Object> of(Map<String, @Nullable Object> fields, Set<String> missing)
                throws ReflectiveOperationException;
    }

    @Override
    default void register(ValueTypes types) {}

    /** Those that every process knows, besides the converted ones. */
    default List<Class<?>> classes() {
        return List.of();
    }

    /** The first that fits a class applies. */
    default List<Conversion> conversions() {
        return List.of();
    }

    /** Covers the subclasses that belong to Java, Scala or Akka. */
    default Optional<Conversion> conversionOf(Class<?> type) {
        return conversions().stream()
                .filter(it -> it.type() == type
                        || (!KnownClasses.isOfApplication(type) && it.type().isAssignableFrom(type)))
                .findFirst();
    }

    /** The class as which the objects of a class are sent and arrive, such as the JDK's class for a collection. */
    default Optional<Class<?>> sentAs(Class<?> type) {
        return Optional.empty();
    }

    /** Whether to ignore a deserializer of Jackson that Akka has registered, and not the application. */
    default boolean replacesJackson(Class<?> type, Class<?> deserializer) {
        return false;
    }

    /** The subclasses that a process knows together with an abstract type of the application. */
    default List<Class<?>> subclassesOf(Class<?> type) {
        return List.of();
    }

    /** Further classes that a process knows once it declares this one. */
    default List<Class<?>> declaredWith(Class<?> type) {
        return List.of();
    }

    /** For a collection or option. */
    default Optional<Object> emptyOf(Class<?> type) {
        return Optional.empty();
    }

    default Optional<Defaults> defaultsOf(Class<?> type) {
        return Optional.empty();
    }
}
