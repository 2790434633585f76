package io.swell.cli.demo;

import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints short lines: scale events as they happen, and from time to time the state of each deployment. */
final class PlainDisplay implements DemoDisplay {

    private static final long INTERVAL_MICROS = 5_000_000;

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
            out.println(progress(view));
            List<DeploymentStatus> deployments = view.status().deployments();
            int longest = deployments.stream()
                    .mapToInt(each -> each.deployment().name().length())
                    .max()
                    .orElse(1);
            deployments.forEach(each -> SummaryText.wrapped(line(each, longest)).forEach(out::println));
            NodeLines.plain(view.status()).forEach(out::println);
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
        return view.elapsedSeconds() + " of " + view.totalSeconds() + " s: " + String.join(", ", parts);
    }

    /** Reasons are printed only with scale events. */
    private static String line(DeploymentStatus status, int nameWidth) {
        List<String> parts = new ArrayList<>();
        parts.add(status.running() + (status.running() == 1 ? " replica" : " replicas"));
        addIfAny(parts, status.starting(), "starting");
        addIfAny(parts, status.draining(), "draining");
        addIfAny(parts, status.pending(), "pending");
        List<String> requests = new ArrayList<>();
        requests.add(status.ongoing() + (status.ongoing() == 1 ? " request" : " requests"));
        addIfAny(requests, status.queued(), "waiting");
        String name = status.deployment().name();
        return "    " + name + " ".repeat(nameWidth - name.length() + 2) + String.join(", ", parts) + "; "
                + String.join(", ", requests)
                + (status.health() == Availability.DEPLOYED ? "" : "; " + StatusTable.reason(status));
    }

    private static void addIfAny(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(String.format(Locale.ROOT, "%,d %s", count, what));
        }
    }
}
