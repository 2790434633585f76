package io.swell.stories;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.stories.Story.Caller;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a story went on both sides, and where Swell did worse than it may. A point is a hundredth of the messages.
 * A single message is never too many points, since in a small story it may be chance. */
record Outcome(Side swell, Side control, Counts counted, List<Seen> statuses, Delays delays) {

    enum Fault {
        /** Over two points more than in the control were not done when the story ended. */
        LOST,
        /** A story without trouble has lost a message for good, whatever its control did. */
        LOST_WITHOUT_TROUBLE,
        /** Over five points more than in the control have waited longer than the {@link IdealPool} allows, or are lost. */
        LATE,
        /** The target was above {@code max-replicas}. */
        TOO_MANY,
        /** The actors only wait, yet for some time one found no room, or they were taken to fill a CPU. Either would order a node. */
        WANTS_NODE,
        DOUBLED,
        OVERTAKEN,
        /** Swell's counts of completed and failed messages disagree with the sender. */
        MISCOUNTED_LOST,
        MISCOUNTED_LATE,
        /** The controller has not answered for long, so that its health cannot be judged. */
        SILENT,
        /** Healthy, although over a tenth have long been late or lost. */
        NO_ALARM,
        /** Degraded before any trouble, although the goal was met by the sender's clock. */
        FALSE_ALARM,
        /** The metric or the sentence of the status contradicts its health. */
        DISAGREED;

        /** Whether an overloaded machine can cause it. */
        boolean dependsOnTime() {
            return switch (this) {
                case LOST_WITHOUT_TROUBLE, TOO_MANY, DOUBLED, OVERTAKEN -> false;
                default -> true;
            };
        }
    }

    record Seen(double at, DeploymentStatus status, boolean isDegradedByMetric) {

        boolean wantsNode() {
            return status.pending() > 0
                    || status.performance()
                            .flatMap(Performance::sizing)
                            .filter(sizing -> sizing.cpu() >= 1)
                            .isPresent();
        }
    }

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

    /** The default {@code slo.violations}. */
    private static final double ALLOWED_LATE = 0.01;

    /** Only the sender's clock sees a reply's trip, so a wait this near the goal may count as late or not. */
    private static final double TRIP_SECONDS = 0.05;

    /** How far the rule of health looks back. */
    private static final double LOOK_BACK_SECONDS = 60;

    /** Two requests for the status may time out in a row. */
    private static final double SILENT_SECONDS = 15;

    /** Trouble must show after four such spans, since a story is shorter than a minute. */
    private static final double SPAN_SECONDS = 10;

    /** In a span with few messages, fewer may be chance. */
    private static final int FEWEST_SUFFERING = 3;

    /** Until a message has become late, and the controller has heard of it. */
    private static final double REPORT_SECONDS = 3;

    /** A program's registry is refreshed within this time. */
    private static final double METRIC_SECONDS = 15;

    /** Of the statuses, which come a second apart. A replica may be pending for a moment before it is placed. */
    private static final int MOST_WANTING_A_NODE = 2;

    static boolean losesMore(Side one, Side other) {
        return hasMore(one, other, side -> side.ledger.lost(), MORE_LOST);
    }

    private static boolean hasMore(Side one, Side other, ToIntFunction<Side> messages, double allowedShare) {
        int sent = one.ledger.sent();
        double ofOther = (double) messages.applyAsInt(other) * sent / Math.max(1, other.ledger.sent());
        return messages.applyAsInt(one) - ofOther > Math.max(1, allowedShare * sent);
    }

    /** Of what this side has sent, which differs if callers wait for their answers. */
    private static double share(int messages, Side side) {
        return (double) messages / Math.max(1, side.ledger.sent());
    }

    double lostPoints() {
        return 100 * share(swell.ledger.lost(), swell);
    }

    Story story() {
        return swell.story;
    }

    List<Fault> faults() {
        return Stream.of(Fault.values()).filter(this::has).toList();
    }

