package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.handle.DeploymentHandle;
import io.swell.node.management.ManagedNode.Answer;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests to the HTTP endpoint of a node. */
class ManagementEndpointTest {

    private static ManagedNode node;

    @BeforeAll
    static void start() {
        node = ManagedNode.start("""
                swell.replica-host.resources.cpu = 8
                swell.controller { start-backoff-min = 50ms, max-start-failures = 2 }
                swell.deployment-defaults.handler-config.region = west
                swell.deployments {
                  asleep { handler = "io.swell.node.SingleNodeTest$Echo", autoscaling.min-replicas = 0 }
                  broken { handler = "io.swell.node.UnhealthyDeploymentTest$Broken", resources.cpu = 0.1 }
                  echo {
                    handler = "io.swell.node.SingleNodeTest$Echo", resources.cpu = 0.1
                    autoscaling { min-replicas = 1, max-replicas = 3 }
                  }
                  large { handler = "io.swell.node.SingleNodeTest$Echo", resources.cpu = 9 }
                }
                """);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void namesTheDependencyThatThePageOrTheMetricsNeed() throws Exception {
        String page = node.sendForText(
                        HttpRequest.newBuilder(node.url().resolve("/")).header("Accept", "text/html"))
                .body();

        assertThat(page.lines().toList())
                .last()
                .asString()
                .startsWith("<dependency><groupId>io.swell</groupId><artifactId>swell-page</artifactId><version>");
        assertThat(node.get("/metrics").error()).contains("<artifactId>swell-prometheus</artifactId>");
    }

    @Test
    void listsAllDeploymentsInOrderOfName() throws Exception {
        Answer answer = node.await(
                "/deployments",
                it -> it.body()
                        .path("deployments")
                        .path(1)
                        .path("health")
                        .asText()
                        .equals("unhealthy"));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().path("deployments").findValuesAsText("name"))
                .containsExactly("asleep", "broken", "echo", "large");
        assertThat(answer.body().path("deployments").path(0).path("decisions")).isEmpty();
        assertThat(answer.body().path("deployments").path(1).path("detail").asText())
                .contains("the model file is missing");
    }

    @Test
    void refusesAChangeThatNamesAnOlderVersion() throws Exception {
        node.order("/deployments/asleep/resume", ""); // waits until a controller runs
        String path = "/deployments/brief";
        String handler =
                "{\"handler\": \"io.swell.node.SingleNodeTest$Echo\", \"autoscaling\": {\"max-replicas\": %d}}";

        Answer added = send("PUT", path + "?version=0", handler.formatted(3));
        assertThat(added.status()).isEqualTo(200);
        assertThat(added.body().path("outcome").asText()).isEqualTo("added");
        assertThat(added.body().path("differences").findValuesAsText("key"))
                .as("without the defaults of the node that was asked")
                .containsExactly("autoscaling.max-replicas", "handler");
        assertThat(node.get(path).body().path("applied").path("version").asInt())
                .isEqualTo(1);

        assertThat(send("PUT", path + "?version=1", handler.formatted(4)).status())
                .isEqualTo(200);
        Answer late = send("PUT", path + "?version=1", handler.formatted(5));
        assertThat(late.status()).isEqualTo(409);
        assertThat(late.error())
                .isEqualTo("brief has version 2 now: it was changed once since you looked"
                        + " (autoscaling.max-replicas: 3 → 4)");

        assertThat(send("PUT", path, "{\"max-replicas\": 3}").error())
                .startsWith("swell.deployments.brief.max-replicas is not a known key");
        assertThat(send("DELETE", path + "?canary=0.1", "").error())
                .startsWith("canary is not known: parameters are dry-run, reason, version");
        assertThat(send("PUT", "/report-interval?version=2", "{\"interval\": \"1s\"}")
                        .error())
                .startsWith("version is not known: parameters are dry-run, reason");
        assertThat(send("DELETE", path + "?reason=" + "x".repeat(201), "").error())
                .startsWith("reason must be text of at most 200 characters");
        Answer anyVersion = send("DELETE", path, "");
        assertThat(anyVersion.status()).isEqualTo(428);
        assertThat(anyVersion.error()).isEqualTo("a removal must name the version that it removes: add ?version=2");
        assertThat(send("DELETE", path + "?dry-run=true", "").status()).isEqualTo(200);
        assertThat(node.get(path).status()).isEqualTo(200);
        assertThat(send("DELETE", path + "?version=2", "").status()).isEqualTo(200);
        assertThat(node.get(path).status()).isEqualTo(404);
        assertThat(send("DELETE", path, "").status()).isEqualTo(404);
    }

