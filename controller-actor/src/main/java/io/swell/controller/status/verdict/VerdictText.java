package io.swell.controller.status.verdict;

import io.swell.controller.load.throughput.MeasuredText;
import io.swell.controller.nodes.PoolTerms;
import io.swell.controller.status.cure.Remedy;
import io.swell.controller.status.verdict.Tally.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A verdict in words. It begins with what to do.
 *
 * @param follows whether the real nodes follow Swell's number already
 */
record VerdictText(Tally total, VerdictContext context, boolean follows) {

    private static final double MINUTE = 60;
    private static final double HOUR = 3_600;
    private static final double DAY = 86_400;

    /** Swell begins with the nodes that run, and would remove none before this time. */
    private static final double EARLIEST_SECONDS = 5 * MINUTE;

    /** A smaller saving is within the error of the estimate. */
    private static final double NOTABLE_SAVING = 0.1;

    String sentence() {
        Optional<String> action = context.remedies().stream()
                .flatMap(remedy -> action(remedy).stream())
                .findFirst()
                .or(this::choice);
        return action.filter(_ -> context.advises()).map(words -> words + " ").orElse("") + comparison();
    }

    private static Optional<String> action(Remedy remedy) {
        if (!remedy.settings().isEmpty()) {
            return Optional.of(remedy.settings().entrySet().stream()
                    .map(each -> each.getKey() + " to " + each.getValue())
                    .collect(Collectors.joining(
                            " and ", "First set ", ": then " + MeasuredText.nodes(remedy.nodes()) + " would do.")));
        }
        return remedy.byNodes().mayHelp()
                ? Optional.empty()
                : Optional.of("More nodes would probably not help: follow the advice above.");
    }

    private Optional<String> choice() {
        if (total.get(Count.SECONDS) < EARLIEST_SECONDS) {
            return Optional.empty();
        }
        if (follows) {
            return Optional.of("Keep your set-up: your nodes follow Swell's number already.");
        }
        return gain(total.get(Count.HPA_NODE_SECONDS), Count.HPA_LATE)
                .map(why -> "Let Swell lead your autoscaler: " + why)
                .or(() -> gain(total.get(Count.SWELL_NODE_SECONDS) + total.get(Count.SECONDS), Count.SWELL_LATE)
                        .map(why -> "Let Swell take control: " + why))
                .or(() -> Optional.of("Keep your set-up: Swell would bring no clear gain."));
    }

    private Optional<String> gain(double nodeSeconds, Count estimate) {
        double late = total.shareOfRequests(Count.LATE);
        double estimated = total.shareOfRequests(estimate);
        if (late > context.allowedShare() && estimated <= late / 2) {
            return Optional.of("far fewer requests would be late.");
        }
        boolean saves = nodeSeconds <= (1 - NOTABLE_SAVING) * total.get(Count.RAN_NODE_SECONDS);
        return saves && estimated <= Math.max(late, context.allowedShare())
                ? Optional.of("that would cost less.")
                : Optional.empty();
    }

    private String comparison() {
        double seconds = total.get(Count.SECONDS);
        if (seconds < EARLIEST_SECONDS) {
            return "It is too early for a verdict: " + time(seconds) + " of the first " + time(EARLIEST_SECONDS)
                    + " are measured.";
        }
        double hpa = total.get(Count.HPA_NODE_SECONDS);
        double swell = total.get(Count.SWELL_NODE_SECONDS) + seconds;
        return String.join(
                " ",
                "In %s you ran %s%s."
                        .formatted(
                                time(seconds),
                                nodeTime(total.get(Count.RAN_NODE_SECONDS)),
                                late(", and %s of the requests were late", Count.LATE)),
                "An autoscaler that follows Swell would have run %s (%s)%s."
                        .formatted(nodeTime(hpa), compared(hpa), estimate(Count.HPA_LATE)),
                "In control, Swell would have run %s, with its controller%s."
                        .formatted(nodeTime(swell), estimate(Count.SWELL_LATE)),
                "Swell would cost %s%s."
                        .formatted(
                                compared(swell),
                                total.guessedSeconds() > seconds / 2 ? ", but all that is mostly a guess" : ""));
    }

    private String nodeTime(double nodeSeconds) {
        return total.get(Count.SECONDS) < 2 * HOUR
                ? number(nodeSeconds / MINUTE) + " node-minutes"
                : number(nodeSeconds / HOUR) + " node-hours";
    }

    private String estimate(Count late) {
        return late(", and an estimated %s would have been late", late);
    }

    private String late(String words, Count count) {
        return context.hasGoal() && total.get(Count.REQUESTS) > 0
                ? words.formatted(number(100 * total.shareOfRequests(count)) + " %")
                : "";
    }

    private String compared(double nodeSeconds) {
        long percent = Math.round(100 * (nodeSeconds / total.get(Count.RAN_NODE_SECONDS) - 1));
        return percent == 0 ? "the same" : Math.abs(percent) + (percent > 0 ? " % more" : " % less");
    }

    List<String> notes(PoolTerms terms, double gapSeconds) {
        List<String> notes = new ArrayList<>();
        if (total.get(Count.SECONDS) < EARLIEST_SECONDS) {
            return notes;
        }
        notes.add("The controller counts as a whole node, though it can be smaller. Without it, Swell would cost "
                + compared(total.get(Count.SWELL_NODE_SECONDS)) + ".");
        notes.add("Swell would keep at least %s. A node counts for %s before it serves, and for %s after it is needed."
                .formatted(
                        terms.fewest() == 1 ? "1 node" : terms.fewest() + " nodes",
                        time(terms.startSeconds()),
                        time(terms.keepEmptySeconds() + Follower.SWELL.drainSeconds)));
        notes.add(
                "That autoscaler needs no controller node. It would add a node %s later than Swell, and keep it for %s after it is needed."
                        .formatted(time(Follower.HPA.delaySeconds), time(Follower.HPA.keepSeconds(terms))));
        if (follows) {
            notes.add("While your nodes follow Swell's number, their late requests count on both sides.");
        }
        guess(notes, Count.OVERLOADED_SECONDS, "your nodes were overloaded or stalled");
        guess(notes, Count.UNTRIED_SECONDS, "its nodes would have been over twice as full as yours ever were");
        guess(notes, Count.UNSURE_SECONDS, "the controller was new or lacked reports");
        if (gapSeconds >= 1) {
            notes.add("Gaps of " + time(gapSeconds) + " in all count on neither side.");
        }
        if (total.get(Count.SECONDS) < DAY) {
            notes.add("This is less than a day: wait for your busiest and your quietest hours.");
        }
        return notes;
    }

    private void guess(List<String> notes, Count count, String when) {
        if (total.get(count) >= 1) {
            notes.add("Swell's number is a guess for " + time(total.get(count)) + " in which " + when + ".");
        }
    }

    private static String time(double seconds) {
        if (seconds < 2 * MINUTE) {
            return Math.round(seconds) + " s";
        }
        if (seconds < 2 * HOUR) {
            return number(seconds / MINUTE) + " minutes";
        }
        return seconds < 2 * DAY ? number(seconds / HOUR) + " hours" : number(seconds / DAY) + " days";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 10 ? "%,.0f" : value >= 0.1 ? "%.1f" : "%.2f", value)
                .replaceAll("\\.0+$", "");
    }
}
