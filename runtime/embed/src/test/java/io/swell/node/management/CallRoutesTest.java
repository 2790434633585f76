package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode.Answer;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls through the endpoint of a node that has only the role controller; the replicas run on another node. */
@Timeout(120)
class CallRoutesTest {

    public record Text(String text) {}

    public record Count(int words) {}

    private static final BlockingQueue<CompletableFuture<String>> JOBS = new LinkedBlockingQueue<>();

    public static final class Counter implements RequestHandler<Text, Count> {
        @Override
        public CompletionStage<Count> handle(Text request, RequestContext context) {
            if (request.text().isEmpty()) {
                throw new IllegalArgumentException("no words");
            }
            return CompletableFuture.completedFuture(new Count(request.text().split(" ", -1).length));
        }
    }

    /** Its handler is a lambda, whose answers the test gives. */
    public static final class Jobs implements RequestHandlerFactory {
        @Override
        public RequestHandler<Integer, String> create(ReplicaContext replica) {
            return (number, context) -> {
                CompletableFuture<String> job = new CompletableFuture<>();
                context.onAbandoned(() -> job.complete("abandoned"));
                JOBS.add(job);
                return job;
            };
        }
    }

    public static final class Empty extends Exception {
        private static final long serialVersionUID = 1L;
        final int least;

        Empty() {
            least = 1;
        }
    }

    public interface Texts {
        Count count(String text) throws Empty;

        int version();
    }

    public static final class TextService implements Texts {
        @Override
        public Count count(String text) throws Empty {
            if (text.isEmpty()) {
                throw new Empty();
            }
            return new Count(text.split(" ", -1).length);
        }

        @Override
        public int version() {
            return 3;
        }
    }

    private static final String DEPLOYMENTS = """
            swell.deployment-defaults { resources.cpu = 0.1, max-ongoing-requests = 20 }
            swell.deployments {
              count.handler = "io.swell.node.management.CallRoutesTest$Counter"
              jobs.handler = "io.swell.node.management.CallRoutesTest$Jobs"
              texts.handler = "io.swell.node.management.CallRoutesTest$TextService"
              count.autoscaling.min-replicas = 0
              lambda.autoscaling.min-replicas = 0
            }
            """;

    private static ManagedNode controller;
    private static ManagedNode worker;

    @BeforeAll
    static void start() {
        // The controller timeout also sets how long a status waits for the result of a call.
        controller = ManagedNode.start(
                DEPLOYMENTS, "akka.cluster.roles = [controller]", "swell.management.controller-timeout = 30s");
        worker = ManagedNode.start(
                DEPLOYMENTS,
                "akka.cluster.roles = [replica]",
                "swell.management.controller-timeout = 100ms",
                "akka.cluster.seed-nodes = [\"" + controller.system().address() + "\"]");
        controller.order("/deployments/jobs/scale", "{\"replicas\": 1}");
        controller.await(
                "/deployments/jobs", it -> it.body().at("/observed/running").asInt() == 1);
    }

    @AfterAll
    static void stop() {
        worker.close();
        controller.close();
    }

    @Test
    void startsAReplicaAndConvertsByTheTypesOfItsHandler() throws Exception {
        Answer answer =
                controller.post("/deployments/count/call", "{\"text\": \"" + "word ".repeat(99_999) + "word\"}");

        assertThat(answer.body()).hasToString("{\"response\":{\"words\":100000}}");
    }

    @Test
    void callsAMethodOfAService() throws Exception {
        String texts = "/deployments/texts/";

        assertThat(controller.post(texts + "call?method=count", "\"a b\"").body())
                .hasToString("{\"response\":{\"words\":2}}");
        assertThat(controller.post(texts + "call?method=version", "").body()).hasToString("{\"response\":3}");
        assertThat(controller.post(texts + "call?method=count", "\"\"").body())
                .hasToString("{\"error\":\"Empty: no message\",\"exception\":\"Empty\",\"fields\":{\"least\":1}}");
        assertThat(controller.post(texts + "example?method=count", "").body())
                .hasToString("{\"request\":\"text\",\"response\":{\"words\":1}}");
        assertThat(controller.post(texts + "call", "1").error()).endsWith("name one of its methods: count, version");
        controller.await(
                texts + "requests", it -> it.body().findValuesAsText("method").contains("version"));
    }

    @Test
    void givesExamplesByTheTypesOfAHandlerOrItsFactory() throws Exception {
        assertThat(controller.post("/deployments/count/example", "").body())
                .hasToString("{\"request\":{\"text\":\"text\"},\"response\":{\"words\":1}}");
        assertThat(controller.post("/deployments/jobs/example", "").body())
                .hasToString("{\"request\":1,\"response\":\"text\"}");
    }

    @Test
    void aLambdaTakesItsTypesFromAHandleOfItsProcess() throws Exception {
        RequestHandler<Text, String> lambda = (request, context) -> CompletableFuture.completedFuture(request.text());
        worker.swell().registerHandler("lambda", replica -> lambda);
        assertThat(controller.post("/deployments/lambda/call", "{}").error())
                .startsWith("the handler does not declare the type of its requests");

        worker.swell().handle("lambda", Text.class, String.class).close();

        assertThat(controller
                        .post("/deployments/lambda/call", "{\"text\":\"hi\"}")
                        .body())
                .hasToString("{\"response\":\"hi\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count/call           | {"txt":"a"} | 400 | request.txt is not known: fields are text
            count/call           | hello       | 400 | body must be one JSON value
            count/call           | {} {}       | 400 | body must be one JSON value
            count/call           | ''          | 400 | body is empty
            count/call?timeout=0 | {}          | 400 | timeout must be a duration above 0
            count/call           | {"text":""} | 502 | failed with IllegalArgumentException: no words
            counts/call          | {}          | 404 | (nearest: count)
            """)
    void saysWhyACallFails(String path, String body, int status, String error) throws Exception {
        Answer answer = controller.post("/deployments/" + path, body);

        assertThat(answer.error()).contains(error);
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void refusesDeeplyNestedRequests() throws Exception {
        assertThat(controller
                        .post("/deployments/count/call", "[".repeat(100_000))
                        .error())
                .contains("at most 64 levels");
    }

    @Test
    void longCallsAreLimitedInNumberAndEndWithTheirAnswerOrTheirConnection() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(worker.url().resolve("/deployments/jobs/call?timeout=30m"))
                .header("Authorization", "Bearer " + worker.token())
                .POST(BodyPublishers.ofString("1"))
                .build();
        List<CompletableFuture<HttpResponse<InputStream>>> responses = new ArrayList<>();
        List<CompletableFuture<String>> jobs = new ArrayList<>();
        for (int i = 0; i < CallRoutes.MOST_CALLS; i++) {
            responses.add(client.sendAsync(request, BodyHandlers.ofInputStream()));
            jobs.add(JOBS.take());
        }
        assertThat(worker.post("/deployments/jobs/call", "1").error()).contains("already has 16 calls under way");

        responses.get(0).get().body().close();
        assertThat(jobs.get(0).get()).isEqualTo("abandoned");

        try (InputStream body = responses.get(1).get().body()) {
            assertThat(body.read()).isEqualTo(' ');
            jobs.forEach(job -> job.complete("done"));
            assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8).strip())
                    .isEqualTo("{\"response\":\"done\"}");
        }
        assertThat(worker.post("/deployments/jobs/example", "").error()).isEmpty();
    }
}