    private static Answer send(String method, String path, String body) throws Exception {
        return node.send(
                HttpRequest.newBuilder(node.url().resolve(path)).method(method, BodyPublishers.ofString(body)));
    }

    @Test
    void showsEveryFieldOfADeployment() throws Exception {
        JsonNode echo = node.await(
                        "/deployments/echo",
                        it -> it.body().path("observed").path("running").asInt() > 0
                                && !it.body().path("decisions").isEmpty())
                .body();

        assertThat(echo.properties().stream().map(field -> field.getKey()))
                .startsWith(
                        "name",
                        "policy",
                        "health",
                        "detail",
                        "ongoing",
                        "queued",
                        "desired",
                        "target",
                        "observed",
                        "hosts",
                        "order",
                        "reason",
                        "decisions",
                        "applied",
                        "explanation",
                        "deadJobs",
                        "performance",
                        "fixed",
                        "server",
                        "oldestJobSeconds",
                        "lateness",
                        "remedies",
                        "failed",
                        "unmeasured",
                        "chain",
                        "troubles",
                        "unit");
        JsonNode why = echo.path("explanation");
        assertThat(why.fieldNames()).toIterable().containsExactly("code", "headline", "cause", "summary");
        assertThat(why.path("headline").asText() + ": " + why.path("cause").asText())
                .isEqualTo(echo.path("reason").asText());
        assertThat(echo.path("policy").asText()).isEqualTo("ongoing-requests");
        assertThat(echo.path("health").asText()).isEqualTo("healthy");
        assertThat(echo.path("reason").asText()).isNotEmpty();
        assertThat(echo.path("hosts")).hasSize(1);
        JsonNode decision = echo.path("decisions").path(0);
        assertThat(decision.path("sentence").asText()).isNotEmpty();
        assertThat(Instant.parse(decision.path("at").asText()))
                .isBetween(Instant.now().minusSeconds(300), Instant.now().plusSeconds(5));
    }

    @Test
    void showsReplicasThatFitOnNoNodeAsPending() throws Exception {
        Answer large = node.await(
                "/deployments/large",
                it -> it.body().path("observed").path("pending").asInt() == 1);

        assertThat(large.body().path("target").asInt()).isEqualTo(1);
    }

    @Test
    void carriesOutScalePauseAndResume() throws Exception {
        Answer scaled = node.order("/deployments/asleep/scale", "{\"replicas\": 2, \"for\": \"30m\"}");

        assertThat(scaled.status()).isEqualTo(200);
        assertThat(scaled.body().toString()).isEqualTo("{\"deployment\":\"asleep\",\"target\":2}");
        JsonNode running = node.await(
                        "/deployments/asleep",
                        it -> it.body().path("observed").path("running").asInt() == 2)
                .body();
        assertThat(running.path("order").path("kind").asText()).isEqualTo("scaled");
        assertThat(running.path("order").path("replicas").asInt()).isEqualTo(2);
        assertThat(Instant.parse(running.path("order").path("until").asText()))
                .isBetween(Instant.now().plusSeconds(1_700), Instant.now().plusSeconds(1_800));
        assertThat(running.path("reason").asText()).contains("scaled manually");

        assertThat(node.post("/deployments/asleep/pause", "").status()).isEqualTo(200);
        JsonNode paused = node.get("/deployments/asleep").body();
        assertThat(paused.path("order").toString()).isEqualTo("{\"kind\":\"paused\",\"replicas\":2,\"until\":null}");

        assertThat(node.post("/deployments/asleep/resume", "{}").status()).isEqualTo(200);
        assertThat(node.get("/deployments/asleep").body().path("order").isNull())
                .isTrue();
    }

