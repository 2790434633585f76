package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.swell.Swell;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NotDone;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.testsupport.Browser;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The live page of the demo in Chromium, with three JVMs. The first runs the controller, this one serves the page. The
 * load needs two replicas at first, and later the maximum of four.
 */
class LivePageIT {

    private static final Duration LONG = Duration.ofMinutes(3);
    private static final int SECONDS = 120;
    private static final int QUIET_SECONDS = 4;

    /** Fails with a message that contains HTML, which the page must show as text. */
    public static final class Broken implements RequestHandlerFactory {

        static final String MESSAGE =
                "<script>document.title='taken'</script><img src=x onerror=\"document.title='taken'\">";

        @Override
        public RequestHandler<String, String> create(ReplicaContext context) {
            throw new IllegalStateException(MESSAGE);
        }
    }

    @TempDir
    private Path folder;

    private final Map<String, Object> settings = new HashMap<>();
    private final List<Integer> ports = FreePorts.several(3);
    private ForkedJvm first;
    private ForkedJvm second;
    private ActorSystem<Void> system;
    private Browser browser;
    private URI page;

    @BeforeEach
    void start() throws Exception {
        if (!Browser.isInstalled()) {
            Assumptions.abort("skipped: the live page in a browser, for Chromium is not installed");
        }
        settings.putAll(Map.of(
                "swell.deployments.replay.autoscaling.min-replicas",
                2,
                "swell.deployments.replay.autoscaling.max-replicas",
                4,
                "swell.deployments.broken.handler",
                Broken.class.getName(),
                "swell.cluster.state-folder",
                folder.resolve("state").toString()));
        DemoOptions options =
                new DemoOptions(SECONDS, 3, Optional.of(trace()), Map.of(), 1, Optional.empty(), Optional.empty());
        first = member(options, 0);
        second = member(options, 1);
        browser = Browser.open(folder.resolve("profile"));
        settings.putAll(Map.of("swell.management.enabled", true, "swell.management.port", 0));
        system = DemoNode.start(
                options, DemoNode.workload(options, said -> {}), 2, ports.get(2), ports.get(0), settings);
        page = Swell.get(system)
                .management()
                .orElseThrow()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    private ForkedJvm member(DemoOptions options, int part) {
        return ForkedJvm.of(MemberMain.class, MemberMain.arguments(options, part, ports.get(part), ports.get(0)))
                .jvmFlags(settings.entrySet().stream()
                        .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue())
                        .toArray(String[]::new))
                .start("member-" + part);
    }

    /** Evenly spaced requests of 0.4 s: 2 at a time, then 18 at a time. The target is 4 per replica. */
    private Path trace() throws IOException {
        StringBuilder rows = new StringBuilder("arrival_s,service_s\n");
        for (double at = 0; at < SECONDS; at += at < QUIET_SECONDS ? 0.2 : 1 / 45.0) {
            rows.append(at).append(",0.4\n");
        }
        return Files.writeString(folder.resolve("trace.csv"), rows);
    }

    @AfterEach
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (system != null) {
            system.terminate();
        }
        for (ForkedJvm jvm : new ForkedJvm[] {first, second}) {
            if (jvm != null) {
                jvm.close();
            }
        }
        if (system != null) {
            system.getWhenTerminated()
                    .toCompletableFuture()
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
        }
    }

    private void await(String what, String expression) {
        browser.await(what, LONG, expression);
    }

    /** The text of the first element that matches a CSS selector. */
    private static String text(String selector) {
        return "document.querySelector(" + Browser.quoted(selector) + ").textContent";
    }

    @Test
    void showsLoadAndDecisionsTakesOrdersAndSurvivesAFailOver() throws NotDone {
        browser.visit(URI.create(new NodeConnection(page, Optional.empty()).signInLink()));
        await("the page", "document.getElementById('connection') !== null");
        browser.visit(page.resolve("/#/nodes"));
        await("three nodes", "document.querySelectorAll('.nodes .dot[data-state=steady]').length === 3");
        DemoRun run = new DemoRun(system);
        DemoRun.until(() -> isComplete(run), LONG, "not all drivers were there");

        browser.click("Deployments");
        await("two replicas", text("[data-name=replay] .replicas") + " === '2 / 2'");
        await(
                "the failure as text",
                text("[data-name=broken] .why") + ".includes(" + Browser.quoted(Broken.MESSAGE) + ")");

        run.begin();
        await("more load", "Number(" + text("[data-name=replay] .ongoing") + ") > 12");
        await("more replicas", text("[data-name=replay] .replicas") + " === '4 / 4'");

        browser.click("replay");
        await("the decision", text(".decisions") + ".includes('→ 4')");
        await("its short reason", text(".decisions li span") + ".includes(' replicas at 4 each')");
        await("no name of a setting", "!" + text(".decisions") + ".includes('(target-ongoing-requests)')");
        browser.evaluate("document.querySelector('.decisions button').click()");
        await("the whole reason", text(".decisions") + ".includes('(target-ongoing-requests)')");
        await("charts", "document.querySelectorAll('.plot canvas').length === 7");
        await("how long requests waited", "/99 % within [1-9]/.test(" + text(".columns .stack") + ")");
        replaysTheRealRun();

        browser.click("Pause …");
        browser.click("Pause"); // in the dialog, which covers the other button
        await("the order", text(".orders .held") + " === 'Paused at 4'");
        await("its decision", text(".decisions li") + ".includes('paused manually')");

        first.kill();
        await("a hint that this is old", "document.body.classList.contains('old')");
        await(
                "the next controller",
                "/^Live · controller on 127.0.0.1:(?!" + ports.get(0) + ")/.test(" + text("#connection") + ")");
        await("what it knows", text(".health") + ".startsWith('4 of 4 replicas')");

        assertThat(browser.evaluate("document.title").asText()).isEqualTo("replay · Swell");
        assertThat(browser.errors()).isEmpty();
        assertThat(browser.requests().stream().map(URI::getAuthority).collect(Collectors.toSet()))
                .containsExactly(page.getAuthority());
    }

    private static boolean isComplete(DemoRun run) {
        try {
            run.progress();
            return true;
        } catch (DemoFailure tooFew) {
            return false;
        }
    }

    /**
     * Both have two to four replicas once the nodes have started, so their costs come within a factor of two on any machine. The
     * tests of the replay hold closer limits with exact loads.
     */
    private void replaysTheRealRun() {
        String play = """
                (async () => {
                  const button = document.querySelector(".what-if .main");
                  button.click();
                  while (button.disabled) await new Promise((next) => setTimeout(next, 10));
                  const cells = [...document.querySelectorAll(".result tbody tr:first-child td")];
                  const [ran, replayed] = cells.map((cell) => Number(cell.firstChild.data.replaceAll(",", "")));
                  return { ratio: replayed / ran };
                })()""";
        DemoRun.until(
                () -> {
                    double ratio = browser.evaluate(play).path("ratio").asDouble();
                    return ratio >= 0.5 && ratio <= 2;
                },
                LONG,
                "no replay took between half and twice the replica-seconds that really ran,");
    }
}
