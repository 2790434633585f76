package io.swell.stories;

import io.swell.stories.Outcome.Fault;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The kinds of story in which Swell may be worse than its control. Each is as narrow as its cause, excuses only the faults that follow
 * from it, and has a sentence in the manual.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum KnownLimit {
    /** Swell cannot see a wait inside a database, so it neither counts it nor warns of it. */
    WAIT_IN_A_DATABASE(story -> story.kind().hasDatabase(), Fault.MISCOUNTED_LATE, Fault.NO_ALARM);

    private final Predicate<Story> kind;
    private final Set<Fault> excused;

    KnownLimit(Predicate<Story> kind, Fault... excused) {
        this.kind = kind;
        this.excused = Set.of(excused);
    }

    static List<KnownLimit> excusing(Story story, Fault fault) {
        return Stream.of(values())
                .filter(limit -> limit.excused.contains(fault) && limit.kind.test(story))
                .toList();
    }
}
