package io.swell.shared.text;

import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Formats exceptions of user code. It limits the length, and does not throw even if the exception's own methods do.
 */
public final class Failures {

    /** Longer messages are shortened: a too large answer would be lost. */
    public static final int LONGEST_MESSAGE = 2_000;

    private static final int DEEPEST_CAUSE = 20;

    private Failures() {}

    /** The exception without the wrappers of stages and reflection. */
    public static Throwable unwrap(Throwable failure) {
        Throwable current = failure;
        for (int depth = 0; depth < DEEPEST_CAUSE; depth++) {
            Throwable cause = isWrapper(current) ? causeOf(current) : null;
            if (cause == null) {
                break;
            }
            current = cause;
        }
        return current;
    }

    private static boolean isWrapper(Throwable failure) {
        return failure instanceof CompletionException
                || failure instanceof ExecutionException
                || failure instanceof InvocationTargetException
                || failure instanceof ExceptionInInitializerError;
    }

    public static String type(Throwable failure) {
        String simple = failure.getClass().getSimpleName();
        return simple.isEmpty() ? failure.getClass().getName() : simple;
    }

    public static String message(Throwable failure) {
        String message;
        try {
            message = failure.getMessage();
        } catch (Throwable unreadable) {
            return "no readable message";
        }
        if (message == null || message.isBlank()) {
            return "no message";
        }
        return ShortText.of(message, LONGEST_MESSAGE);
    }

    /**
     * Class and message of the original exception, without control characters: operators see them in terminals and
     * logs, and the message may contain text of a request.
     */
    public static String rootCause(Throwable failure) {
        Throwable current = failure;
        for (int depth = 0; depth < DEEPEST_CAUSE; depth++) {
            Throwable cause = causeOf(current);
            if (cause == null || cause.equals(current)) {
                break;
            }
            current = cause;
        }
        return type(current) + ": " + message(current).replaceAll("\\p{Cc}+", " ");
    }

    private static @Nullable Throwable causeOf(Throwable failure) {
        try {
            return failure.getCause();
        } catch (Throwable unreadable) {
            return null;
        }
    }
}