    /** Those that fail a test. */
    List<Fault> unlistedFaults() {
        return faults().stream()
                .filter(fault -> KnownLimit.excusing(this, fault).isEmpty())
                .toList();
    }

    /** Those that excuse one of its faults. */
    List<KnownLimit> limits() {
        return faults().stream()
                .flatMap(fault -> KnownLimit.excusing(this, fault).stream())
                .distinct()
                .toList();
    }

    /**
     * Whether an overloaded machine may have decided the story: by causing a fault, or by hiding one behind a late control. A fault that
     * no machine causes stands, since another try might not show it.
     */
    boolean needsRepeat() {
        return delays.showOverload()
                && (!faults().isEmpty() || lateShare(control) > MORE_LATE)
                && unlistedFaults().stream().allMatch(Fault::dependsOnTime);
    }

    boolean has(Fault fault) {
        int all = swell.ledger.sent();
        int lost = swell.ledger.lost();
        int failed = lost + swell.ledger.rejected();
        return switch (fault) {
            case LOST -> losesMore(swell, control);
            case LOST_WITHOUT_TROUBLE -> story().trouble() == Story.Trouble.NONE && swell.ledger.missing() > 0;
            case LATE -> hasMore(swell, control, Outcome::lateOrLost, MORE_LATE);
            case TOO_MANY -> statuses.stream().anyMatch(seen -> seen.status().target() > Story.MAX_REPLICAS);
            case WANTS_NODE -> statuses.stream().filter(Seen::wantsNode).count() > MOST_WANTING_A_NODE;
            case DOUBLED -> swell.ledger.doubled() > 0;
            case OVERTAKEN -> story().caller() == Caller.ROUTER && swell.ledger.overtaken() > 0;
            // A message that is still open is in neither count.
            case MISCOUNTED_LOST ->
                Math.max(counted.completed() - (all - failed), counted.failed() - failed)
                        > Math.max(1, MORE_LOST * all);
            // A lost message may count as late or not, and so may one whose reply was held up.
            case MISCOUNTED_LATE ->
                Math.max(
                                overGoal(0, all, TRIP_SECONDS) - lost - counted.late() - counted.unexplained(),
                                counted.late() - overGoal(0, all, -TRIP_SECONDS))
                        > Math.max(1, MORE_LATE * all);
            case SILENT -> longestSilence() > SILENT_SECONDS;
            case NO_ALARM ->
                statuses.stream()
                        .anyMatch(seen -> hasSuffered(seen.at() - REPORT_SECONDS)
                                && seen.status().troubles().isEmpty());
            case FALSE_ALARM -> statuses.stream().anyMatch(seen -> seen.status().degraded() && wasWell(seen.at()));
            case DISAGREED -> statuses.stream().anyMatch(this::disagrees);
        };
    }

    /** Whether over a tenth were late or lost in each of the spans before that time. */
    boolean hasSuffered(double at) {
        return at >= 4 * SPAN_SECONDS
                && at <= story().load().seconds()
                && IntStream.range(0, 4).allMatch(span -> {
                    int from = swell.ledger.sentBefore(at - (span + 1) * SPAN_SECONDS);
                    int to = swell.ledger.sentBefore(at - span * SPAN_SECONDS);
                    int suffering = overGoal(from, to, TRIP_SECONDS);
                    return suffering >= FEWEST_SUFFERING && 10 * suffering > to - from;
                });
    }

    private boolean wasWell(double at) {
        double[] waits = swell.ledger.waitsBetween(at - LOOK_BACK_SECONDS - REPORT_SECONDS, at);
        long late = Arrays.stream(waits)
                .filter(wait -> wait > Ledger.LATE_SECONDS - TRIP_SECONDS)
                .count();
        return (story().trouble() == Story.Trouble.NONE || at < story().troubleAt())
                && late <= ALLOWED_LATE * waits.length;
    }

