package io.swell.cli.text;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.swell.shared.text.LogText;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logback's {@code %ex} with escaped messages: those of user code and libraries may quote a request, which could forge lines of the
 * log or control the terminal. Logback makes it by the name in {@code logback.xml}.
 */
public final class StackTraceText extends ThrowableProxyConverter {

    @Override
    protected String throwableProxyToString(IThrowableProxy failure) {
        return super.throwableProxyToString(new Escaped(failure));
    }

    private record Escaped(IThrowableProxy original) implements IThrowableProxy {

        private static @Nullable IThrowableProxy of(@Nullable IThrowableProxy failure) {
            return failure == null ? null : new Escaped(failure);
        }

        @Override
        public @Nullable String getMessage() {
            return escaped(original.getMessage());
        }

        @Override
        public @Nullable String getOverridingMessage() {
            return escaped(original.getOverridingMessage());
        }

        private static @Nullable String escaped(@Nullable String message) {
            return message == null ? null : LogText.oneLine(message);
        }

        @Override
        public String getClassName() {
            return original.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return original.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return original.getCommonFrames();
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return of(original.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Stream.of(original.getSuppressed()).map(Escaped::new).toArray(IThrowableProxy[]::new);
        }

        @Override
        public boolean isCyclic() {
            return original.isCyclic();
        }
    }
}
