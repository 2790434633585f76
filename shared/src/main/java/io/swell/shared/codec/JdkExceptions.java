package io.swell.shared.codec;

import io.swell.value.ValueTypes;
import java.io.EOFException;
import java.io.FileNotFoundException;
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
import java.util.MissingResourceException;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** The conversions of common exceptions of the JDK that have more than a message. Their fields cannot be read or set. */
final class JdkExceptions {

    /** The arguments of an exception's constructor. */
    private record Arguments(@Nullable String first, @Nullable String second, @Nullable String third, int number) {}

    private JdkExceptions() {}

    static void register(ValueTypes types) {
        types.convert(
                URISyntaxException.class,
                Arguments.class,
                it -> new Arguments(it.getInput(), it.getReason(), null, it.getIndex()),
                it -> new URISyntaxException(it.first, it.second, it.number));
        types.convert(
                InvalidPathException.class,
                Arguments.class,
                it -> new Arguments(it.getInput(), it.getReason(), null, it.getIndex()),
                it -> new InvalidPathException(it.first, it.second, it.number));
        types.convert(
                PatternSyntaxException.class,
                Arguments.class,
                it -> new Arguments(it.getDescription(), it.getPattern(), null, it.getIndex()),
                it -> new PatternSyntaxException(it.first, it.second, it.number));
        types.convert(
                ParseException.class,
                Arguments.class,
                it -> new Arguments(it.getMessage(), null, null, it.getErrorOffset()),
                it -> new ParseException(it.first, it.number));
        types.convert(
                DateTimeParseException.class,
                Arguments.class,
                it -> new Arguments(it.getMessage(), it.getParsedString(), null, it.getErrorIndex()),
                it -> new DateTimeParseException(it.first, it.second, it.number));
        types.convert(
                MissingResourceException.class,
                Arguments.class,
                it -> new Arguments(it.getMessage(), it.getClassName(), it.getKey(), 0),
                it -> new MissingResourceException(it.first, it.second, it.third));
        ofFiles(types, FileSystemException.class, it -> new FileSystemException(it.first, it.second, it.third));
        ofFiles(types, NoSuchFileException.class, it -> new NoSuchFileException(it.first, it.second, it.third));
        ofFiles(types, AccessDeniedException.class, it -> new AccessDeniedException(it.first, it.second, it.third));
        ofFiles(
                types,
                FileAlreadyExistsException.class,
                it -> new FileAlreadyExistsException(it.first, it.second, it.third));
        if (BuiltInConversions.isPresent("java.sql.SQLException")) {
            Sql.register(types);
        }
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

    private static <T extends FileSystemException> void ofFiles(
            ValueTypes types, Class<T> type, Function<Arguments, T> create) {
        types.convert(
                type, Arguments.class, it -> new Arguments(it.getFile(), it.getOtherFile(), it.getReason(), 0), create);
    }

    /** A class of its own, since a runtime image may lack the module {@code java.sql}. */
    private static final class Sql {
        static void register(ValueTypes types) {
            types.convert(
                    SQLException.class,
                    Arguments.class,
                    it -> new Arguments(it.getMessage(), it.getSQLState(), null, it.getErrorCode()),
                    it -> new SQLException(it.first, it.second, it.number));
        }
    }
}
