package io.swell.shared.codec;

import io.swell.value.ValueTypes;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.lang.reflect.Constructor;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.text.ParseException;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the common exceptions of the JDK that have more than a message, such as an SQL state, and that part of their subclasses. Their
 * fields cannot be read or set, so they are sent as the arguments of their constructor.
 */
public final class JdkExceptions {

    /** The arguments of an exception's constructor, in order; the number is the last. */
    public record Arguments(
            List<@Nullable String> texts, @Nullable Integer number) {

        private static Arguments of(@Nullable Integer number, @Nullable String... texts) {
            return new Arguments(new ArrayList<>(Arrays.asList(texts)), number);
        }
    }

    /** One of these classes. Thread-safe. */
    public static final class Base {
        private final Constructor<?> constructor;
        private final boolean beginsWithMessage;
        private final Function<Throwable, Arguments> arguments;
        private final Map<Class<?>, Constructor<?>> ofSubclasses = new ConcurrentHashMap<>();

        private Base(Constructor<?> constructor, boolean beginsWithMessage, Function<Throwable, Arguments> arguments) {
            this.constructor = constructor;
            this.beginsWithMessage = beginsWithMessage;
            this.arguments = arguments;
        }

        public Arguments argumentsOf(Throwable failure) {
            return arguments.apply(failure);
        }

        /**
         * Creates a subclass without running its constructors.
         *
         * @param message as it was given to the constructor; the subclass's {@code getMessage} may add to it
         */
        public Throwable create(Class<?> subclass, @Nullable String message, Arguments given) {
            List<@Nullable String> texts = new ArrayList<>(given.texts);
            if (beginsWithMessage) {
                texts.set(0, message);
            }
            return create(
                    ofSubclasses.computeIfAbsent(subclass, it -> Creators.runningOnly(constructor, it)),
                    new Arguments(texts, given.number));
        }

        private static Throwable create(Constructor<?> constructor, Arguments given) {
            try {
                return (Throwable)
                        constructor.newInstance(Stream.concat(given.texts.stream(), Stream.ofNullable(given.number))
                                .toArray());
            } catch (ReflectiveOperationException e) {
                throw ValueRefusal.because(e, "read");
            }
        }
    }

    private static final Map<Class<?>, Base> BASES = new ConcurrentHashMap<>();

    static {
        Class<?>[] twoTexts = {String.class, String.class, int.class};
        Class<?>[] threeTexts = {String.class, String.class, String.class};
        add(
                URISyntaxException.class,
                twoTexts,
                false,
                it -> Arguments.of(it.getIndex(), it.getInput(), it.getReason()));
        add(
                InvalidPathException.class,
                twoTexts,
                false,
                it -> Arguments.of(it.getIndex(), it.getInput(), it.getReason()));
        add(
                PatternSyntaxException.class,
                twoTexts,
                false,
                it -> Arguments.of(it.getIndex(), it.getDescription(), it.getPattern()));
        add(
                ParseException.class,
                new Class<?>[] {String.class, int.class},
                true,
                it -> Arguments.of(it.getErrorOffset(), it.getMessage()));
        add(
                DateTimeParseException.class,
                new Class<?>[] {String.class, CharSequence.class, int.class},
                true,
                it -> Arguments.of(it.getErrorIndex(), it.getMessage(), it.getParsedString()));
        add(
                MissingResourceException.class,
                threeTexts,
                true,
                it -> Arguments.of(null, it.getMessage(), it.getClassName(), it.getKey()));
        Stream.of(
                        FileSystemException.class,
                        NoSuchFileException.class,
                        AccessDeniedException.class,
                        FileAlreadyExistsException.class)
                .forEach(type -> add(
                        type,
                        threeTexts,
                        false,
                        it -> Arguments.of(null, it.getFile(), it.getOtherFile(), it.getReason())));
        if (KnownClasses.isPresent("java.sql.SQLException")) {
            Sql.add(twoTexts);
        }
    }

    private JdkExceptions() {}

    private static <T extends Throwable> void add(
            Class<T> type, Class<?>[] parameters, boolean beginsWithMessage, Function<T, Arguments> arguments) {
        try {
            BASES.put(
                    type, new Base(type.getConstructor(parameters), beginsWithMessage, arguments.compose(type::cast)));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Java 25 has it", e);
        }
    }

    /** The nearest of these classes that an exception extends. */
    public static Optional<Base> baseOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.ofNullable(BASES.get(it)))
                .findFirst();
    }

    @SuppressWarnings("unchecked") // each constructor creates its own class
    static void register(ValueTypes types) {
        BASES.forEach((type, base) -> types.convert(
                (Class<Throwable>) type, Arguments.class, base.arguments, it -> Base.create(base.constructor, it)));
        // So that they keep their class where a method declares a superclass.
        types.accept(
                NoSuchFileException.class,
                AccessDeniedException.class,
                FileAlreadyExistsException.class,
                FileNotFoundException.class,
                EOFException.class,
                ConnectException.class,
                SocketTimeoutException.class,
                UnknownHostException.class,
                NumberFormatException.class);
    }

    /** A class of its own, since a runtime image may lack the module {@code java.sql}. */
    private static final class Sql {
        static void add(Class<?>[] parameters) {
            JdkExceptions.add(
                    SQLException.class,
                    parameters,
                    true,
                    it -> Arguments.of(it.getErrorCode(), it.getMessage(), it.getSQLState()));
        }
    }
}
