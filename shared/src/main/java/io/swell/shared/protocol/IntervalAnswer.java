package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import java.time.Duration;

/**
 * The controller's answer to a change of the interval between load reports.
 *
 * @param before the interval until then
 * @param objection why it stays; empty if it does not
 * @param warning why the command is in force but not saved; otherwise empty
 */
@InternalApi
public record IntervalAnswer(
        Duration before,
        String objection,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String warning)
        implements WireMessage {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public IntervalAnswer {}

    /** Without a warning. */
    public IntervalAnswer(Duration before, String objection) {
        this(before, objection, "");
    }

    /** The same with a warning. */
    public IntervalAnswer withWarning(String text) {
        return new IntervalAnswer(before, objection, text);
    }
}
