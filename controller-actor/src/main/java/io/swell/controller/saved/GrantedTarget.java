package io.swell.controller.saved;

import io.swell.controller.decision.ScalingOrder;
import io.swell.shared.protocol.Term;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The saved form of a deployment's target. A target and the term of the controller that set it, as {@link SavedTexts} saves it: text
 * such as {@code 3:-17:6}, that is term number, holder and target. A manual order follows, such as {@code :scale:6:1900000000000}:
 * kind, replicas and end.
 *
 * @param target replicas, at least 0
 * @param order the manual order that held; null for none
 */
public record GrantedTarget(Term term, int target, @Nullable ScalingOrder order) {

    private static final Pattern TEXT = Pattern.compile(
            "([0-9]{1,18}):(-?[0-9]{1,19}):([0-9]{1,9})" + "(?::(pause|scale):([0-9]{1,9}):([0-9]{1,19}))?");

    /**
     * The inverse of {@link #text()}.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    static GrantedTarget parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "saved target must be <number>:<holder>:<target>, and may have an order, was: " + text);
        }
        Term term = new Term(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
        return new GrantedTarget(term, Integer.parseInt(parts.group(3)), order(parts));
    }

    private static @Nullable ScalingOrder order(Matcher parts) {
        String kind = parts.group(4);
        return kind == null
                ? null
                : new ScalingOrder(
                        ScalingOrder.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
                        Integer.parseInt(parts.group(5)),
                        Long.parseLong(parts.group(6)));
    }

    /**
     * The manual order if it still holds; null for none.
     *
     * @param epochMillis milliseconds since 1970
     */
    public @Nullable ScalingOrder orderAt(long epochMillis) {
        return order == null || order.untilMillis() <= epochMillis ? null : order;
    }

    /** Whether the other one has the same target and order. */
    boolean saysTheSameAs(@Nullable GrantedTarget other) {
        return other != null && target == other.target && Objects.equals(order, other.order);
    }

    String text() {
        String grant = term.number() + ":" + term.holder() + ":" + target;
        return order == null
                ? grant
                : grant + ":" + order.kind().name().toLowerCase(Locale.ROOT) + ":" + order.replicas() + ":"
                        + order.untilMillis();
    }
}
