package io.swell.stories;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The last lines of a run: how many stories had each fault, and then the line of each story that had one. */
record Summary(long seed, List<Outcome> outcomes, int repeats) {

    List<Outcome> unlisted() {
        return those(outcome -> !outcome.unlistedFaults().isEmpty());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("%d stories of seed %d, %d of them without trouble"
                .formatted(outcomes.size(), seed, those(Summary::isUntroubled).size()));
        lines.add(count("late beyond their control", those(it -> it.has(Fault.LATE))) + "; of these, "
                + count("without trouble", those(it -> it.has(Fault.LATE) && isUntroubled(it))));
        lines.add(count(
                        "lose more than their control",
                        those(it -> it.has(Fault.LOST) || it.has(Fault.LOST_WITHOUT_TROUBLE)))
                + "; of these, "
                + count("for good and without trouble", those(it -> it.has(Fault.LOST_WITHOUT_TROUBLE))));
        lines.add("shares: %.1f %% are late, and %.1f %% lose more; the late ones by their limits: %s"
                .formatted(
                        percent(it -> it.has(Fault.LATE)),
                        percent(it -> it.has(Fault.LOST) || it.has(Fault.LOST_WITHOUT_TROUBLE)),
                        kindsOfLate()));
        for (Fault fault : Fault.values()) {
            List<Outcome> some = those(it -> it.has(fault));
            if (!some.isEmpty()
                    && !List.of(Fault.LATE, Fault.LOST, Fault.LOST_WITHOUT_TROUBLE)
                            .contains(fault)) {
                lines.add(count("with " + fault, some));
            }
        }
        List<Outcome> overloaded = those(it -> it.delays().showOverload());
        if (repeats > 0 || !overloaded.isEmpty()) {
            lines.add("the machine was overloaded: %d repeats; %d stories were last played under overload, of these %s"
                    .formatted(repeats, overloaded.size(), count("in doubt", those(Outcome::needsRepeat))));
        }
        List<Outcome> listed =
                those(it -> !it.faults().isEmpty() && it.unlistedFaults().isEmpty());
        lines.add(count("fail as listed", listed) + "; " + count("fail unlisted", unlisted()));
        listed.forEach(it -> lines.add("listed " + it.limits() + " " + it));
        unlisted().forEach(it -> lines.add("unlisted " + it.unlistedFaults() + " " + it));
        return lines.stream().map(line -> "summary: " + line).toList();
    }

    private double percent(Predicate<Outcome> wanted) {
        return 100.0 * those(wanted).size() / outcomes.size();
    }

    /** Each story counts for the first limit that excuses it. */
    private Map<String, Long> kindsOfLate() {
        return those(it -> it.has(Fault.LATE)).stream()
                .map(it -> KnownLimit.excusing(it, Fault.LATE).stream()
                        .findFirst()
                        .map(KnownLimit::name)
                        .orElse("none"))
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
    }

    private List<Outcome> those(Predicate<Outcome> wanted) {
        return outcomes.stream().filter(wanted).toList();
    }

    private static boolean isUntroubled(Outcome outcome) {
        return outcome.story().trouble() == Trouble.NONE;
    }

    private static String count(String what, List<Outcome> some) {
        return some.size() + " " + what + " "
                + some.stream().map(it -> it.story().number()).toList();
    }
}
