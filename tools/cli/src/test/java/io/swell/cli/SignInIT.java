package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.testsupport.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs in to the page of a node, in Chromium. */
class SignInIT {

    private static final String VIEWER = "fedcba9876543210fedcba9876543210";
    private static final String OTHER = "0123456789abcdef0123456789abcdef";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public interface Numbers {
        int one();

        Stream<Integer> upTo(int last);
    }

    public static final class Counting implements Numbers {
        @Override
        public int one() {
            return 1;
        }

        @Override
        public Stream<Integer> upTo(int last) {
            return IntStream.rangeClosed(1, last).boxed();
        }
    }

    @TempDir
    private Path folder;

    @Test
    void aViewerIsSignedOutWhenTheTokenIsReplaced() throws Exception {
        Assumptions.assumeTrue(Browser.isInstalled(), "there is no Chromium");
        Path tokens = tokenFile("viewer board " + VIEWER);
        ActorSystem<Void> node = node(tokens);
        try (Browser browser = Browser.open(folder.resolve("profile"))) {
            URI url = Swell.get(node)
                    .management()
                    .orElseThrow()
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            browser.visit(url);
            enter(browser, OTHER);
            browser.await(
                    "a refusal", TIMEOUT, "document.querySelector('[role=alert]').textContent.includes('not valid')");
            enter(browser, VIEWER);

            browser.await("a row", TIMEOUT, "document.body.innerText.includes('sample')");
            assertThat(browser.evaluate("document.cookie").asText()).isEmpty();
            browser.await("live news", TIMEOUT, "document.getElementById('connection').textContent.startsWith('Live')");
            assertThat(browser.evaluate(
                                    "fetch('/deployments/sample/pause', {method: 'POST'}).then(answer => answer.status)")
                            .asInt())
                    .isEqualTo(403);

            Files.writeString(tokens, "viewer board " + OTHER);
            browser.await("the form", TIMEOUT, "document.getElementById('token') !== null");
            assertThat(browser.requests())
                    .allMatch(asked ->
                            asked.getAuthority() == null || asked.getAuthority().equals(url.getAuthority()));
        } finally {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void anOperatorSignsInAtADeploymentAndCallsIt() throws Exception {
        Assumptions.assumeTrue(Browser.isInstalled(), "there is no Chromium");
        ActorSystem<Void> node = node(tokenFile("operator anna " + OTHER));
        try (Browser browser = Browser.open(folder.resolve("profile"))) {
            URI url = Swell.get(node)
                    .management()
                    .orElseThrow()
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            browser.visit(url.resolve("/#/deployments/sample"));
            enter(browser, OTHER);
            browser.await("a replica", TIMEOUT, "document.querySelector('.health').textContent.startsWith('1 of')");

            browser.click("Call");
            browser.await("an example", TIMEOUT, "document.querySelector('textarea').value.includes('serviceMicros')");
            call(browser, "{\"<b>\": 1}");
            browser.await(
                    "a refusal",
                    TIMEOUT,
                    "document.querySelector('.call .problem').textContent.startsWith('request.<b> is not known')");
            call(browser, "{\"serviceMicros\": 42}");
            browser.await(
                    "the response",
                    TIMEOUT,
                    "JSON.parse(document.querySelector('.call pre').textContent).serviceMicros === 42");

            Swell.get(node)
                    .deployments()
                    .apply(
                            "numbers",
                            ConfigFactory.parseString(
                                    "resources.cpu = 0.1, handler = \"" + Counting.class.getName() + "\""))
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            browser.evaluate("document.querySelector('dialog[open]').close()");
            browser.visit(url.resolve("/#/deployments/numbers"));
            browser.await(
                    "the service",
                    TIMEOUT,
                    "document.querySelector('.call h2')?.textContent === 'Call numbers' && document.querySelector('.health')?.textContent.startsWith('1 of')");
            browser.click("Call");
            browser.await(
                    "the methods", TIMEOUT, "document.querySelector('.call .problem').textContent.includes('upTo')");
            browser.evaluate("document.querySelector('.call input').value = 'upTo'");
            call(browser, "3");
            browser.await(
                    "the stream",
                    TIMEOUT,
                    "document.querySelector('.call pre').textContent.split(/\\s/).join('') === '123'");

        } finally {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void theLinkOfSwellPageAllowsChangesAtANodeWithoutATokenFile() throws Exception {
        Assumptions.assumeTrue(Browser.isInstalled(), "there is no Chromium");
        ActorSystem<Void> node = node("null");
        try (Browser browser = Browser.open(folder.resolve("profile"))) {
            URI url = Swell.get(node)
                    .management()
                    .orElseThrow()
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            pause(browser, url);
            browser.await(
                    "a refusal", TIMEOUT, "document.querySelector('dialog[open]').innerText.includes('swell page')");

            browser.visit(url.resolve("/login#token=" + OTHER));
            browser.await(
                    "a refusal", TIMEOUT, "document.querySelector('[role=alert]')?.textContent.includes('not valid')");
            browser.visit(URI.create(CommandRun.of("page --url", url).out().strip()));
            browser.await("a row", TIMEOUT, "document.body?.innerText.includes('sample')");
            assertThat(browser.evaluate("location.href").asText()).isEqualTo(url + "/");

            pause(browser, url);
            browser.await("the order", TIMEOUT, "document.querySelector('.held')?.textContent.startsWith('Paused')");
        } finally {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    private static void pause(Browser browser, URI url) {
        browser.visit(url.resolve("/#/deployments/sample"));
        browser.await(
                "a replica",
                TIMEOUT,
                "document.querySelector('.orders') !== null && document.querySelector('.health')?.textContent.startsWith('1 of')");
        browser.click("Pause …");
        browser.click("Pause"); // in the dialog, which covers the other button
    }

    private static void call(Browser browser, String request) {
        browser.evaluate("document.querySelector('textarea').value = " + Browser.quoted(request));
        browser.click("Send");
    }

    private Path tokenFile(String line) throws IOException {
        Path file = Files.createFile(
                folder.resolve("tokens"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, line);
    }

    private static ActorSystem<Void> node(Path tokens) {
        return node(ConfigUtil.quoteString(tokens.toString()));
    }

    private static ActorSystem<Void> node(String tokenFile) {
        return NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.management { enabled = true, port = 0, token-file = %s }
                swell.deployments.sample { handler = "io.swell.node.demo.DemoHandler", resources.cpu = 0.1 }
                """.formatted(tokenFile))));
    }

    private static void enter(Browser browser, String token) {
        browser.await(
                "the form", TIMEOUT, "document.readyState === 'complete' && document.getElementById('token') !== null");
        browser.evaluate("document.getElementById('token').value = " + Browser.quoted(token));
        browser.click("Sign in");
    }
}
