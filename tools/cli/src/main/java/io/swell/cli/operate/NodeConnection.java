package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.ErrorView;
import io.swell.node.management.view.FindingsView;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import io.swell.simulator.replay.Advice;
import io.swell.simulator.replay.IdleAdvice;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends requests to the HTTP endpoint of a node. */
public final class NodeConnection {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** Longer than a node needs to answer that there is no controller, with any configuration. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(40);

    private static final int OK = 200;
    private static final Pattern UNKNOWN_NAME = Pattern.compile("no deployment has the name (\\S+)");

    private final URI url;
    private final Optional<String> token;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();

    /** @param token identifies the sender; if empty, the token of a node that this user runs at that URL is sent */
    public NodeConnection(URI url, Optional<String> token) {
        this.url = url;
        this.token = token;
    }

    /** Read anew for each request, since a node that restarts has another token. */
    private Optional<String> token() {
        return token.or(() -> LocalTokenFiles.ofUser().find(url));
    }

    /** The token that requests have. */
    public String requireToken() throws NotDone {
        return token().orElseThrow(() -> new NotDone("no node of this user has saved a token for " + url
                + "; run this as the node's user on its machine, or give a token in SWELL_TOKEN or with --token-file"));
    }

    /** A link to the live page that signs in with that token. */
    public String signInLink() throws NotDone {
        String found = requireToken();
        // A browser may take localhost for ::1, where another program may listen.
        String host = token.isEmpty() && "localhost".equalsIgnoreCase(url.getHost())
                ? InetAddress.getLoopbackAddress().getHostAddress().replaceFirst(".*:.*", "[$0]") + ":" + url.getPort()
                : url.getRawAuthority();
        return url.getScheme() + "://" + host + "/login#token=" + found;
    }

    /** Sends a request and prints the answer, as text or as the JSON that was received. */
    public void show(OperatorRequest request, boolean json, PrintStream out, PrintStream err) throws NotDone {
        Optional<String> order = request.order();
        String answer = send(order.isPresent() ? "POST" : "GET", request.path(), order.orElse(""));
        try {
            List<String> text = request.text().of(answer, ZoneId.systemDefault());
            (json ? List.of(answer.stripTrailing()) : text).forEach(out::println);
            NodeAnswers.secondsOld(answer)
                    .ifPresent(age -> err.println("swell: no controller answers; this status is " + age + " s old"));
            NodeAnswers.withoutController(answer).ifPresent(words -> err.println("swell: " + words));
            printWarnings(err);
        } catch (JsonProcessingException _) {
            throw unreadableAnswer();
        }
    }

    /** Prints why commands of this connection are not saved, each reason once. */
    public void printWarnings(PrintStream err) {
        warnings.forEach(warning -> err.println("swell: " + warning));
        warnings.clear();
    }

    /** The present status of all deployments. */
    public DeploymentsView deployments() throws NotDone {
        String answer = send("GET", "/deployments", "");
        try {
            if (NodeAnswers.secondsOld(answer).isPresent()) {
                throw new NotDone("no controller answers"
                        + NodeAnswers.withoutController(answer)
                                .map(words -> " (" + words + ")")
                                .orElse("") + ": wait for a fail-over, or start a node with the role controller");
            }
            return NodeAnswers.read(answer, DeploymentsView.class);
        } catch (JsonProcessingException _) {
            throw unreadableAnswer();
        }
    }

    /** What the node itself finds wrong with its surroundings. */
    public FindingsView findings() throws NotDone {
        try {
            return NodeAnswers.read(send("GET", "/findings", ""), FindingsView.class);
        } catch (JsonProcessingException _) {
            throw unreadableAnswer();
        }
    }

    /** Has the node search for better settings. It holds each request for some seconds while the search goes on. */
    public Advice advice(DeploymentId deployment) throws NotDone {
        return search("/page/advice?name=" + deployment, Advice.class);
    }

    /** The same for the deployments that could do without their last replica. */
    public IdleAdvice idleAdvice() throws NotDone {
        return search("/page/idle-advice", IdleAdvice.class);
    }

    private <T> T search(String path, Class<T> result) throws NotDone {
        try {
            while (true) {
                String answer = send("POST", path, "{}");
                if (!NodeAnswers.read(answer, JsonNode.class).path("searching").asBoolean()) {
                    return NodeAnswers.read(answer, result);
                }
            }
        } catch (JsonProcessingException _) {
            throw unreadableAnswer();
        }
    }

    /** The failure for an answer that is not the expected JSON. */
    public NotDone unreadableAnswer() {
        return new NotDone(url + " did not answer as a node of Swell does");
    }

    /**
     * Sends a request and returns the answer, as JSON.
     *
     * @param path from the root, with parameters
     * @param body as JSON; empty for none
     */
    String send(String method, String path, String body) throws NotDone {
        URI uri = url.resolve(path);
        HttpResponse<String> response = exchange(uri, method, body);
        if (response.statusCode() == OK) {
            if (!method.equals("GET")) {
                NodeAnswers.warning(response.body()).ifPresent(warnings::add);
            }
            return response.body();
        }
        String reason = reason(response);
        throw new NotDone(uri + " refused: " + reason + nearest(reason), response.statusCode());
    }

    /** A hint if the refusal is about a misspelt name of a deployment; otherwise empty. */
    private String nearest(String refusal) {
        Matcher named = UNKNOWN_NAME.matcher(refusal);
        if (!named.matches()) {
            return "";
        }
        try {
            List<String> names = deployments().deployments().stream()
                    .map(DeploymentView::name)
                    .toList();
            return NearestKey.near(named.group(1), names)
                    .map(name -> " (nearest: " + name + ")")
                    .orElse("");
        } catch (NotDone _) {
            return ""; // the first refusal is the one to report
        }
    }

    /** Returns the response's body for any status, because a long call can fail after status 200 was sent. */
    InputStream call(String path, String contentType, byte[] body) throws NotDone {
        return exchange(
                        HttpRequest.newBuilder(url.resolve(path))
                                .header("Content-Type", contentType)
                                .header("Accept", "application/x-ndjson, application/json")
                                .POST(BodyPublishers.ofByteArray(body)),
                        BodyHandlers.ofInputStream())
                .body();
    }

    private HttpResponse<String> exchange(URI uri, String method, String body) throws NotDone {
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri);
        builder.method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            builder.header("Content-Type", "application/json");
        }
        return exchange(builder, BodyHandlers.ofString(StandardCharsets.UTF_8));
    }

    private <T> HttpResponse<T> exchange(HttpRequest.Builder request, HttpResponse.BodyHandler<T> reader)
            throws NotDone {
        token().ifPresent(it -> request.header("Authorization", "Bearer " + it));
        try {
            return client.send(request.timeout(ANSWER_TIMEOUT).build(), reader);
        } catch (HttpTimeoutException _) {
            throw new NotDone(url + " did not answer in time");
        } catch (ConnectException _) {
            throw new NotDone(url + " cannot be reached; does a node run there, with swell.management.enabled = true?"
                    + " Choose another node with --url or --config.");
        } catch (IOException e) {
            throw new NotDone(url + " broke the connection: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new NotDone(url + " was asked, but the wait was interrupted");
        }
    }

    private static String reason(HttpResponse<String> response) {
        try {
            return NodeAnswers.read(response.body(), ErrorView.class).error();
        } catch (JsonProcessingException | IllegalArgumentException _) {
            return "status " + response.statusCode() + "; this is not a Swell endpoint";
        }
    }
}
