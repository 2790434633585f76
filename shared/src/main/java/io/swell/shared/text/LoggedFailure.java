package io.swell.shared.text;

import java.io.Serial;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An exception as it is logged if a message in it has control characters. Messages often quote a request, and logging libraries print
 * them as they are: a caller could add lines to the log, or control the terminal of its reader.
 */
public final class LoggedFailure extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    /** @param copied originals that have a copy already: exceptions may refer to each other in a cycle */
    private LoggedFailure(Throwable original, Set<Throwable> copied) {
        super(LogText.oneLine(original.toString()));
        setStackTrace(original.getStackTrace());
        Throwable cause = original.getCause();
        if (cause != null && copied.add(cause)) {
            initCause(new LoggedFailure(cause, copied));
        }
        for (Throwable suppressed : original.getSuppressed()) {
            if (copied.add(suppressed)) {
                addSuppressed(new LoggedFailure(suppressed, copied));
            }
        }
    }

    /** The exception itself if all its messages are harmless; otherwise a copy with the same stack traces and escaped messages. */
    public static Throwable of(Throwable failure) {
        Set<Throwable> all = identities();
        collect(failure, all);
        if (all.stream()
                .map(Throwable::toString)
                .allMatch(text -> LogText.oneLine(text).equals(text))) {
            return failure;
        }
        Set<Throwable> copied = identities();
        copied.add(failure);
        return new LoggedFailure(failure, copied);
    }

    private static void collect(@Nullable Throwable failure, Set<Throwable> all) {
        if (failure != null && all.add(failure)) {
            collect(failure.getCause(), all);
            for (Throwable suppressed : failure.getSuppressed()) {
                collect(suppressed, all);
            }
        }
    }

    private static Set<Throwable> identities() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** The original's class and message, without the name of this class. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message alone would stand behind the name of this class
    public String toString() {
        return String.valueOf(getMessage());
    }
}
