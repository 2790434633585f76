package io.swell.spring.beans;

import java.io.Serial;

/** Thrown when Swell cannot start because of a mistake in the application's beans or settings. The message is enough to mend it. */
public final class StartRefused extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    public StartRefused(String message) {
        super(message);
    }

    public StartRefused(String message, Throwable cause) {
        super(message, cause);
    }
}
