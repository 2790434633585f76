package io.swell.spring.boot;

import java.io.Serial;

/** A mistake in the application's beans or settings. The message is enough to mend it. */
final class StartRefused extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    StartRefused(String message) {
        super(message);
    }

    StartRefused(String message, Throwable cause) {
        super(message, cause);
    }
}
