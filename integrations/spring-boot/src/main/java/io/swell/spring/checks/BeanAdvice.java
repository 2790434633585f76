package io.swell.spring.checks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A message about a bean: first what to do, and then a line for each kind of finding. */
final class BeanAdvice {

    private static final int MOST_NAMED = 4;

    private BeanAdvice() {}

    /**
     * Empty if nothing was found.
     *
     * @param differences each as a place, a colon, and what differs there
     */
    static Optional<String> of(String advice, String deployment, Collection<String> differences) {
        List<String> lines = new ArrayList<>();
        Map<String, List<String>> places = new LinkedHashMap<>();
        for (String difference : differences) {
            int colon = Math.max(0, difference.indexOf(": "));
            places.computeIfAbsent(difference.substring(colon), first -> new ArrayList<>())
                    .add(difference.substring(0, colon));
        }
        places.forEach((what, where) -> lines.add(some(where) + what));

        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(advice + ". deployment=" + deployment
                        + lines.stream().map(line -> "\n  " + line + ".").collect(Collectors.joining()));
    }

    /** The first names, and the number of the others. */
    static String some(Collection<String> names) {
        return names.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MOST_NAMED ? " and " + (names.size() - MOST_NAMED) + " more" : "");
    }
}
