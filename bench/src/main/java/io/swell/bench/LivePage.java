package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.cli.text.TextTable;
import io.swell.testsupport.Browser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the live page with 2,000 deployments: how fast a browser paints and updates it, and how much CPU time of the
 * controller five browsers need.
 */
final class LivePage implements Bench {

    private static final int DEPLOYMENTS = 2_000;
    private static final int PROCESSES = 10;
    private static final int HOSTS = 50;
    private static final int FIRST_HOST = 1_000;
    private static final int VIEWERS = 5;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int UPDATES_TO_WARM_UP = 8;

    /** Share of the deployments whose load changes every second. */
    private static final double CHANGING = 2.0 / 3;

    /** Script in the page that records when the list has been painted, and counts the updates. */
    private static final String NOTES =
            """
            window.updates = 0;
            const Known = EventSource;
            window.EventSource = class extends Known {
              constructor(url) {
                super(url);
                this.addEventListener("message", () => window.updates++);
              }
            };
            new MutationObserver((_changes, observer) => {
              if (document.querySelector("a.row")) {
                observer.disconnect();
                requestAnimationFrame(() => setTimeout(() => (window.painted = performance.now())));
              }
            }).observe(document, { childList: true, subtree: true });
            """;

    private final Samples firstPaintMillis = new Samples();
    private final Samples updateMillis = new Samples();
    private final Samples pauseSeconds = new Samples();
    private final Samples alone = new Samples();
    private final Samples watched = new Samples();

    @Override
    public String question() {
        return "what does the live page cost? 2,000 deployments, five viewers";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchFailure.unless(Browser.isInstalled(), "this bench needs /usr/bin/chromium");
        int port = BenchNode.freePort();
        int pagePort = BenchNode.freePort();
        URI page = URI.create("http://127.0.0.1:" + pagePort + "/");
        try (Site site = new Site("controller", "sender", port, port, configuration(pagePort), 1_024, 512)) {
            site.admitHosts(FIRST_HOST, HOSTS, false);
            site.admit(0, PROCESSES);
            site.create(0, PROCESSES, DEPLOYMENTS, DEPLOYMENTS);
            site.drive("swell", CHANGING, 1_000_000);
            Rig.await(
                    "a replica of each deployment",
                    () -> site.controller.ask("status").get("running").asLong() >= DEPLOYMENTS);
            measure(site, page, call.quick());
            site.requireCleanLogs();
        }
        return report();
    }

    private static String configuration(int pagePort) {
        return BenchNode.QUIET + "swell.management { enabled = true, port = " + pagePort + " }\n"
                + "swell.deployment-defaults.autoscaling { min-replicas = 1, target-ongoing-requests = 1000 }\n"
                + BenchNode.deployments(DEPLOYMENTS);
    }

    private void measure(Site site, URI page, boolean quick) {
        Duration length = Duration.ofSeconds(quick ? 8 : 20);
        try (Viewers first = new Viewers(page, 1)) {
            // By then the controller's code for viewers is compiled.
            Rig.await("updates", () -> first.updates() > UPDATES_TO_WARM_UP);
            for (int visit = 0; visit < 9; visit++) {
                firstPaintMillis.add(first.visitAgain(page));
            }
        }
        double before = percentOfACore(site, length);
        for (int round = 0; round < (quick ? 1 : 3); round++) {
            try (Viewers viewers = new Viewers(page, VIEWERS)) {
                // By then the charts are loaded, and the page has the rows below the visible ones.
                Rig.await("updates", () -> viewers.updates() >= 3 * VIEWERS);
                double busy = viewers.busyMillis();
                long updates = viewers.updates();
                watched.add(percentOfACore(site, length));
                long received = viewers.updates() - updates;
                updateMillis.add((viewers.busyMillis() - busy) / received);
                pauseSeconds.add((double) length.toSeconds() * VIEWERS / received);
            }
            double after = percentOfACore(site, length);
            alone.add((before + after) / 2);
            before = after;
        }
    }

