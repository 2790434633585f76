package io.swell.cli.demo;

import io.swell.cli.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the summary. */
final class SummaryText {

    private static final int MOST_EVENTS = 40;
    private static final int WIDTH = 80;

    /** Of the labels of the summary, and of the time of an event. */
    private static final String INDENT = " ".repeat(10);

    private SummaryText() {}

    /** The lines to print at the end. */
    static List<String> lines(DemoSummary summary) {
        List<String> lines = new ArrayList<>(summary.routers().isEmpty() ? deployments(summary) : routers(summary));
        lines.add("");
        lines.add("Messages  " + requests(summary.requests()));
        lines.addAll(wrapped("Reports   " + reports(summary)));
        return lines;
    }

    private static List<String> routers(DemoSummary summary) {
        TextTable table = new TextTable("", ">waited over " + Wave.LATE.toMillis() + " ms", ">actor-seconds");
        summary.routers()
                .forEach(each -> table.row(
                        each.name(),
                        format("%,d (%.1f %%)", each.late(), 100.0 * each.late() / Math.max(1, each.messages())),
                        format("%,d", each.actorSeconds())));
        return table.lines();
    }

    private static List<String> deployments(DemoSummary summary) {
        TextTable table = new TextTable("deployment", ">ups", ">downs", ">fewest", ">most", "ran on");
        summary.deployments()
                .forEach(each -> table.row(
                        each.name(),
                        each.scaleUps(),
                        each.scaleDowns(),
                        each.minRunning(),
                        each.maxRunning(),
                        StatusTable.where(each.hosts())));
        return table.lines();
    }

    /** @param startMillis wall time at which the load began, milliseconds since 1970 */
    static List<String> events(List<ScaleEvent> events, long startMillis) {
        List<String> lines = new ArrayList<>();
        lines.add(events.isEmpty() ? "No scale events" : "Scale events");
        events.stream().limit(MOST_EVENTS).forEach(event -> lines.addAll(wrapped(event(event, startMillis))));
        if (events.size() > MOST_EVENTS) {
            lines.add("  … and " + (events.size() - MOST_EVENTS) + " more");
        }
        return lines;
    }

    /** {@code 12 sent = 9 completed + 1 rejected + …}; open requests are shown if there are any. */
    static String requests(OutcomeCounts counts) {
        return format(
                "%,d sent = %,d completed + %,d rejected + %,d expired + %,d failed%s",
                counts.sent(),
                counts.completed(),
                counts.rejected(),
                counts.expired(),
                counts.failed(),
                counts.addsUp() ? "" : format(" + %,d open", counts.open()));
    }

    /** {@code +12.3 s  checkout 1 → 3  because …}; the numbers are not repeated from the reason. */
    static String event(ScaleEvent event, long startMillis) {
        return format(
                "%+6.1f s  %s %d → %d  %s",
                (event.atMillis() - startMillis) / 1000.0,
                event.subject(),
                event.before(),
                event.after(),
                event.reason());
    }

    /** Breaks a line between words, and indents the rest. */
    static List<String> wrapped(String line) {
        List<String> lines = new ArrayList<>();
        String rest = line;
        while (rest.length() > WIDTH) {
            int space = rest.lastIndexOf(' ', WIDTH);
            if (space < INDENT.length()) {
                break;
            }
            lines.add(rest.substring(0, space));
            rest = INDENT + rest.substring(space + 1);
        }
        lines.add(rest);
        return lines;
    }

    private static String reports(DemoSummary summary) {
        return format(
                "Each JVM combines its senders' load, so the controller got %,d reports. One a second from each of the %,d senders would be %,d.",
                summary.controllerMessages(), summary.handles(), summary.perHandleMessages());
    }

    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
