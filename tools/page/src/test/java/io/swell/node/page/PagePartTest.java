package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of the live page, and the data that the endpoint sends to its scripts. */
@Timeout(60)
class PagePartTest {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern REFERENCE = Pattern.compile("(?:src=|href=|from |import\\()\"([./][^\"#]+)\"");

    private static PageNode node;

    /** Answers with the request itself. */
    public static final class Echo implements RequestHandlerFactory {
        @Override
        public RequestHandler<String, String> create(ReplicaContext context) {
            return (request, about) -> CompletableFuture.completedFuture(request);
        }
    }

    @BeforeAll
    static void start() {
        node = new PageNode("""
                swell.deployments {
                  asleep { handler = "io.swell.node.page.PagePartTest$Echo", autoscaling.min-replicas = 0 }
                  awake {
                    handler = "io.swell.node.page.PagePartTest$Echo", resources.cpu = 0.1
                    autoscaling { min-replicas = 1, max-replicas = 1, share-when-quiet = false }
                  }
                }
                """);
        node.awaitController();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void servesThePageAndEveryFileItRefersToAndNoOtherFiles() throws Exception {
        Queue<String> open = new ArrayDeque<>(Set.of("/"));
        Set<String> seen = new HashSet<>(open);
        while (!open.isEmpty()) {
            String path = open.remove();
            HttpResponse<String> response = node.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            assertThat(response.headers().firstValue("Content-Security-Policy"))
                    .as(path)
                    .hasValueSatisfying(policy -> assertThat(policy)
                            .startsWith("default-src 'none'; script-src 'self';")
                            .doesNotContain("unsafe"));
            Matcher references = REFERENCE.matcher(response.body());
            while (references.find()) {
                String found = references.group(1).replaceFirst("^\\./", "/page/");
                if (seen.add(found)) {
                    open.add(found);
                }
            }
        }

        assertThat(seen).contains("/page/app.js", "/page/uPlot.js", "/page/uPlot.css", "/page/charts.js");
        assertThat(node.get("/page/nothing.js").statusCode()).isEqualTo(404);
        assertThat(node.get("/page/package-info.class").statusCode()).isEqualTo(404);
    }

    @Test
    void sendsAllDeploymentsAtFirstAndThenOnlyChanges() throws Exception {
        try (PageNode.Events events = node.events("/page/overview")) {
            JsonNode first = JSON.readTree(events.next());
            assertThat(first.path("all").asBoolean()).isTrue();
            assertThat(first.path("rows").findValuesAsText("name")).containsExactlyInAnyOrder("asleep", "awake");
            assertThat(first.path("header").path("controller").path("address").asText())
                    .startsWith("127.0.0.1:");

            JsonNode later;
            do {
                later = JSON.readTree(events.next());
                assertThat(later.path("all").asBoolean()).isFalse();
            } while (later.path("rows").findValuesAsText("name").contains("asleep"));
        }
    }

    /**
     * The endpoint closes silent connections to make room for new ones. It must keep that of the page, which sends no
     * further requests either.
     */
    @Test
    void keepsSendingUpdatesWhileManyConnectionsAreSilent() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (PageNode.Events events = node.events("/page/overview")) {
            events.next();
            for (int i = 0; i < 100; i++) {
                silent.add(
                        new Socket(InetAddress.getLoopbackAddress(), node.url().getPort()));
            }
            for (int i = 0; i < 2; i++) {
                assertThat(events.next()).startsWith("{\"all\":false");
            }
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    /** Opens more pages than the endpoint accepts connections. */
    @Test
    void manyOpenPagesLeaveConnectionsForProbes() throws Exception {
        List<PageNode.Events> pages = new ArrayList<>();
        try (PageNode popular = new PageNode("")) {
            int refused = 0;
            for (int i = 0; i < 140; i++) {
                pages.add(popular.events("/page/overview"));
                refused += pages.get(i).reader().readLine().equals("event: refused") ? 1 : 0;
            }
            assertThat(refused).isEqualTo(140 - LiveStreams.MOST);
            assertThat(popular.get("/page/nodes").body()).contains("This node already serves 32 live pages.");
            assertThat(popular.get("/alive").statusCode()).isEqualTo(200);

            pages.get(0).close();
            while (isRefused(popular)) {
                pages.get(1).next(); // the node notices that a page was closed when it sends the next event
            }
        } finally {
            for (PageNode.Events page : pages) {
                page.close();
            }
        }
    }

    private static boolean isRefused(PageNode node) throws Exception {
        try (PageNode.Events events = node.events("/page/overview")) {
            return events.reader().readLine().equals("event: refused");
        }
    }

    @Test
    void sendsTheHistoryOfADeploymentOnceThereIsOne() throws Exception {
        try (PageNode.Events events = node.events("/page/deployment?name=awake")) {
            JsonNode detail;
            do {
                detail = JSON.readTree(events.next());
            } while (detail.path("history").path("at").isEmpty());

            JsonNode history = detail.path("history");
            assertThat(detail.path("status").path("target").asInt()).isEqualTo(1);
            assertThat(detail.path("state").asText()).isEqualTo("steady");
            assertThat(history.path("target")
                            .get(history.path("target").size() - 1)
                            .asDouble())
                    .isEqualTo(1);
            history.properties().stream()
                    .filter(column -> column.getValue().isArray())
                    .forEach(column ->
                            assertThat(column.getValue()).as(column.getKey()).hasSameSizeAs(history.path("at")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{\"upscale-delay\": null}", "{\"upscale-delay\": {}}"})
    void refusesAnInvalidWhatIfQuestionWithTheExpectedForm(String body) throws Exception {
        HttpResponse<String> answer = node.post("/page/what-if?name=awake", body);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("must be one JSON object of settings");
    }

    @Test
    void refusesAWhatIfQuestionAboutAKeyWithThousandsOfParts() throws Exception {
        HttpResponse<String> answer =
                node.post("/page/what-if?name=awake", "{\"upscale-delay" + ".a".repeat(7_000) + "\": \"1s\"}");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("key must be a setting of autoscaling");
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy", "autoscaling.policy"})
    void aWhatIfQuestionCannotLoadAClassAsPolicy(String key) throws Exception {
        HttpResponse<String> answer =
                node.post("/page/what-if?name=awake", "{\"" + key + "\": \"" + Echo.class.getName() + "\"}");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("policy must be one of adaptive, ");
    }

    @Test
    void answers503IfNoControllerResponds() throws Exception {
        try (PageNode alone = new PageNode("""
                akka.cluster.roles = [handle, replica]
                swell.management.controller-timeout = 1s
                swell.deployments.awake { handler = "io.swell.node.page.PagePartTest$Echo", resources.cpu = 0.1 }
                """)) {
            HttpResponse<String> answer = alone.post("/page/what-if?name=awake", "{\"upscale-delay\": \"1s\"}");

            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.headers().firstValue("Retry-After")).contains("1");
            assertThat(answer.body()).contains("no controller answered within 1s; try again");
            assertThat(alone.post("/page/what-if?name=unknown", "{\"upscale-delay\": \"1s\"}")
                            .statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void usesConfigurationsThatWereAppliedWhileTheClusterRuns() throws Exception {
        String handler = "handler = \"io.swell.node.page.PagePartTest$Echo\", resources.cpu = 0.1, autoscaling {";
        node.apply("late", handler + " min-replicas = 0 }, max-ongoing-requests = 7");
        node.apply("late", handler + " min-replicas = 0, upscale-delay = 3s }, max-ongoing-requests = 8");
        try (PageNode.Events events = node.events("/page/deployment?name=late")) {
            JsonNode settings = JSON.readTree(events.next()).path("settings");

            assertThat(settings.path("slots").asInt()).isEqualTo(8);
            assertThat(settings.path("autoscaling").path("upscale-delay").asText())
                    .isEqualTo("3s");
        }

        assertThat(node.post("/page/what-if?name=late", "{\"upscale-delay\": \"soon\"}")
                        .body())
                .contains("upscale-delay must be a duration");
        HttpResponse<String> never = node.post("/page/what-if?name=never", "{\"upscale-delay\": \"1s\"}");
        assertThat(never.statusCode()).isEqualTo(404);
        assertThat(never.body()).contains("no deployment has the name never");
    }

    @Test
    void showsTheDeploymentsAndTheUsedResourcesOfEachNode() throws Exception {
        try (PageNode.Events events = node.events("/page/nodes")) {
            JsonNode only;
            do {
                only = JSON.readTree(events.next()).path("nodes").get(0);
            } while (!only.path("deployments").toString().equals("[\"awake\"]")
                    || only.path("replicas").asInt() != 1); // the node reports a moment later

            assertThat(only.path("controls").asBoolean()).isTrue();
            assertThat(only.path("state").asText()).isEqualTo("up");
            assertThat(only.path("roles"))
                    .extracting(JsonNode::asText)
                    .containsExactly("controller", "handle", "replica");
            assertThat(only.path("room").get(0).path("resource").asText()).isEqualTo("cpu");
            assertThat(only.path("room").get(0).path("used").asDouble()).isEqualTo(0.1);
        }
    }

    @Test
    void refusesInvalidParametersOfARequest() throws Exception {
        assertThat(node.get("/page/deployment?name=No!").statusCode()).isEqualTo(400);
        assertThat(node.get("/page/past?names=a,,b").body()).contains("must be 1 to 63 lower-case letters");
        assertThat(node.get("/page/past?name=a").statusCode()).isEqualTo(400);
    }
}
