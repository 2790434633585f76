package io.swell.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts of the page in Chromium, if it is installed. */
class PageInBrowserIT {

    @TempDir
    private Path folder;

    @Test
    void drawsAllPlots() throws Exception {
        if (!Browser.isInstalled()) {
            Assumptions.abort("skipped: what the page draws, for Chromium is not installed");
        }
        int[] counts = IntStream.range(0, 600)
                .map(second -> second % 300 < 60 ? 15 : 5)
                .toArray();
        Path page = SimulatedPage.write(folder, "t.csv", counts, true, "knative", "fixed=9");
        try (Browser browser = Browser.open(folder.resolve("profile"))) {
            browser.visit(page.toUri());

            for (String plot : new String[] {"frontier", "load", "replicas", "waits", "late"}) {
                browser.await(
                        "the plot " + plot,
                        Duration.ofSeconds(60),
                        "document.querySelector('#" + plot + " .uplot canvas').width > 0");
            }
            assertThat(browser.evaluate("document.querySelectorAll('canvas').length")
                            .asInt())
                    .isEqualTo(5);
            assertThat(browser.evaluate("document.body.textContent").asText()).contains("needed if nobody waited");

            browser.visit(SimulatedPage.ofPool(Files.createDirectory(folder.resolve("pool")), "pool.conf")
                    .toUri());

            browser.await(
                    "the plot of nodes with all fleets and the work",
                    Duration.ofSeconds(60),
                    "document.querySelectorAll('#nodes .u-series').length === 6");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
