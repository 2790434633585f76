package io.swell.bench.truth;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges {@code auto} beside fixed numbers of slots, which have all had the same calls.
 *
 * @param fixed in rising order of their slots
 */
record RouteeRow(String name, Run auto, List<Run> fixed) {

    static final String AUTO = "auto";

    private static final double MOST_COST_FACTOR = 1.5;

    /** Shares of late calls that differ by less are equally good. */
    private static final double TIE_POINTS = 1;

    /** If even the control has more late calls, the machine was overloaded, and anything would pass beside it. */
    private static final double MOST_PERCENT_OF_CONTROL = 25;

    private static final Pattern SET = Pattern.compile("max-ongoing-requests(?: =|:| to) (auto|\\d+)");

    /**
     * The shares are in percent of the calls.
     *
     * @param setting its {@code max-ongoing-requests}
     * @param byClock with the failed calls
     */
    record Run(
            String setting,
            double byClock,
            double failed,
            double late,
            double unexplained,
            int replicaSeconds,
            List<Advice> advice) {

        boolean isWorseThan(Run other) {
            return byClock > other.byClock + Truth.MOST_POINTS
                    || replicaSeconds > MOST_COST_FACTOR * other.replicaSeconds;
        }
    }

    /** @param slots of a replica at the time of the advice */
    record Advice(String sentence, int slots) {}

    List<Run> runs() {
        return Stream.concat(Stream.of(auto), fixed.stream()).toList();
    }

    /** The cheapest of the fixed numbers with the fewest late calls. */
    Run control() {
        double least = fixed.stream().mapToDouble(Run::byClock).min().orElseThrow();
        return fixed.stream()
                .filter(run -> run.byClock() <= least + TIE_POINTS)
                .min(Comparator.comparingInt(Run::replicaSeconds))
                .orElseThrow();
    }

    /** The run that has done as advised, or comes closest. Empty for advice about something else, or beyond the largest number. */
    Optional<Run> following(Advice advice) {
        Matcher set = SET.matcher(advice.sentence());
        if (set.find()) {
            return set.group(1).equals(AUTO)
                    ? Optional.of(auto)
                    : fixed.stream()
                            .min(Comparator.comparingInt(run -> Math.abs(slots(run) - Integer.parseInt(set.group(1)))));
        }
        return advice.sentence().contains("raise max-ongoing-requests")
                ? fixed.stream().filter(run -> slots(run) > advice.slots()).findFirst()
                : Optional.empty();
    }

    boolean harms(Run advised, Advice advice) {
        return following(advice).filter(run -> run.isWorseThan(advised)).isPresent();
    }

    /** Empty if Swell is right. */
    String mistake() {
        if (control().byClock() > MOST_PERCENT_OF_CONTROL) {
            return "no valid control";
        }
        List<String> mistakes = new ArrayList<>();
        if (auto.byClock() > control().byClock() + Truth.MOST_POINTS) {
            mistakes.add("late");
        }
        if (auto.replicaSeconds() > MOST_COST_FACTOR * control().replicaSeconds()) {
            mistakes.add("cost");
        }
        if (Math.abs(auto.late() - auto.byClock()) > Truth.MOST_POINTS) {
            mistakes.add("count");
        }
        if (runs().stream().anyMatch(run -> run.advice().stream().anyMatch(advice -> harms(run, advice)))) {
            mistakes.add("advice");
        }
        return String.join(", ", mistakes);
    }

    private static int slots(Run fixed) {
        return Integer.parseInt(fixed.setting());
    }
}
