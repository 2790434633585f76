package io.swell.shared.codec;

import io.swell.shared.codec.wire.ValueOutput;
import io.swell.shared.text.Failures;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a part of a value cannot be serialized or deserialized. Each codec that it passes adds its step to the path of that
 * part.
 */
public final class ValueRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int MOST_STEPS = 12;
    private static final int LONGEST_CAUSE = 300;

    private final transient Deque<String> path = new ArrayDeque<>();

    /** The predicate continues a sentence that begins with the path. */
    ValueRefusal(String predicate) {
        this(predicate, null);
    }

    private ValueRefusal(String predicate, @Nullable Throwable cause) {
        super(predicate, cause, false, false);
    }

    public static ValueRefusal of(Class<?> type, String why) {
        return new ValueRefusal("is a " + type.getTypeName() + ", which cannot be sent: " + why);
    }

    /** For a failure of Jackson or of the application's code, such as a constructor. */
    public static ValueRefusal because(Exception failure, String doing) {
        if (failure instanceof ValueRefusal refusal) {
            return refusal;
        } else if (failure instanceof ValueOutput.Full) {
            return new ValueRefusal(
                    "makes the value take " + failure.getMessage() + "; raise swell.values.max-size, or send a stream",
                    failure);
        }
        Throwable cause = failure instanceof ReflectiveOperationException && failure.getCause() != null
                ? failure.getCause()
                : failure;
        String message = LogText.oneLine(ShortText.of(Failures.message(cause), LONGEST_CAUSE));
        return new ValueRefusal("cannot be " + doing + ": " + cause.getClass().getSimpleName() + ": " + message, cause);
    }

    public boolean isTooLarge() {
        return getCause() instanceof ValueOutput.Full;
    }

    ValueRefusal in(String step) {
        path.addFirst(step);
        return this;
    }

    /** The sentence, which begins with the name of the whole value, such as {@code Shop.find: result}. */
    public String describe(String value) {
        List<String> steps = List.copyOf(path);
        String where = steps.size() <= MOST_STEPS
                ? String.join("", steps)
                : String.join("", steps.subList(0, MOST_STEPS / 2)) + "…"
                        + String.join("", steps.subList(steps.size() - MOST_STEPS / 2, steps.size()));
        return value + where + " " + getMessage();
    }
}
