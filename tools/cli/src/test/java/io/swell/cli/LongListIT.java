package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.testsupport.Browser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page with more deployments than fit into its window, in Chromium. */
class LongListIT {

    private static final int DEPLOYMENTS = 300;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String NAMES = "[...document.querySelectorAll('a.row')].map(row => row.dataset.name)";

    @TempDir
    private Path folder;

    @Test
    void drawsRowsWhereTheUserScrollsAndMovesOnlyThoseWhoseStateChanged() throws Exception {
        Assumptions.assumeTrue(Browser.isInstalled(), "there is no Chromium");
        ActorSystem<Void> node = node();
        try (Browser browser = Browser.open(folder.resolve("profile"))) {
            URI url = Swell.get(node)
                    .management()
                    .orElseThrow()
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            browser.visit(url);
            browser.await("all rows", TIMEOUT, "document.querySelectorAll('a.row').length === " + DEPLOYMENTS);
            browser.await("the first rows", TIMEOUT, replicas("job-100") + " === '0 / 0'");
            assertThat(browser.evaluate("document.querySelector('[data-name=job-399] .replicas')")
                            .isNull())
                    .as("the last row has only its name")
                    .isTrue();

            browser.evaluate("scrollTo(0, document.body.scrollHeight)");
            browser.await("the last row", TIMEOUT, replicas("job-399") + " === '0 / 0'");

            assertThat(CommandRun.of("scale job-250 1 --url", url).err()).isEmpty();
            browser.await("the busy deployment at the top", TIMEOUT, NAMES + "[0] === 'job-250'");
            assertThat(browser.evaluate(NAMES + ".slice(1).join()").asText())
                    .isEqualTo(IntStream.range(100, 100 + DEPLOYMENTS)
                            .filter(number -> number != 250)
                            .mapToObj(number -> "job-" + number)
                            .collect(Collectors.joining(",")));
            assertThat(browser.errors()).isEmpty();
        } finally {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    private static String replicas(String deployment) {
        return "document.querySelector('[data-name=" + deployment + "] .replicas').textContent";
    }

    private static ActorSystem<Void> node() {
        String deployments = IntStream.range(100, 100 + DEPLOYMENTS)
                .mapToObj(number -> "swell.deployments.job-" + number
                        + " { handler = \"io.swell.node.demo.DemoHandler\", autoscaling.min-replicas = 0 }\n")
                .collect(Collectors.joining());
        return NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.management { enabled = true, port = 0 }
                """ + deployments)));
    }
}
