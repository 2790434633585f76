package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the measurements of a router's actors do not show.
 *
 * @param unwatched classes of messages whose replies Swell cannot see, each with the reason
 * @param unhandled the number of messages that the actors have left unhandled
 * @param unhandledClasses their classes
 * @param staying classes of messages that cannot reach another node, and so stay on their own
 * @param hadBroadcast whether an actor has got a broadcast
 */
public record MessageFindings(
        List<String> unwatched,
        long unhandled,
        List<String> unhandledClasses,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> staying,

        @JsonInclude(Include.NON_DEFAULT) boolean hadBroadcast) {

    /** Of the classes in each list. They are sent with each report of a replica. */
    private static final int MOST_NAMES = 3;

    public static final MessageFindings NONE = new MessageFindings(List.of(), 0, List.of(), List.of(), false);

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public MessageFindings {
        unwatched = firstOf(unwatched);
        unhandledClasses = firstOf(unhandledClasses);
        staying = firstOf(staying);
    }

    private static List<String> firstOf(List<String> names) {
        return names.stream().distinct().sorted().limit(MOST_NAMES).toList();
    }

    public MessageFindings plus(MessageFindings other) {
        return new MessageFindings(
                Stream.concat(unwatched.stream(), other.unwatched.stream()).toList(),
                unhandled + other.unhandled,
                Stream.concat(unhandledClasses.stream(), other.unhandledClasses.stream())
                        .toList(),
                Stream.concat(staying.stream(), other.staying.stream()).toList(),
                hadBroadcast || other.hadBroadcast);
    }

    /** The length of its texts. */
    int characters() {
        return Stream.of(unwatched, unhandledClasses, staying)
                .flatMap(List::stream)
                .mapToInt(String::length)
                .sum();
    }
}
