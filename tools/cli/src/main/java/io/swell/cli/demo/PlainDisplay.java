package io.swell.cli.demo;

import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints short lines: scale events as they happen, and from time to time the progress. */
final class PlainDisplay implements DemoDisplay {

    private static final long INTERVAL_MICROS = 10_000_000;

    private final PrintStream out;
    private int eventsPrinted;
    private long nextMicros;
    private boolean closed;

    PlainDisplay(PrintStream out) {
        this.out = out;
    }

    @Override
    public synchronized void show(DemoView view) {
        if (closed) {
            return;
        }
        List<ScaleEvent> events = view.events();
        events.subList(Math.min(eventsPrinted, events.size()), events.size())
                .forEach(event -> SummaryText.wrapped(SummaryText.event(event, view.startMillis()))
                        .forEach(out::println));
        eventsPrinted = events.size();
        if (view.elapsedMicros() >= nextMicros) {
            nextMicros = view.elapsedMicros() - view.elapsedMicros() % INTERVAL_MICROS + INTERVAL_MICROS;
            view.status()
                    .deployments()
                    .forEach(each -> SummaryText.wrapped(progress(view) + "; " + line(each))
                            .forEach(out::println));
        }
        out.flush();
    }

    @Override
    public boolean keepsEvents() {
        return true;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    /** Outcomes that have not occurred are left out. */
    private static String progress(DemoView view) {
        OutcomeCounts counts = view.counts();
        List<String> parts = new ArrayList<>();
        parts.add(String.format(Locale.ROOT, "%,d sent, %,d completed", counts.sent(), counts.completed()));
        addIfAny(parts, counts.rejected(), "rejected");
        addIfAny(parts, counts.expired(), "expired");
        addIfAny(parts, counts.failed(), "failed");
        return String.format(Locale.ROOT, "%+6.1f s  ", view.elapsedMicros() / 1e6) + String.join(", ", parts);
    }

    /** Reasons are printed only with scale events. */
    private static String line(DeploymentStatus status) {
        List<String> parts = new ArrayList<>();
        parts.add(status.running() + " running");
        addIfAny(parts, status.starting(), "starting");
        addIfAny(parts, status.draining(), "draining");
        addIfAny(parts, status.pending(), "pending");
        return String.join(", ", parts)
                + (status.health() == Availability.DEPLOYED ? "" : "; " + StatusTable.reason(status));
    }

    private static void addIfAny(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(String.format(Locale.ROOT, "%,d %s", count, what));
        }
    }
}
