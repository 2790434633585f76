package io.swell.http;

import static com.acme.Shop.Local.probe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.swell.testsupport.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chromium, with a page of a site that is allowed and one that is not. */
class BrowserIT {

    /** Reads an endless stream up to its element 999, and then cancels it. */
    private static final String READ = """
            (async () => {
              const response = await fetch("%s/shop/count", {
                method: "POST",
                headers: { "Content-Type": "application/json", Accept: "text/event-stream", "X-Request-Id": "page-1" },
                body: JSON.stringify(["page", 1000000000, 0, false]),
              });
              const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
              let text = "";
              while (!text.includes('"999"')) text += (await reader.read()).value;
              await reader.cancel();
              return response.headers.get("X-Request-Id") + " " + text.slice(0, 22);
            })()
            """;

    @Test
    void anAllowedPageReadsAStreamAndAnotherCannotCall(@TempDir Path profile) throws Exception {
        assumeTrue(Browser.isInstalled(), "needs Chromium");
        HttpServer allowed = site();
        HttpServer other = site();
        try (TestNode node = TestNode.start("swell.http.allowed-origins = [\"" + url(allowed) + "\"]");
                Browser browser = Browser.open(profile)) {
            node.post("/shop/echo", "\"ready\"").result();

            visit(browser, allowed);
            assertThat(browser.evaluate(READ.formatted(node.url())).asText())
                    .isEqualTo("page-1 data: \"0\"\n\ndata: \"1\"\n\n");
            assertThat(probe("page").cancelled.get(45, SECONDS)).isTrue();

            visit(browser, other);
            browser.evaluate(
                    "fetch('%s/shop/hold', { method: 'POST', mode: 'no-cors', body: '\"other page\"' }).then(() => 1, () => 1)"
                            .formatted(node.url()));
            assertThat(node.meters()
                            .get("swell.http.responses")
                            .tag("status", "403")
                            .functionCounter()
                            .count())
                    .isOne();
            assertThat(probe("other page").begun).isNotDone();
        } finally {
            allowed.stop(0);
            other.stop(0);
        }
    }

    private static void visit(Browser browser, HttpServer site) {
        browser.visit(url(site));
        browser.await(
                "the page",
                Duration.ofSeconds(45),
                "location.origin === " + Browser.quoted(url(site).toString()));
    }

    private static URI url(HttpServer site) {
        return URI.create("http://127.0.0.1:" + site.getAddress().getPort());
    }

    private static HttpServer site() throws IOException {
        HttpServer site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext("/", exchange -> {
            byte[] page = "<!doctype html><title>Shop</title>".getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        site.start();
        return site;
    }
}