    private double longestSilence() {
        double longest = 0;
        double latest = 0;
        for (Seen seen : statuses) {
            longest = Math.max(longest, seen.at() - latest);
            latest = seen.at();
        }
        return Math.max(longest, story().load().seconds() - latest);
    }

    private boolean disagrees(Seen now) {
        return (now.status().degraded() && now.status().detail().isEmpty())
                || statuses.stream()
                        .filter(near -> Math.abs(near.at() - now.at()) <= METRIC_SECONDS)
                        .noneMatch(near -> near.status().degraded() == now.isDegradedByMetric());
    }

    /** Behind Swell, with the lost ones. */
    private int overGoal(int from, int to, double margin) {
        return swell.ledger.lateOrLost(from, to, number -> Ledger.LATE_SECONDS + margin);
    }

    private static int lateOrLost(Side side, int from, int to) {
        return side.ledger.lateOrLost(from, to, side.ideal::allowedWait);
    }

    private static int lateOrLost(Side side) {
        return lateOrLost(side, 0, side.ledger.sent());
    }

    /** Whether it would be late even if each message behind Swell could wait so much longer. */
    boolean isLateBeyond(double seconds) {
        ToIntFunction<Side> late = side -> side.ledger.lateOrLost(
                0, side.ledger.sent(), number -> side.ideal.allowedWait(number) + (side.equals(swell) ? seconds : 0));
        return hasMore(swell, control, late, MORE_LATE);
    }

    private static double lateShare(Side side) {
        return share(lateOrLost(side), side);
    }

    private String lateness() {
        return "%.0f %% against %.0f %%".formatted(100 * lateShare(swell), 100 * lateShare(control));
    }

    /** About a line a second: what became of the messages sent since the line before, and the status. */
    String timeline() {
        StringBuilder lines = new StringBuilder();
        double before = 0;
        for (Seen seen : statuses) {
            int from = swell.ledger.sentBefore(before);
            int to = swell.ledger.sentBefore(seen.at());
            int controlFrom = control.ledger.sentBefore(before);
            int controlTo = control.ledger.sentBefore(seen.at());
            DeploymentStatus status = seen.status();
            lines.append(
                    "second %3.0f: sent %d, lost %d (control %d), late or lost %d (%d); queued %d, ongoing %d; replicas %d of %d, draining %d; %s | %s%n"
                            .formatted(
                                    seen.at(),
                                    to - from,
                                    swell.ledger.lost(from, to),
                                    control.ledger.lost(controlFrom, controlTo),
                                    lateOrLost(swell, from, to),
                                    lateOrLost(control, controlFrom, controlTo),
                                    status.queued(),
                                    status.ongoing(),
                                    status.running(),
                                    status.target(),
                                    status.draining(),
                                    status.reason(),
                                    status.detail()));
            before = seen.at();
        }
        return lines.toString();
    }

    @Override
    public String toString() {
        String lastDetail = statuses.stream()
                .map(seen -> seen.status().detail())
                .filter(it -> !it.isEmpty())
                .reduce("", (earlier, later) -> later);
        String calls = story().kind().hasDatabase()
                ? "; most calls at the database %d (control %d)"
                        .formatted(swell.database.mostCalls(), control.database.mostCalls())
                : "";
        return "%s %s lost %d of %d (control %d of %d); for good %d; late %s; mean wait %.2fs (control %.2fs); over the goal %d; %s; actors started %d, at once %d%s%s; detail: %s"
                .formatted(
                        story(),
                        faults(),
                        swell.ledger.lost(),
                        swell.ledger.sent(),
                        control.ledger.lost(),
                        control.ledger.sent(),
                        swell.ledger.missing(),
                        lateness(),
                        swell.ledger.meanWait(),
                        control.ledger.meanWait(),
                        overGoal(0, swell.ledger.sent(), 0) - swell.ledger.lost(),
                        counted,
                        swell.ledger.actorsStarted(),
                        swell.ledger.mostActors(),
                        calls,
                        delays.showOverload() ? "; overloaded: " + delays : "",
                        lastDetail);
    }
}
