package io.swell.testsupport;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One tab of the installed Chromium, without a window, over its DevTools protocol. It remembers every error on the console
 * and every address that was asked for.
 */
public final class Browser implements AutoCloseable {

    private static final Optional<Path> CHROMIUM = Programs.find("chromium");
    private static final String LISTENING = "DevTools listening on ";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long LOOK_MILLIS = 50;
    private static final JsonMapper JSON = new JsonMapper();

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> asked = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<URI> requests = new CopyOnWriteArrayList<>();

    private Browser(Process process, URI tools) {
        this.process = process;
        HttpClient client = HttpClient.newHttpClient();
        this.socket = client.newWebSocketBuilder()
                .buildAsync(tab(client, tools), new Ear())
                .join();
        for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
            command(domain + ".enable", Map.of());
        }
    }

    /** Whether there is one to open. */
    public static boolean isInstalled() {
        return CHROMIUM.isPresent();
    }

    /**
     * Opens an empty tab.
     *
     * @param profile a folder of its own, which need not exist
     */
    public static Browser open(Path profile) {
        try {
            Process process = new ProcessBuilder(
                            CHROMIUM.orElseThrow().toString(),
                            "--headless=new",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--disable-dev-shm-usage",
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync",
                            "--no-first-run",
                            "--window-size=1280,900",
                            "--remote-debugging-port=0",
                            "--user-data-dir=" + profile,
                            "about:blank")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            BufferedReader said =
                    new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
            String line = said.readLine();
            while (line != null && !line.startsWith(LISTENING)) {
                line = said.readLine();
            }
            if (line == null) {
                throw new AssertionError(CHROMIUM + " ended with " + process.waitFor());
            }
            Thread reader = new Thread(() -> said.lines().forEach(rest -> {}), "browser-output");
            reader.setDaemon(true);
            reader.start();
            return new Browser(process, URI.create(line.substring(LISTENING.length())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static URI tab(HttpClient client, URI tools) {
        URI list = URI.create("http://" + tools.getAuthority() + "/json/list");
        String answer = client.sendAsync(HttpRequest.newBuilder(list).build(), BodyHandlers.ofString())
                .join()
                .body();
        for (JsonNode target : tree(answer)) {
            if (target.path("type").asText().equals("page")) {
                return URI.create(target.path("webSocketDebuggerUrl").asText());
            }
        }
        throw new AssertionError("the browser has no tab: " + answer);
    }

    public void visit(URI address) {
        command("Page.navigate", Map.of("url", address.toString()));
    }

    /** The value of an expression of JavaScript, of a promise what it comes to. */
    public JsonNode evaluate(String expression) {
        JsonNode answer = command(
                "Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.has("exceptionDetails")) {
            throw new AssertionError(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.path("result").path("value");
    }

    /**
     * Waits until an expression is true; what does not exist yet is false.
     *
     * @param what for the message if it never is
     */
    public void await(String what, Duration timeout, String expression) {
        long deadline = System.nanoTime() + timeout.toNanos();
        String tried = "(() => { try { return Boolean(" + expression + ") } catch { return false } })()";
        while (!evaluate(tried).asBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("not within " + timeout.toSeconds() + " s: " + what + "\n" + expression
                        + "\nThe page says:\n"
                        + evaluate("document.body.innerText").asText() + "\nErrors: " + errors);
            }
            pause();
        }
    }

    /** Clicks the first visible link or button with this text, once there is one that nothing covers. */
    public void click(String text) {
        String quoted = quoted(text);
        await("'" + text + "' to click on", PATIENCE, """
                [...document.querySelectorAll("a, button")].some((each) => {
                  if (!each.textContent.trim().startsWith(%s) || each.disabled) return false;
                  each.scrollIntoView({ block: "center" });
                  const box = each.getBoundingClientRect();
                  const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
                  if (box.width === 0 || !each.contains(top)) return false;
                  each.click();
                  return true;
                })""".formatted(quoted));
    }

    /** As a string of JavaScript. */
    public static String quoted(String text) {
        try {
            return JSON.writeValueAsString(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Exceptions nobody caught, errors that scripts wrote, and what the browser itself complained of. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Everything that was asked for, by pages and by their scripts. */
    public List<URI> requests() {
        return List.copyOf(requests);
    }

    /** Any command of the DevTools protocol. */
    public JsonNode command(String method, Map<String, ?> parameters) {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        asked.put(id, answer);
        ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
        message.set("params", JSON.valueToTree(parameters));
        socket.sendText(message.toString(), true).join();
        try {
            return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(method + " " + parameters, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private void hear(JsonNode message) {
        JsonNode details = message.path("params");
        switch (message.path("method").asText()) {
            case "" -> answered(message);
            case "Runtime.exceptionThrown" ->
                errors.add(details.path("exceptionDetails").toString());
            case "Runtime.consoleAPICalled" -> {
                if (details.path("type").asText().equals("error")) {
                    errors.add(details.path("args").toString());
                }
            }
            case "Log.entryAdded" -> {
                if (details.path("entry").path("level").asText().equals("error")) {
                    errors.add(details.path("entry").toString());
                }
            }
            case "Network.requestWillBeSent" ->
                requests.add(URI.create(details.path("request").path("url").asText()));
            default -> {}
        }
    }

    private void answered(JsonNode message) {
        @Nullable
        CompletableFuture<JsonNode> answer = asked.remove(message.path("id").asInt());
        if (answer != null && message.has("error")) {
            answer.completeExceptionally(new AssertionError(message.get("error").toString()));
        } else if (answer != null) {
            answer.complete(message.path("result"));
        }
    }

    private static JsonNode tree(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        socket.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Puts together what comes in pieces. */
    private final class Ear implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence piece, boolean last) {
            text.append(piece);
            if (last) {
                hear(tree(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
