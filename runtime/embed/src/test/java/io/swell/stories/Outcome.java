package io.swell.stories;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.stories.Story.Caller;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a story went on both sides, and where Swell did worse than it may. A point is a hundredth of the messages. */
record Outcome(Side swell, Side control, Counts counted, List<Seen> statuses) {

    enum Fault {
        LOST,
        LATE,
        DOUBLED,
        OVERTAKEN,
        /** Swell's counts of completed and failed messages disagree with the sender. */
        MISCOUNTED_LOST,
        MISCOUNTED_LATE,
        /** Healthy, although over a tenth have long been late or lost. */
        NO_ALARM,
        /** Degraded after its start, in a story without trouble. */
        FALSE_ALARM,
        /** The metric or the sentence of the status contradicts its health. */
        DISAGREED
    }

    record Seen(double at, DeploymentStatus status, boolean isDegradedByMetric) {}

    /** Swell's metrics on the sender's node. */
    record Counts(int completed, int failed, int late, int unexplained) {

        static Counts of(MeterRegistry meters, String deployment) {
            int completed = sum(meters.find("swell.requests").tag("outcome", "completed"), deployment);
            return new Counts(
                    completed,
                    sum(meters.find("swell.requests"), deployment) - completed,
                    sum(meters.find("swell.requests.late"), deployment),
                    sum(meters.find("swell.requests.unexplained"), deployment));
        }

        private static int sum(Search search, String deployment) {
            return (int) search.tag("deployment", deployment).counters().stream()
                    .mapToDouble(Counter::count)
                    .sum();
        }
    }

    private static final double MORE_LOST = 0.02;
    private static final double MORE_LATE = 0.05;

    /** Swell may scale for this long after the start or the trouble, before waits are judged. */
    private static final double SETTLING_SECONDS = 20;

    /** Trouble must show after four such spans, since a story is shorter than a minute. */
    private static final double SPAN_SECONDS = 10;

    /** Until a message has become late, and the controller has heard of it. */
    private static final double REPORT_SECONDS = 3;

    /** A program's registry is refreshed within this time. */
    private static final double METRIC_SECONDS = 15;

    static boolean losesMore(Side swell, Side control) {
        return swell.ledger.lost() - control.ledger.lost()
                > MORE_LOST * swell.story.load().messages();
    }

    Story story() {
        return swell.story;
    }

    List<Fault> faults() {
        return Stream.of(Fault.values()).filter(this::has).toList();
    }

    boolean has(Fault fault) {
        int all = story().load().messages();
        int lost = swell.ledger.lost();
        return switch (fault) {
            case LOST -> losesMore(swell, control);
            case LATE -> settledLateShare(swell) - settledLateShare(control) > MORE_LATE;
            case DOUBLED -> swell.ledger.doubled() > 0;
            case OVERTAKEN -> story().caller() == Caller.ROUTER && swell.ledger.overtaken() > 0;
            // A message that is still open is in neither count.
            case MISCOUNTED_LOST ->
                Math.max(counted.completed() - (all - lost), counted.failed() - lost) > MORE_LOST * all;
            // A lost message may count as late or not.
            case MISCOUNTED_LATE ->
                Math.max(late() - counted.late() - counted.unexplained(), counted.late() - late() - lost)
                        > MORE_LATE * all;
            case NO_ALARM ->
                statuses.stream()
                        .anyMatch(seen -> hasSuffered(seen.at() - REPORT_SECONDS)
                                && seen.status().more().troubles().isEmpty());
            // The status looks back for as long as Swell may scale.
            case FALSE_ALARM ->
                story().trouble() == Story.Trouble.NONE
                        && statuses.stream()
                                .anyMatch(seen -> seen.at() > 2 * SETTLING_SECONDS
                                        && seen.status().degraded());
            case DISAGREED -> statuses.stream().anyMatch(this::disagrees);
        };
    }

    /** Whether over a tenth were late or lost in each of the spans before that time. */
    boolean hasSuffered(double at) {
        return at >= 4 * SPAN_SECONDS
                && at <= story().load().seconds()
                && IntStream.range(0, 4).allMatch(span -> {
                    int from = swell.firstFrom(at - (span + 1) * SPAN_SECONDS);
                    int to = swell.firstFrom(at - span * SPAN_SECONDS);
                    return 10 * swell.ledger.lateOrLost(from, to) > to - from;
                });
    }

    private boolean disagrees(Seen now) {
        return (now.status().degraded() && now.status().detail().isEmpty())
                || statuses.stream()
                        .filter(near -> Math.abs(near.at() - now.at()) <= METRIC_SECONDS)
                        .noneMatch(near -> near.status().degraded() == now.isDegradedByMetric());
    }

    private int late() {
        return swell.ledger.lateOrLost(0, story().load().messages()) - swell.ledger.lost();
    }

    private double settledLateShare(Side side) {
        int from = side.firstFrom(story().calmFrom() + SETTLING_SECONDS);
        int to = story().load().messages();
        return (double) side.ledger.lateOrLost(from, to) / Math.max(1, to - from);
    }

    /** About a line a second: what became of the messages sent since the line before, and the status. */
    String timeline() {
        StringBuilder lines = new StringBuilder();
        int from = 0;
        for (Seen seen : statuses) {
            int to = swell.firstFrom(seen.at());
            DeploymentStatus status = seen.status();
            lines.append(
                    "second %3.0f: sent %d, lost %d (control %d), late or lost %d (%d); queued %d, ongoing %d; replicas %d of %d, draining %d; %s | %s%n"
                            .formatted(
                                    seen.at(),
                                    to - from,
                                    swell.ledger.lost(from, to),
                                    control.ledger.lost(from, to),
                                    swell.ledger.lateOrLost(from, to),
                                    control.ledger.lateOrLost(from, to),
                                    status.queued(),
                                    status.ongoing(),
                                    status.running(),
                                    status.target(),
                                    status.draining(),
                                    status.reason(),
                                    status.detail()));
            from = to;
        }
        return lines.toString();
    }

    @Override
    public String toString() {
        String lastDetail = statuses.stream()
                .map(seen -> seen.status().detail())
                .filter(it -> !it.isEmpty())
                .reduce("", (earlier, later) -> later);
        return "%s %s lost %d (control %d) of %d; late when settled %.0f %% (%.0f %%), in all %d; %s; replicas started %d (routees %d); detail: %s"
                .formatted(
                        story(),
                        faults(),
                        swell.ledger.lost(),
                        control.ledger.lost(),
                        story().load().messages(),
                        100 * settledLateShare(swell),
                        100 * settledLateShare(control),
                        late(),
                        counted,
                        swell.ledger.actorsStarted(),
                        story().load().routees(),
                        lastDetail);
    }
}