    /** CPU time of the controller's JVM without its compiler. */
    private static double percentOfACore(Site site, Duration length) {
        JsonNode before = site.controller.ask("mark");
        Rig.sleep(length);
        JsonNode after = site.controller.ask("mark");
        double busy = delta(before, after, "cpuNanos") - delta(before, after, "compilingNanos");
        return 100 * busy / delta(before, after, "nanoTime");
    }

    private static double delta(JsonNode before, JsonNode after, String name) {
        return after.get(name).asDouble() - before.get(name).asDouble();
    }

    private BenchReport report() {
        double more = watched.median() - alone.median();
        BenchReport report = new BenchReport("page");
        report.line("The controller serves the page. Of its 2,000 deployments about two thirds change every second.");
        report.line(
                "First paint: from opening the address to the painted list. An update: CPU time of a browser's main");
        report.line(
                "thread per update message. Controller: CPU time of its JVM without the compiler. Medians [range].");
        report.line("");
        report.table(new TextTable("figure", ">value")
                .row("first paint, ms", firstPaintMillis.text("%.0f"))
                .row("an update, ms of CPU", updateMillis.text("%.1f"))
                .row("time between updates, s", pauseSeconds.text("%.1f"))
                .row("controller without viewers, % of a core", alone.text("%.1f"))
                .row("controller with five viewers, % of a core", watched.text("%.1f")));
        report.must(Must.atMost("first paint", "ms", 1_000, firstPaintMillis.median()));
        report.must(Must.atMost("an update in the browser, CPU time", "ms", 50, updateMillis.median()));
        report.must(Must.atMost("controller CPU for five viewers", "% of a core", 2, more));
        Map<String, Object> figures = report.variant("five-viewers");
        figures.put("firstPaintMillis", firstPaintMillis.median());
        figures.put("updateMillis", updateMillis.median());
        figures.put("secondsBetweenUpdates", pauseSeconds.median());
        figures.put("controllerPercentAlone", alone.median());
        figures.put("controllerPercentWatched", watched.median());
        return report;
    }

    /** Browsers that show the overview, opened one after another. */
    private static final class Viewers implements AutoCloseable {

        private final List<Browser> browsers = new ArrayList<>();
        private final List<Path> profiles = new ArrayList<>();

        Viewers(URI page, int count) {
            for (int i = 0; i < count; i++) {
                Path profile = folder();
                profiles.add(profile);
                Browser browser = Browser.open(profile);
                browsers.add(browser);
                browser.command("Performance.enable", Map.of("timeDomain", "threadTicks"));
                browser.command("Page.addScriptToEvaluateOnNewDocument", Map.of("source", NOTES));
                browser.visit(page);
                browser.await("the list", PATIENCE, "window.painted > 0");
            }
        }

        /** Loads the page again in the first browser. Returns the time until the list is painted, in milliseconds. */
        double visitAgain(URI page) {
            Browser browser = browsers.get(0);
            browser.evaluate("window.painted = 0");
            browser.visit(page);
            browser.await("the list", PATIENCE, "window.painted > 0");
            return browser.evaluate("window.painted").asDouble();
        }

        /** Updates that all browsers have received, in total. */
        long updates() {
            return browsers.stream()
                    .mapToLong(browser -> browser.evaluate("window.updates").asLong())
                    .sum();
        }

        /** CPU time of the main threads of all browsers, in total. */
        double busyMillis() {
            double sum = 0;
            for (Browser browser : browsers) {
                for (JsonNode metric :
                        browser.command("Performance.getMetrics", Map.of()).get("metrics")) {
                    sum += metric.get("name").asText().equals("TaskDuration")
                            ? metric.get("value").asDouble() * 1_000
                            : 0;
                }
            }
            return sum;
        }

        private static Path folder() {
            try {
                return Files.createTempDirectory("swell-bench-browser-");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            browsers.forEach(Browser::close);
            profiles.forEach(Viewers::delete);
        }

        private static void delete(Path folder) {
            try (var files = Files.walk(folder)) {
                for (Path file :
                        files.sorted((one, other) -> other.compareTo(one)).toList()) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
