package io.swell.spring.boot;

import io.swell.shared.config.InvalidConfiguration;
import io.swell.spring.beans.StartRefused;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Prints why Swell cannot start, in place of a stack trace. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartFailureAnalyzer implements FailureAnalyzer {

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartRefused || cause instanceof InvalidConfiguration) {
                return new FailureAnalysis(
                        "Swell cannot start:\n\n"
                                + String.valueOf(cause.getMessage()).indent(4).stripTrailing(),
                        null,
                        cause);
            }
        }
        return null;
    }
}