    @Test
    void acceptsTheFieldsOfAnOrderInTheUrl() throws Exception {
        assertThat(node.order("/deployments/large/scale?replicas=2&for=%2090m", "")
                        .status())
                .isEqualTo(200);
        assertThat(order("large").path("replicas").asInt()).isEqualTo(2);
        assertThat(Instant.parse(order("large").path("until").asText()))
                .isBetween(Instant.now().plusSeconds(5_300), Instant.now().plusSeconds(5_400));

        assertThat(node.post("/deployments/large/pause?for=10m", "{}").status()).isEqualTo(200);
        assertThat(Instant.parse(order("large").path("until").asText()))
                .isBetween(Instant.now().plusSeconds(500), Instant.now().plusSeconds(600));

        assertThat(node.post("/deployments/large/resume?", "").status()).isEqualTo(200);
        assertThat(order("large").isNull()).isTrue();
    }

    private static JsonNode order(String deployment) throws Exception {
        return node.get("/deployments/" + deployment).body().path("order");
    }

    @Test
    void showsHowLongRequestsWaited() throws Exception {
        try (DeploymentHandle<String, String> echo = node.swell().handle("echo", String.class, String.class)) {
            echo.call("hello").toCompletableFuture().get(20, TimeUnit.SECONDS);
        }

        JsonNode waits = node.await(
                        "/deployments/echo/requests",
                        it -> !it.body().path("waits").isEmpty())
                .body()
                .path("waits");
        assertThat(waits).hasSize(1);
        assertThat(waits.path(0).path("requests").asInt()).isEqualTo(1);
        assertThat(waits.path(0).path("seconds").asInt()).isEqualTo(20);
        assertThat(waits.path(0).path("p99Seconds").isDouble()).isTrue();
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            value = {
                "GET  ! /deployments/ghost        ! ``                            ! 404 ! no deployment has the name ghost",
                "POST ! /deployments/ghost/resume ! ``                            ! 404 ! no deployment has the name ghost",
                "GET  ! /deployments/ghost/requests ! ``                         ! 404 ! no deployment has the name ghost",
                "POST ! /deployments/echo/requests ! ``                          ! 405 ! method must be GET, was: POST",
                "GET  ! /deployments/Ghost        ! ``                            ! 400 ! deployment must be 1 to 63"
                        + " lower-case letters, digits or hyphens, starting with a letter or digit, was: Ghost",
                "GET  ! /deployments/             ! ``                            ! 400 ! deployment is empty and must be"
                        + " 1 to 63 lower-case letters, digits or hyphens, starting with a letter or digit",
                "GET  ! /nothing                  ! ``                            ! 404 ! path must be /deployments,"
                        + " /deployments/NAME or /deployments/NAME/ with requests, wanted, call, example, scale, pause or resume, was: /nothing",
                "POST ! /deployments/echo/stop    ! ``                            ! 404 ! path must be /deployments,"
                        + " /deployments/NAME or /deployments/NAME/ with requests, wanted, call, example, scale, pause or resume, was:"
                        + " /deployments/echo/stop",
                "POST ! /deployments/echo/scale/x ! ``                            ! 404 ! path must be /deployments,"
                        + " /deployments/NAME or /deployments/NAME/ with requests, wanted, call, example, scale, pause or resume, was:"
                        + " /deployments/echo/scale/x",
                "POST ! /deployments              ! ``                            ! 405 ! method must be GET, was:"
                        + " POST",
                "POST ! /deployments/echo         ! ``                            ! 405 ! method must be GET, was:"
                        + " POST",
                "GET  ! /deployments/echo/scale   ! ``                            ! 405 ! method must be POST, was:"
                        + " GET",
                "PATCH ! /deployments/echo        ! ``                            ! 405 ! method must be GET, was:"
                        + " PATCH",
                "POST ! /deployments/echo/scale   ! ``                            ! 400 ! replicas is missing and must be"
                        + " a whole number from 0 to 100000",
                "POST ! /deployments/echo/scale   ! {\"replicas\": -1}            ! 400 ! replicas must be a whole"
                        + " number from 0 to 100000, was: -1",
                "POST ! /deployments/echo/scale   ! {\"replicas\": 2.5}           ! 400 ! replicas must be a whole"
                        + " number from 0 to 100000, was: 2.5",
                "POST ! /deployments/echo/scale   ! {\"replicas\": \"2\"}         ! 400 ! replicas must be a whole"
                        + " number from 0 to 100000, was: \"2\"",
                "POST ! /deployments/echo/scale   ! {\"replicas\": 1e99}          ! 400 ! replicas must be a whole"
                        + " number from 0 to 100000, was: 1.0E99",
                "POST ! /deployments/echo/scale   ! {\"replicas\": 2, \"for\": 30} ! 400 ! for must be a duration from"
                        + " 1s to 366d, such as \"30m\", was: 30",
                "POST ! /deployments/echo/scale   ! {\"replicas\": 2, \"for\": \"400d\"} ! 400 ! for must be a"
                        + " duration from 1s to 366d, such as \"30m\", was: \"400d\"",
                "POST ! /deployments/echo/pause   ! {\"for\": \"0\"}              ! 400 ! for must be a duration from"
                        + " 1s to 366d, such as \"30m\", was: \"0\"",
                "POST ! /deployments/echo/scale   ! {\"replica\": 2}              ! 400 ! replica is not known: fields"
                        + " are for, reason, replicas, was: 2",
                "POST ! /deployments/echo/resume  ! {\"for\": \"1h\"}             ! 400 ! for is not known: fields are"
                        + " reason, was: \"1h\"",
                "POST ! /deployments/echo/pause?time=1h ! ``                      ! 400 ! time is not known:"
                        + " parameters are for, reason, was: 1h",
                "POST ! /deployments/echo/pause?for=ever ! ``                     ! 400 ! for must be a duration from"
                        + " 1s to 366d, such as \"30m\", was: \"ever\"",
                "POST ! /deployments/echo/pause?for=1h&for=2h ! ``                ! 400 ! for must be given once, was:"
                        + " 2h",
                "POST ! /deployments/echo/pause?for=1h ! {\"for\": \"2h\"}        ! 400 ! for must be given in the"
                        + " body or in the URL, not in both, was: \"1h\"",
                "POST ! /deployments/echo/resume?for=1h ! ``                      ! 400 ! for is not known: parameters"
                        + " are reason, was: 1h",
                "GET  ! /deployments/echo?decisions=5 ! ``                        ! 400 ! decisions is not known: this"
                        + " path takes no parameters, was: 5",
                "GET  ! /deployments?deployment=echo ! ``                         ! 400 ! deployment is not known:"
                        + " this path takes no parameters, was: echo",
                "POST ! /deployments/echo/pause   ! [1]                           ! 400 ! body must be one JSON"
                        + " object, was: [1]",
            })
    void refusesInvalidRequestsWithTheReason(String method, String path, String body, int status, String error)
            throws Exception {
        Answer answer = node.send(
                HttpRequest.newBuilder(node.url().resolve(path)).method(method, BodyPublishers.ofString(body)));

        assertThat(answer.error()).isEqualTo(error);
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void reportsEveryErrorInABody() throws Exception {
        Answer answer = node.post(
                "/deployments/echo/scale?for=1h",
                "{\"replicas\": -1, \"for\": \"2h\", \"reason\": [], \"who\": \"me\"}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.error().lines())
                .containsExactly(
                        "who is not known: fields are for, reason, replicas, was: \"me\"",
                        "for must be given in the body or in the URL, not in both, was: \"1h\"",
                        "replicas must be a whole number from 0 to 100000, was: -1",
                        "reason must be text of at most 200 characters, was: []");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            value = {
                "{",
                "{\"replicas\": 1} {}",
                "{\"replicas\": 1, \"replicas\": 2}",
                "replicas=1",
                "[[[[[[[[[[1]]]]]]]]]]"
            })
    void refusesABodyThatIsNotOneJsonObject(String body) throws Exception {
        Answer answer = node.post("/deployments/echo/scale", body);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.error()).startsWith("body must be one JSON object").contains(", was: " + body);
    }

    @Test
    void refusesABodyThatIsNotUtf8() throws Exception {
        Answer answer = node.send(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/call"))
                .POST(BodyPublishers.ofString("\"thé\"", StandardCharsets.ISO_8859_1)));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.error()).startsWith("body must be text in UTF-8");
    }

    @Test
    void refusesALargeBodyWithAndWithoutContentLength() throws Exception {
        byte[] large = new byte[RequestBody.MOST_BYTES + 1];
        HttpRequest.Builder request = HttpRequest.newBuilder(node.url().resolve("/deployments/echo/pause"));

        for (HttpRequest.BodyPublisher body : new HttpRequest.BodyPublisher[] {
            BodyPublishers.ofByteArray(large), BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))
        }) {
            Answer answer = node.send(request.POST(body));

            assertThat(answer.status()).isEqualTo(413);
            assertThat(answer.error()).isEqualTo("body must have at most 16384 bytes, was: more");
        }
    }
}
