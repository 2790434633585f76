package io.swell.shared.protocol.service;

import akka.serialization.Serialization;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.text.Failures;
import io.swell.shared.text.ShortText;
import java.io.NotSerializableException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * An exception as data, so that a process without its class can show it. Limited in size, to fit into any message.
 *
 * @param classes the names of its class and of all superclasses
 * @param declared a {@link ServiceCall.Threw}, with the fields of a method's failure
 */
public record Thrown(
        List<String> classes,
        Optional<String> message,
        List<Frame> frames,
        Optional<Thrown> cause,
        @JsonInclude(Include.NON_ABSENT) Optional<Payload> declared) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public Thrown {}

    public Thrown(List<String> classes, Optional<String> message, List<Frame> frames, Optional<Thrown> cause) {
        this(classes, message, frames, cause, Optional.empty());
    }

    /** Fails a request with its cause, and says how that is sent. */
    public static final class Described extends CompletionException {

        private static final long serialVersionUID = 1L;

        private final transient Thrown thrown;

        public Described(Throwable cause, Thrown thrown) {
            super(null, cause);
            this.thrown = thrown;
        }

        public Thrown thrown() {
            return thrown;
        }
    }

    /** A line of a stack trace. */
    public record Frame(String type, String method, Optional<String> file, int line) {}

    /** Stands in for the exception, and prints like it. */
    public static final class StandIn extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient Thrown thrown;
        private final String type;

        private StandIn(Thrown thrown) {
            super(thrown.message.orElse(null), thrown.cause.map(StandIn::new).orElse(null));
            this.thrown = thrown;
            this.type = thrown.classes.getFirst();
            setStackTrace(thrown.frames.stream()
                    .map(frame -> new StackTraceElement(frame.type, frame.method, frame.file.orElse(null), frame.line))
                    .toArray(StackTraceElement[]::new));
        }

        public Thrown thrown() {
            return thrown;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the class in the text must be the original one
        public String toString() {
            return getMessage() == null ? type : type + ": " + getMessage();
        }
    }

    /** A failure is sent in an ordinary message. */
    private static final int LARGEST_DECLARED = 32 * 1_024;

    private static final int MOST_FRAMES = 48;
    private static final int MOST_CAUSES = 4;

    /** Does not throw, even if the exception's own methods do. */
    public static Thrown of(Throwable failure) {
        return of(failure, MOST_CAUSES);
    }

    private static Thrown of(Throwable failure, int causes) {
        List<String> classes = Stream.<Class<?>>iterate(
                        failure.getClass(), it -> it != Object.class, Class::getSuperclass)
                .map(Class::getName)
                .toList();
        try {
            return new Thrown(
                    classes,
                    Optional.ofNullable(failure.getMessage()).map(it -> ShortText.of(it, Failures.LONGEST_MESSAGE)),
                    Arrays.stream(failure.getStackTrace())
                            .limit(MOST_FRAMES)
                            .map(at -> new Frame(
                                    at.getClassName(),
                                    at.getMethodName(),
                                    Optional.ofNullable(at.getFileName()),
                                    at.getLineNumber()))
                            .toList(),
                    Optional.ofNullable(causes == 0 ? null : failure.getCause()).map(it -> of(it, causes - 1)));
        } catch (Throwable unreadable) {
            return new Thrown(classes, Optional.of(Failures.message(failure)), List.of(), Optional.empty());
        }
    }

    public Thrown withDeclared(Payload threw) {
        return new Thrown(classes, message, frames, cause, Optional.of(threw));
    }

    /** As it is sent. Fields that cannot be sent are left out: the caller must learn of the failure, not of a field. */
    public Thrown encode(Serialization serialization) {
        Optional<Payload> whole;
        try {
            whole = declared.isEmpty() ? declared : Optional.of(declared.get().encode(serialization));
        } catch (NotSerializableException | RuntimeException _) {
            whole = Optional.empty();
        }
        return new Thrown(classes, message, frames, cause, whole.filter(it -> it.encodedSize() <= LARGEST_DECLARED));
    }

    public StandIn standIn() {
        return new StandIn(this);
    }
}
